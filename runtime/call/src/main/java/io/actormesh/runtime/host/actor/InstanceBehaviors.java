package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.RunToken;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;

/** The factory of the behaviors of a service's actors, initially and on each restart. */
@FunctionalInterface
public interface InstanceBehaviors<C> {

  Behavior<RunToken> create(Instance<C> instance, boolean extra);

  /** Returns the behaviors that pass calls to the application's behavior. */
  static <C> InstanceBehaviors<C> of(Supplier<Behavior<C>> application) {
    return (instance, extra) -> CallInterceptor.behavior(instance, extra, application);
  }
}
