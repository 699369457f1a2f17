package io.actormesh.runtime.host.actor;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor.ReceiveTarget;
import org.apache.pekko.actor.typed.TypedActorContext;

/**
 * A receive target that delivers messages to the given behavior. Deferred calls need it because
 * Pekko's own target still refers to the previous behavior.
 */
record BehaviorTarget<C>(Behavior<C> behavior) implements ReceiveTarget<C> {

  @Override
  @SuppressWarnings("unchecked") // The context is this actor's, regardless of its type argument.
  public Behavior<C> apply(TypedActorContext<?> context, C message) {
    return Behavior.interpretMessage(behavior, (TypedActorContext<C>) context, message);
  }

  @Override
  public void signalRestart(TypedActorContext<?> context) {
    throw new IllegalStateException("Only supervisors signal restarts.");
  }
}
