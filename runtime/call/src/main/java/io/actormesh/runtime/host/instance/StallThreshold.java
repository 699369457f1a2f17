package io.actormesh.runtime.host.instance;

import java.util.concurrent.TimeUnit;

/**
 * The time after which a blocked handler is unusual for its instance: ten times the median run
 * time, and at least 300 ms. The estimate starts high, because the first calls load classes and
 * open connections. One thread at a time may record, and any thread may read.
 */
final class StallThreshold {
  private static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final int MEDIAN_FACTOR = 10;
  private static final long INITIAL_MEDIAN_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The inverse of the step by which each run time moves the estimate toward itself. */
  private static final int STEP_DIVISOR = 8;

  private volatile long medianNanos = INITIAL_MEDIAN_NANOS;

  void recordRunTime(long nanos) {
    long median = medianNanos;
    if (nanos > median) {
      medianNanos = median + median / STEP_DIVISOR;
    } else if (MEDIAN_FACTOR * median > MIN_NANOS) {
      medianNanos = median - median / STEP_DIVISOR;
    }
  }

  long nanos() {
    return Math.max(MIN_NANOS, MEDIAN_FACTOR * medianNanos);
  }
}
