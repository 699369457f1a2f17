package io.actormesh.runtime.host.actor;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.BehaviorInterceptor.ReceiveTarget;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;

/**
 * Replaces the supervisor that stops a persistent actor after a failed write or recovery. Pekko's
 * supervisor logs a stack trace each time, which is once per call during a database outage.
 */
final class StopOnStoreFailure extends BehaviorInterceptor<Object, Object> {

  private final ServiceInterceptor<?> actor;

  StopOnStoreFailure(ServiceInterceptor<?> actor) {
    super(Object.class);
    this.actor = actor;
  }

  @Override
  public Behavior<Object> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
    try {
      return target.apply(context, message);
    } catch (RuntimeException thrown) {
      return stop(thrown);
    }
  }

  @Override
  public Behavior<Object> aroundSignal(
      TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
    try {
      return target.apply(context, signal);
    } catch (RuntimeException thrown) {
      return stop(thrown);
    }
  }

  private Behavior<Object> stop(RuntimeException thrown) {
    Throwable cause = PekkoInternals.unwrapUnstashed(thrown);
    if (!PekkoInternals.isStoreException(cause)) {
      throw thrown;
    }
    actor
        .instance
        .exceptions()
        .log("The actor of " + actor.describe() + " failed to load or store its state", cause);
    return PekkoInternals.failed(thrown);
  }
}
