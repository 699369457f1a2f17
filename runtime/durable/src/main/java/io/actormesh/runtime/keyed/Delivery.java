package io.actormesh.runtime.keyed;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.HostedStream;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.throttle.Limiter;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.jspecify.annotations.Nullable;

/**
 * A call in the mailbox of an entity. Once sent, a delivery is owned by the entity's thread; other
 * threads may use only its volatile fields, which hold its status.
 */
final class Delivery<C> implements DeadLetterSuppression {

  /**
   * The call, or null once it has finished. The reference is cleared early, because the next sweep
   * of {@link CallsByKey} may not run for a long time.
   */
  private volatile @Nullable HostedCall<C> call;

  private @Nullable C message;
  private volatile boolean started;

  /** The time at which the call left the instance's queue. */
  final long startedNanos;

  Delivery(HostedCall<C> call, C message) {
    this.call = call;
    this.startedNanos = call.startedNanos();
    this.message = message;
  }

  /** Returns the call. Must not be invoked after the call has finished. */
  HostedCall<C> call() {
    return requireNonNull(call);
  }

  C message() {
    return requireNonNull(message);
  }

  /**
   * Returns whether the entity has started to process the call. If not, the call can be redelivered
   * to the key's next actor.
   */
  boolean started() {
    return started;
  }

  void markStarted() {
    started = true;
    call().onDelivered();
  }

  /** Reverts {@link #markStarted} for a call that has had no effect. */
  void markUnstarted() {
    started = false;
  }

  /**
   * Clears the reference to the message after the entity's handler has returned. Also clears the
   * reference to the call if the call has finished without a reply stream.
   */
  void onHandlerReturned() {
    message = null;
    HostedCall<C> current = call;
    if (current != null && isFinished() && current.replyStream() == null) {
      call = null;
    }
  }

  boolean isFinished() {
    HostedCall<C> current = call;
    return current == null || (current.isFinished() && !current.isSendingReply());
  }

  /** Returns whether the call has finished, or only waits for its single reply to be sent. */
  boolean isAnswered() {
    HostedCall<C> current = call;
    return current == null || (current.isFinished() && !current.streamsReply());
  }

  /** Returns the reply stream, or null if the entity has not replied with a stream. */
  @Nullable HostedStream replyStream() {
    HostedCall<C> current = call;
    return current == null ? null : current.replyStream();
  }

  /** Fails the call unless it has already finished. */
  void fail(Refusal refusal) {
    HostedCall<C> current = call;
    if (current != null) {
      current.fail(refusal, Limiter.Outcome.IGNORED);
    }
  }
}
