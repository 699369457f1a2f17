package io.actormesh.runtime.host.actor;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.link.Refusal;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Decides which messages an actor may handle in its {@link ActorPhase}, and holds the results that
 * must wait. Held results go before deferred calls. Used only on the actor's thread.
 */
final class Deferral {
  private ActorPhase phase = ActorPhase.PLAIN;

  /** The rejection for calls between a failed recovery and the next restart, or null. */
  private @Nullable Refusal rejection;

  /** The results that wait for a recovery or a write, or null if there are none. */
  private @Nullable HeldResults held;

  ActorPhase phase() {
    return phase;
  }

  void enter(ActorPhase next) {
    phase = next;
    rejectUntilRestart(rejection);
  }

  /** Rejects calls instead of deferring them for as long as the supervisor delays the restart. */
  void rejectUntilRestart(@Nullable Refusal refusal) {
    rejection = phase == ActorPhase.RESTARTING ? refusal : null;
  }

  @Nullable Refusal rejection() {
    return rejection;
  }

  /** Holds a message that is not a call if it must wait, and returns whether it did. */
  boolean tryHold(Object message) {
    if (phase != ActorPhase.RECOVERING && phase != ActorPhase.WRITING) {
      return false;
    }
    if (held == null && HeldResults.isResult(message)) {
      held = new HeldResults();
    }
    return held != null && held.offer(message);
  }

  boolean hasResults() {
    return held != null;
  }

  /** Returns the oldest result, which is the current one until {@link #finishResult}. */
  Object startResult() {
    return requireNonNull(requireNonNull(held).next());
  }

  @Nullable Object currentResult() {
    return held == null ? null : held.current();
  }

  void finishResult() {
    if (held != null && !held.finishCurrent()) {
      held = null;
    }
  }

  /** Passes the results on to the successor of a stopping actor. */
  void returnResultsTo(ActorRef<Object> self) {
    if (held != null) {
      held.returnTo(self);
    }
  }
}
