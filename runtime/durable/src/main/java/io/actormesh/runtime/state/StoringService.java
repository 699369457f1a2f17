package io.actormesh.runtime.state;

import io.actormesh.runtime.host.actor.SupervisorNames;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the service for which {@link StateSerializer} is serializing a value on the current
 * thread. Pekko passes only the value to a serializer, which is ambiguous if several services store
 * the same class.
 */
public final class StoringService {

  private static final ThreadLocal<@Nullable ActorPath> ACTOR = new ThreadLocal<>();

  private StoringService() {}

  /**
   * Runs a serialization task with the given actor's service set as the current service of this
   * thread.
   */
  public static <T> T runAs(ActorPath actor, Supplier<T> task) {
    ActorPath previous = ACTOR.get();
    ACTOR.set(actor);
    try {
      return task.get();
    } finally {
      ACTOR.set(previous);
    }
  }

  /**
   * Wraps a behavior so that its service is set as current while it handles a message. This is
   * needed for behaviors that serialize on the actor's thread, as {@code DurableStateBehavior}
   * does. The journal and the snapshot store instead identify the actor by the sender of their
   * messages.
   */
  public static <C> Behavior<C> wrap(Behavior<C> behavior) {
    return Behaviors.<Object, C>intercept(Marker::new, behavior).narrow();
  }

  private static final class Marker<C> extends BehaviorInterceptor<Object, C> {

    Marker() {
      super(Object.class);
    }

    @Override
    @SuppressWarnings("unchecked") // Behaviors also receive messages outside their protocol.
    public Behavior<C> aroundReceive(
        TypedActorContext<Object> context, Object message, ReceiveTarget<C> target) {
      return runAs(context.asJava().getSelf().path(), () -> target.apply(context, (C) message));
    }
  }

  /**
   * Returns the service whose value is being serialized on this thread, or an empty string if there
   * is none.
   */
  static String current() {
    ActorPath actor = ACTOR.get();
    return actor == null ? "" : SupervisorNames.serviceOf(actor);
  }
}
