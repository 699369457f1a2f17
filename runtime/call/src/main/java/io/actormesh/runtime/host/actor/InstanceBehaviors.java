package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.RunToken;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Creates the behaviors of a service's instances, initially and on each restart. */
public final class InstanceBehaviors<C> {
  private final Function<Instance<C>, Behavior<RunToken>> own;
  private final Function<ExtraActorInterceptor<C>, Behavior<RunToken>> extra;

  private InstanceBehaviors(
      Function<Instance<C>, Behavior<RunToken>> own,
      Function<ExtraActorInterceptor<C>, Behavior<RunToken>> extra) {
    this.own = own;
    this.extra = extra;
  }

  /** Returns the behaviors that pass calls to the application's behavior. */
  public static <C> InstanceBehaviors<C> of(Supplier<Behavior<C>> application) {
    return new InstanceBehaviors<>(
        instance -> intercept(new CallInterceptor<>(instance), application),
        interceptor -> intercept(interceptor, application));
  }

  /** Returns the behaviors of a keyed service's parent actor, which never has an extra actor. */
  public static <C> InstanceBehaviors<C> ofParent(
      Function<Instance<C>, Behavior<RunToken>> parent) {
    return new InstanceBehaviors<>(parent, interceptor -> Behaviors.stopped());
  }

  private static <C> Behavior<RunToken> intercept(
      CallInterceptor<C> interceptor, Supplier<Behavior<C>> application) {
    return Behaviors.<Object, C>intercept(
            () -> interceptor, Behaviors.setup(context -> application.get()))
        .narrow();
  }

  Behavior<RunToken> own(Instance<C> instance) {
    return own.apply(instance);
  }

  Behavior<RunToken> extra(ExtraActorInterceptor<C> interceptor) {
    return extra.apply(interceptor);
  }
}
