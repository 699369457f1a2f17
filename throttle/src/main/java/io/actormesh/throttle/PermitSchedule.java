package io.actormesh.throttle;

import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Decision.Refused;
import java.util.concurrent.TimeUnit;

/**
 * The schedule by which a {@link PermitQueue} acquires permits. A permit of a rate limit is
 * acquired with the time at which it became due, instead of the current time, so a late timer does
 * not lower the rate. The times that the limiter receives never decrease. Not thread-safe.
 */
final class PermitSchedule {

  /** The maximum age of a permit, which bounds the burst after a long pause of the JVM. */
  static final long MAX_LAG_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The maximum number of attempts to find the due time from retry-after hints. */
  private static final int MAX_ATTEMPTS = 8;

  /** The length up to which a retry-after hint is treated as exact. */
  private static final long EXACT_HINT_NANOS = TimeUnit.MICROSECONDS.toNanos(10);

  private static final long MAX_HINT_NANOS = TimeUnit.DAYS.toNanos(1);

  private final Limiter limiter;
  private long timeNanos;
  private long permitNanos;
  private long retryAtNanos;
  private Reason reason = Reason.RATE;

  PermitSchedule(Limiter limiter) {
    this.limiter = limiter;
  }

  /** Moves the schedule to the current time, and so forfeits the permits that are overdue. */
  void restart(long nowNanos) {
    timeNanos = nowNanos;
    retryAtNanos = nowNanos;
  }

  /** Tries to acquire a permit at the earliest possible time that is not after the given one. */
  boolean tryAcquire(Work work, long latestNanos, long nowNanos) {
    timeNanos = Math.max(timeNanos, nowNanos - MAX_LAG_NANOS);
    long latest = Math.max(timeNanos, latestNanos);
    for (int attempt = 1; ; attempt++) {
      long due = dueNanos(work, nowNanos);
      boolean backdate = reason == Reason.RATE && attempt < MAX_ATTEMPTS;
      timeNanos = backdate ? Math.min(latest, Math.max(timeNanos, due)) : latest;
      if (!(decide(work) instanceof Refused refused)) {
        permitNanos = timeNanos;
        retryAtNanos = timeNanos;
        return true;
      }
      recordRefusal(refused);
      if (timeNanos == latest) {
        retryAtNanos = dueNanos(work, nowNanos);
        return false;
      }
    }
  }

  private Decision decide(Work work) {
    return limiter instanceof RateLimiter rate
        ? rate.tryAcquire(work.cost(), 0, timeNanos)
        : limiter.tryAcquire(work, timeNanos);
  }

  /** Returns the due time, which is exact for this module's rate limiters and else an estimate. */
  private long dueNanos(Work work, long nowNanos) {
    if (limiter instanceof RateLimiter rate) {
      return rate.dueNanos(work.cost(), nowNanos);
    }
    return limiter instanceof PerCallerRateLimiter rates
        ? rates.dueNanos(work, nowNanos)
        : retryAtNanos;
  }

  /** Records that the limiter rejected a request at the schedule's current time. */
  void recordRefusal(Refused refused) {
    reason = refused.reason();
    long hint = Math.min(MAX_HINT_NANOS, TimeUnit.NANOSECONDS.convert(refused.retryAfter()));
    // A hint may be 12.5% too long. The next attempt is made at the earliest time that it allows.
    boolean rounded = reason == Reason.RATE && hint > EXACT_HINT_NANOS;
    retryAtNanos = timeNanos + (rounded ? hint - hint / 9 : Math.max(0, hint));
  }

  /** Returns the time with which the most recent permit was acquired. */
  long permitNanos() {
    return permitNanos;
  }

  /** Returns the time at which the next attempt is expected to succeed. */
  long retryAtNanos() {
    return retryAtNanos;
  }

  /** Returns the reason for the most recent rejection. */
  Reason reason() {
    return reason;
  }
}
