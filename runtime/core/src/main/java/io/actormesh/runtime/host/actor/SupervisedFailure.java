package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.reply.ReplyRef;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.throttle.Limiter.Outcome;
import java.time.Duration;
import java.util.Set;

/**
 * An exception that the application's supervisor or the host has handled.
 *
 * @param thrown the exception, which Pekko has wrapped if an unstashed message caused it
 * @param trigger the message or signal that the actor was processing
 * @param restarted whether the supervisor restarts the behavior instead of resuming it
 */
record SupervisedFailure(Throwable thrown, Object trigger, boolean restarted) {

  /**
   * The time for which an earlier call may still be answered after an unstashed message has failed.
   * The host cannot know whether the failed message belongs to that call, or whether the call is
   * about to be answered by a future or by another actor.
   */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

  /** Returns the exception that the application threw. */
  Throwable cause() {
    return PekkoInternals.unwrapUnstashed(thrown);
  }

  /**
   * Fails the unanswered calls that this failure affects. A call whose reply reference is in the
   * failed message fails immediately. After a failed unstash, the other calls fail unless they are
   * answered within the grace period. A restart alone does not fail them, because a future or
   * another actor may still reply.
   */
  void failEarlierCalls(ServiceInterceptor<?> actor, Refusal refusal) {
    Set<ReplyRef> carried = ReplyRefs.nestedIn(trigger);
    // Pekko does not expose which unstashed message failed, so it can be that of any earlier call.
    boolean mayHaveLostCalls = PekkoInternals.isUnstashFailure(thrown);
    Instance<?> instance = actor.instance;
    long nowNanos = instance.nowNanos();
    instance.forEachCall(
        call -> {
          if (!call.isAwaitingReplyFrom(actor)) {
            return;
          }
          // The key of a deduplicated call can commit only with the events of the actor that began
          // it.
          if (carried.contains(call.replyRef())
              || (actor.isReplaceable() && call.guard() != null)) {
            call.fail(refusal, Outcome.IGNORED);
            return;
          }
          if (restarted) {
            call.onActorFailed(cause().getClass());
          }
          if (mayHaveLostCalls) {
            call.failUnlessAnswered(refusal, nowNanos, GRACE_PERIOD.toNanos());
          }
        });
  }
}
