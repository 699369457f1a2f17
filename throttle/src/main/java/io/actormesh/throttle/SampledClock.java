package io.actormesh.throttle;

import java.util.function.LongSupplier;

/**
 * One stream's clock for a {@link RateLimiter} with a large burst. Reading the clock is the largest
 * cost of an admission, so a reading is reused for up to 15 more elements, as long as they cost at
 * most 0.1% of the burst together. Not thread-safe.
 */
final class SampledClock {

  private static final int MAX_REUSES = 15;
  private static final int BURST_DIVISOR = 1000;

  private final RateLimiter limiter;
  private final LongSupplier clock;
  private long sampleNanos;
  private int reusesLeft;
  private long maxCost;
  private long reusedCost;

  SampledClock(RateLimiter limiter, LongSupplier clock) {
    this.limiter = limiter;
    this.clock = clock;
  }

  /** Returns the time with which to admit an element of the given cost. */
  long nanosFor(long cost) {
    if (reusesLeft > 0 && cost <= maxCost - reusedCost) {
      reusesLeft--;
      reusedCost += cost;
      return sampleNanos;
    }
    refresh();
    return sampleNanos;
  }

  /** Reads the clock. */
  void refresh() {
    sampleNanos = clock.getAsLong();
    if (reusedCost > 0) {
      // The stream may have been idle before these elements, which must not add to its burst.
      limiter.postdate(reusedCost, sampleNanos);
    }
    reusedCost = 0;
    reusesLeft = MAX_REUSES;
    maxCost = limiter.burst() / BURST_DIVISOR;
  }
}
