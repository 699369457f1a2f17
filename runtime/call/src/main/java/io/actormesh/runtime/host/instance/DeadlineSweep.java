package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.throttle.Limiter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A single scan of an instance's calls, which fails every call whose deadline has passed.
 *
 * <p>A started call keeps its permit after the deadline until the service replies. Otherwise too
 * many calls would be admitted to a service that cannot keep up. If there is no reply, the permit
 * is released once the call is overdue by its original timeout or by one second, whichever is
 * longer.
 */
final class DeadlineSweep<C> implements Consumer<HostedCall<C>> {

  private static final Refusal EXPIRED =
      Refusal.of(
          RefusalReason.EXPIRED,
          "the deadline passed while the call was queued; the call did not run");
  private static final Refusal UNANSWERED =
      Refusal.of(RefusalReason.UNANSWERED, "the service did not reply before the deadline");

  private static final long MIN_OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final long now;
  private final AtomicLong unanswered;
  private final Predicate<HostedCall<C>> rejectIfLate;
  private long oldestArrivalNanos;
  private boolean callsRemain;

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
    this.oldestArrivalNanos = now;
  }

  @Override
  public void accept(HostedCall<C> call) {
    call.failIfGracePeriodElapsed(now);
    if (call.isExpired(now)) {
      onDeadlinePassed(call);
      return;
    }
    boolean queued = call.state() == CallState.QUEUED;
    if (queued && rejectIfLate.test(call)) {
      return;
    }
    callsRemain = true;
    if (queued && call.arrivedNanos() - oldestArrivalNanos < 0) {
      oldestArrivalNanos = call.arrivedNanos();
    }
  }

  private void onDeadlinePassed(HostedCall<C> call) {
    if (expire(call)) {
      return;
    }
    Class<?> actorFailure = call.actorFailure();
    if (call.markOverdue(
        actorFailure == null ? UNANSWERED : RefusalMessages.lostInRestart(actorFailure))) {
      unanswered.incrementAndGet();
    }
    if (actorFailure != null) {
      // The service has probably forgotten the call, which therefore does not indicate overload.
      call.releaseIfOverdue(Limiter.Outcome.IGNORED);
    }
    long overdueNanos = now - call.deadlineNanos();
    if (overdueNanos > Math.max(MIN_OVERDUE_NANOS, call.deadlineNanos() - call.arrivedNanos())) {
      call.releaseIfOverdue(Limiter.Outcome.DROPPED);
    }
    callsRemain |= call.state() == CallState.OVERDUE;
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
    return oldestArrivalNanos;
  }

  /** Returns whether any call is still queued or running after this sweep. */
  boolean callsRemain() {
    return callsRemain;
  }
}
