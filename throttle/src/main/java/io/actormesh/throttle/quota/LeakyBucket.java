package io.actormesh.throttle.quota;

/**
 * A leaky bucket whose rate may change at any time. Its level is the number of permits that have
 * been granted but not yet drained. Unlike {@link ShareLimiter}, it keeps the whole level when the
 * rate changes, because an element may cost more than the burst. Not thread-safe.
 */
final class LeakyBucket {

  /**
   * The maximum delay of a retry that does not reduce the rate. The level falls below zero for this
   * long while an element waits, because timers fire late.
   */
  private static final double MAX_CATCH_UP_SECONDS = 0.05;

  private double level;
  private boolean waiting;

  /** Drains the bucket for the given time, and returns the number of permits that it drained. */
  double drain(double perSecond, long nanos) {
    double floor = waiting ? -perSecond * MAX_CATCH_UP_SECONDS : 0;
    double drained = Math.max(0, Math.min(level - floor, perSecond * nanos / 1e9));
    level -= drained;
    return drained;
  }

  /**
   * Tries to add permits. Returns 0 on success, and otherwise the number of permits that must drain
   * first. A cost above the burst is admitted when the bucket is empty.
   */
  double tryAdd(long cost, double burst) {
    double excess = level - Math.max(0, burst - cost);
    waiting = excess > 0;
    if (waiting) {
      return excess;
    }
    add(cost);
    return 0;
  }

  /** Adds permits regardless of the burst. */
  void add(long cost) {
    level += cost;
  }

  /** Removes the permits of an element that was not emitted, unless they have already drained. */
  void refund(long cost) {
    level = Math.max(Math.min(0, level), level - cost);
  }
}
