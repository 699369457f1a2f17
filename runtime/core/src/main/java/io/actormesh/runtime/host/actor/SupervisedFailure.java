package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.reply.ReplyRef;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.throttle.Limiter.Outcome;
import java.time.Duration;
import java.util.Set;

/**
 * An exception that the application's supervisor has handled.
 *
 * @param thrown the exception, which Pekko has wrapped if an unstashed message caused it
 * @param trigger the message or signal that the actor was processing
 * @param restarted whether the supervisor restarts the behavior instead of resuming it
 */
record SupervisedFailure(Throwable thrown, Object trigger, boolean restarted) {

  /**
   * The time for which an earlier call may still be answered after a failure. The host cannot know
   * whether the call's reply reference was lost with the actor's state, or is held by a future or
   * by another actor that is about to reply.
   */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

  /** Returns the exception that the application threw. */
  Throwable cause() {
    return PekkoInternals.unwrapUnstashed(thrown);
  }

  /**
   * Fails the unanswered calls that this failure affects. A call whose reply reference is in the
   * failed message fails immediately. If the actor may have lost other calls, those fail unless
   * they are answered within the grace period.
   */
  void failEarlierCalls(ServiceInterceptor<?> actor, Refusal refusal) {
    Set<ReplyRef> carried = ReplyRefs.in(trigger);
    // Pekko does not expose which unstashed message failed, so it can be that of any earlier call.
    boolean mayHaveLostCalls = restarted || PekkoInternals.isUnstashFailure(thrown);
    Instance<?> instance = actor.instance;
    long nowNanos = instance.nowNanos();
    instance.forEachCall(
        call -> {
          if (!call.isAwaitingReplyFrom(actor)) {
            return;
          }
          if (carried.contains(call.replyRef())) {
            call.fail(refusal, Outcome.IGNORED);
          } else if (mayHaveLostCalls) {
            call.failUnlessAnswered(refusal, nowNanos, GRACE_PERIOD.toNanos());
          }
        });
  }
}
