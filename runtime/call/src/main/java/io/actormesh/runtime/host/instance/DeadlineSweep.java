package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.call.NestedCalls;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.queue.AdmissionQueue;
import io.actormesh.throttle.queue.PeakTolerance;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A single scan of an instance's calls, which fails every call whose deadline has passed.
 *
 * <p>A started call keeps its permit after the deadline until the service replies. Otherwise too
 * many calls would be admitted to a service that cannot keep up. If there is no reply, the permit
 * is released once the call is overdue by its original timeout or by one second, whichever is
 * longer. It is released immediately if a restart or a nested call explains the missing reply.
 */
final class DeadlineSweep<C> implements Consumer<HostedCall<C>> {

  private static final Refusal EXPIRED =
      Refusal.of(
          RefusalReason.EXPIRED,
          "the deadline passed while the call was queued; the call did not run");
  private static final Refusal UNANSWERED =
      Refusal.of(RefusalReason.UNANSWERED, "the service did not reply before the deadline");

  private static final Refusal STILL_WAITING =
      Refusal.of(
          RefusalReason.UNANSWERED,
          "the deadline passed before the service had processed the one-way message, which is"
              + " still waiting and may take effect");

  /** A timeout that is marked as nested, so that no caller counts it against this instance. */
  private static final Refusal AWAITING_CALLER =
      new Refusal(
          RefusalReason.UNANSWERED,
          "the deadline passed while the service was waiting for the caller's request stream",
          0,
          true);

  private static final long MIN_OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The maximum time before the deadline at which a remote caller learns the cause of a timeout.
   */
  private static final long MAX_NOTICE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final long now;
  private final AtomicLong unanswered;
  private final Predicate<HostedCall<C>> rejectIfLate;
  private @Nullable HostedCall<C> oldest;
  private long longestTimeoutNanos;
  private boolean callsRemain;
  private boolean straggler;

  /**
   * Creates a sweep for the given time.
   *
   * @param unanswered the counter of started calls that had no reply at their deadline
   * @param rejectIfLate rejects a queued call that has too little time left, and returns whether
   *     the call was rejected
   */
  DeadlineSweep(long now, AtomicLong unanswered, Predicate<HostedCall<C>> rejectIfLate) {
    this.rejectIfLate = rejectIfLate;
    this.now = now;
    this.unanswered = unanswered;
  }

  @Override
  public void accept(HostedCall<C> call) {
    call.failIfGracePeriodElapsed(now);
    call.releaseCallerIfLate(STILL_WAITING, now);
    straggler |=
        call.binding.serviceTime.isFarExceededBy(call.serviceNanos(call.arrivedNanos(), now));
    if (call.isExpired(now)) {
      onDeadlinePassed(call);
      return;
    }
    boolean queued = call.state() == CallState.QUEUED && !call.reentrant;
    if (queued && rejectIfLate.test(call)) {
      return;
    }
    callsRemain = true;
    if (call.state() == CallState.STARTED && !call.inbound.local()) {
      announceTimeout(call);
    }
    if (queued) {
      oldest = call.arrivedNanos() - oldestArrivalNanos() < 0 ? call : oldest;
      longestTimeoutNanos = Math.max(longestTimeoutNanos, 2 * halfTimeoutNanos(call));
    }
  }

  private void onDeadlinePassed(HostedCall<C> call) {
    if (expire(call)) {
      return;
    }
    Refusal timeout = call.state() == CallState.STARTED ? timeoutOf(call) : UNANSWERED;
    if (call.markOverdue(timeout)) {
      unanswered.incrementAndGet();
    }
    if (call.actorFailure() != null || timeout.nested()) {
      // The service has probably forgotten the call, which therefore does not indicate overload.
      call.releaseIfOverdue(Limiter.Outcome.IGNORED);
    }
    long overdueNanos = now - call.deadlineNanos();
    if (overdueNanos > Math.max(MIN_OVERDUE_NANOS, call.timeoutNanos())) {
      call.releaseIfOverdue(Limiter.Outcome.DROPPED);
    }
    callsRemain |= call.state() == CallState.OVERDUE;
  }

  /**
   * Sends the cause of an impending timeout in advance. A remote caller has its own timer, and
   * waits only a few milliseconds for the failure that this node sends at the deadline.
   */
  private void announceTimeout(HostedCall<C> call) {
    if (call.timeLeftNanos(now) < Math.min(MAX_NOTICE_NANOS, halfTimeoutNanos(call))) {
      Refusal timeout = timeoutOf(call);
      if (!timeout.equals(Objects.requireNonNullElse(call.announcedTimeout, UNANSWERED))) {
        call.announcedTimeout = timeout;
        call.inbound.announceTimeout(timeout.detail(), timeout.nested());
      }
    }
  }

  /** Returns the failure of a started call that has no reply at its deadline. */
  static Refusal timeoutOf(HostedCall<?> call) {
    Class<?> actorFailure = call.actorFailure();
    if (actorFailure != null) {
      return RefusalMessages.lostInRestart(actorFailure);
    }
    if (call.upload != null && call.upload.isWaiting()) {
      return AWAITING_CALLER;
    }
    NestedCalls nestedCalls = call.context().nestedCalls();
    NestedCalls.Summary summary = nestedCalls == null ? null : nestedCalls.summary();
    if (summary == null) {
      return UNANSWERED;
    }
    // An instance that has used most of the time before the nested call is itself too slow.
    boolean nested = call.deadlineNanos() - summary.sinceNanos() > halfTimeoutNanos(call);
    return new Refusal(
        RefusalReason.UNANSWERED, UNANSWERED.detail() + "; " + summary.text(), 0, nested);
  }

  private static long halfTimeoutNanos(HostedCall<?> call) {
    return call.timeoutNanos() / 2;
  }

  /** Expires a call if it is still queued. Returns true if the call was expired. */
  static boolean expire(HostedCall<?> call) {
    return call.rejectIfQueued(CallState.EXPIRED, EXPIRED);
  }

  /**
   * Returns the arrival time of the oldest queued call, or the time of the sweep if no call is
   * queued.
   */
  long oldestArrivalNanos() {
    return oldest == null ? now : oldest.arrivedNanos();
  }

  /** Passes the backlog to a peak's tolerance, and returns whether a peak has just drained. */
  boolean sample(PeakTolerance peaks, boolean hasRoom, AdmissionQueue<HostedCall<C>> queue) {
    boolean limited = oldest != null && queue.limit(oldest) > 0;
    return peaks.onSample(now - oldestArrivalNanos(), longestTimeoutNanos, hasRoom, limited, now);
  }

  /** Returns whether any call is still queued or running after this sweep. */
  boolean callsRemain() {
    return callsRemain;
  }

  /** Returns whether a call that is still open has taken far longer than is typical. */
  boolean hasStraggler() {
    return straggler && callsRemain;
  }
}
