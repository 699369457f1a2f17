package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.throttle.Limiter.Outcome;
import java.time.Duration;
import java.util.List;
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
   * failed message fails immediately. A call to which that message probably belongs fails unless it
   * is answered within the grace period. A restart alone fails no call, because a future or another
   * actor may still reply.
   *
   * @param causedByCall whether the actor was handling the message of a new call
   */
  void failEarlierCalls(ServiceInterceptor<?> actor, Refusal refusal, boolean causedByCall) {
    List<HostedCall<?>> open = actor.openCalls();
    Set<ReplyRef> carried = causedByCall ? Set.of() : ReplyRefs.nestedIn(trigger);
    // Pekko does not expose which unstashed message failed, so it can be that of any earlier call.
    boolean suspected =
        PekkoInternals.isUnstashFailure(thrown)
            || (actor.isReplaceable() && !causedByCall && carried.isEmpty() && open.size() == 1);
    for (HostedCall<?> call : open) {
      // The key of a deduplicated call can commit only with the events of the actor that began it.
      if ((!carried.isEmpty() && carried.contains(call.replyRef()))
          || (actor.isReplaceable() && call.guard() != null)) {
        call.fail(refusal, Outcome.IGNORED);
        continue;
      }
      if (restarted) {
        call.onActorFailed(cause().getClass());
      }
      if (suspected) {
        call.failUnlessAnswered(refusal, actor.instance.nowNanos(), GRACE_PERIOD.toNanos());
      }
    }
  }
}
