package io.actormesh.throttle;

import java.time.Duration;

/**
 * A rate limit, defined by a number of permits per period and a burst size.
 *
 * @param permits the number of permits per period; at least 1 and at most one per nanosecond
 * @param period the length of the period
 * @param burst the number of permits that can be used immediately after an idle period; at least 1.
 *     A request that costs more than the burst is admitted only when the full burst is available,
 *     and the excess delays later requests.
 */
public record Rate(long permits, Duration period, long burst) {

  public Rate {
    require(permits >= 1, "permits", permits, ">= 1");
    require(!period.isNegative() && !period.isZero(), "period", period, "> 0");
    require(period.toDays() < 36_500, "period", period, "less than 100 years");
    require(period.toNanos() >= permits, "permits", permits, "at most one per nanosecond");
    require(burst >= 1, "burst", burst, ">= 1");
    long maxNanos = Long.MAX_VALUE / 4;
    require(
        (double) burst * period.toNanos() / permits < maxNanos,
        "burst",
        burst,
        "a refill time below 73 years");
  }

  private static void require(boolean condition, String name, Object value, String expected) {
    if (!condition) {
      throw new IllegalArgumentException(name + ": " + value + " (expected: " + expected + ")");
    }
  }

  /**
   * Returns a rate with the given number of permits per second and a burst of one tenth of that
   * number, at least 1.
   */
  public static Rate perSecond(long permits) {
    return new Rate(permits, Duration.ofSeconds(1), Math.max(1, permits / 10));
  }

  /** Returns a copy of this rate with the given burst size. */
  public Rate withBurst(long newBurst) {
    return new Rate(permits, period, newBurst);
  }

  /** Returns the number of permits that are replenished in the given time. */
  long permitsIn(long nanos) {
    // The epsilon prevents a floating-point error from rounding an exact result down.
    return (long) Math.floor((double) nanos * permits / period.toNanos() + 1e-6);
  }

  /** Returns the time needed to replenish the given number of permits. */
  long nanosOf(long cost) {
    return Math.round((double) cost * period.toNanos() / permits);
  }
}
