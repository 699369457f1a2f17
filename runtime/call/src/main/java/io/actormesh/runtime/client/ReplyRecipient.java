package io.actormesh.runtime.client;

import io.actormesh.runtime.context.ScopedOutcome;
import io.actormesh.runtime.context.WorkScope;
import org.apache.pekko.actor.Status;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The recipient of the outcome of a message to a client's actor reference.
 *
 * @param askingScope the request that the outcome of a {@code context.ask} continues, or null
 */
record ReplyRecipient(ActorRef<Object> ref, @Nullable WorkScope askingScope) {

  /** Returns the recipient for a reply reference. Must be called on the sending thread. */
  static ReplyRecipient of(ActorRef<Object> ref, CallDefaults defaults) {
    return new ReplyRecipient(
        ref,
        VirtualRef.isLocalAsk(ref) ? ScopedOutcome.askingScope(defaults.continuation()) : null);
  }

  /** Sends an outcome. If the ask has timed out, the plain outcome goes to dead letters. */
  void tell(Object outcome) {
    if (askingScope == null || !tryCompleteAsk(askingScope, outcome)) {
      ref.tell(outcome);
    }
  }

  private boolean tryCompleteAsk(WorkScope scope, Object outcome) {
    return outcome instanceof Status.Failure failure
        ? VirtualRef.tryFailAsk(ref, new ScopedOutcome(scope, failure.cause()))
        : VirtualRef.tryAnswerAsk(ref, new ScopedOutcome(scope, outcome));
  }
}
