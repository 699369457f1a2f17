package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.ReplyRef;
import org.apache.pekko.actor.DeadLetter;
import org.jspecify.annotations.Nullable;

/**
 * A message that was sent to an actor that has failed, such as a {@code pipeToSelf} result, on its
 * way to the actor's successor.
 *
 * <p>The successor receives the message only if it contains the reply reference of an unanswered
 * call. Any other message may refer to the lost state, for example by a correlation ID that the
 * successor has reused, and could then answer the wrong call.
 */
public record LateMessage(Object message) {

  /** Returns the message of a dead letter, which may already have missed an earlier successor. */
  static LateMessage of(DeadLetter letter) {
    return letter.message() instanceof LateMessage late ? late : new LateMessage(letter.message());
  }

  /**
   * Hands the calls of this message over to a successor, on whose thread this method must run.
   * Returns the message to deliver, or null if it must be dropped.
   */
  @Nullable Object adoptBy(ServiceInterceptor<?> successor) {
    Object adapted;
    try {
      adapted = PekkoInternals.adapt(message);
    } catch (RuntimeException e) {
      successor
          .instance
          .exceptions()
          .log("A message adapter of " + successor.describe() + " failed", e);
      return null;
    }
    if (adapted == null) {
      return null;
    }
    boolean adopted = false;
    for (ReplyRef reference : ReplyRefs.nestedIn(adapted)) {
      adopted |= reference.call().tryAdopt(successor);
    }
    return adopted ? adapted : null;
  }
}
