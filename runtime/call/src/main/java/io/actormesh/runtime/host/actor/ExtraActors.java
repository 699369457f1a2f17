package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.RunToken;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The extra actors among the children of a service's supervisor. Used only by that actor. */
final class ExtraActors<C> {
  private static final String INFIX = "-extra-";

  private final ActorContext<?> supervisor;
  private final InstanceBehaviors<C> behaviors;
  private final Props props;
  private final Map<ActorRef<?>, ExtraActorInterceptor<C>> actors = new HashMap<>();
  private long sequence;

  ExtraActors(ActorContext<?> supervisor, InstanceBehaviors<C> behaviors, Props props) {
    this.supervisor = supervisor;
    this.behaviors = behaviors;
    this.props = props;
  }

  /** Returns whether an actor's name is that of an extra actor for the given instance. */
  static boolean isExtraOf(String actorName, Instance<?> instance) {
    return actorName.startsWith(instance.id() + INFIX);
  }

  void spawn(Instance<C> instance) {
    ExtraActorInterceptor<C> interceptor = new ExtraActorInterceptor<>(instance);
    ActorRef<RunToken> actor =
        supervisor.spawn(behaviors.extra(interceptor), instance.id() + INFIX + ++sequence, props);
    supervisor.watch(actor);
    actors.put(actor, interceptor);
  }

  /** Forgets a terminated actor, and returns whether it was an extra actor. */
  boolean onTerminated(ActorRef<?> actor) {
    ExtraActorInterceptor<C> interceptor = actors.remove(actor);
    if (interceptor == null) {
      return false;
    }
    if (interceptor.hasStarted()) {
      interceptor.instance.actors().remove(interceptor.actor());
    } else {
      interceptor.instance.actors().onExtraFailedToStart();
    }
    return true;
  }

  void stopAll() {
    actors.keySet().forEach(supervisor::stop);
  }

  boolean isEmpty() {
    return actors.isEmpty();
  }
}
