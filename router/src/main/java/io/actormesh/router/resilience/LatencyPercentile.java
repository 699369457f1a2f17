package io.actormesh.router.resilience;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * An estimate of one percentile of recent latencies. Thread-safe, lock-free and allocation-free.
 *
 * <ul>
 *   <li>Histogram: 32 buckets per power of two. The estimate is the upper bound of a bucket, so it
 *       is up to 3% too high.
 *   <li>Window: all counts are halved when 100 samples are expected above the percentile, which is
 *       at 2,000 samples for the 95th percentile. The window is measured in samples and not in
 *       time, so that the accuracy does not depend on the call rate.
 *   <li>Warm-up: there is no estimate until 5 samples are expected above the percentile.
 * </ul>
 */
final class LatencyPercentile {

  static final long UNKNOWN = -1;

  private static final int MANTISSA_BITS = 5;
  private static final int DROPPED_BITS = 52 - MANTISSA_BITS;
  private static final long MIN_NANOS = 1L << 19;
  private static final long MAX_NANOS = 1L << 40;
  private static final long FIRST_BUCKET = bits(MIN_NANOS);
  private static final int MIN_TAIL_SAMPLES = 5;
  private static final int MAX_TAIL_SAMPLES = 100;
  private static final int SAMPLES_PER_UPDATE = 50;

  private final AtomicIntegerArray counts = new AtomicIntegerArray(bucket(MAX_NANOS) + 1);
  private final AtomicInteger samples = new AtomicInteger();
  private final AtomicBoolean updating = new AtomicBoolean();
  private volatile double estimatedPercentile;
  private volatile long estimateNanos = UNKNOWN;

  /** Returns the number of samples that the first estimate of a percentile requires. */
  static int minSamples(double percentile) {
    return (int) Math.round(MIN_TAIL_SAMPLES * 100 / (100 - percentile));
  }

  void record(long latencyNanos, double percentile) {
    counts.incrementAndGet(bucket(latencyNanos));
    if (samples.incrementAndGet() % SAMPLES_PER_UPDATE == 0 || estimateNanos == UNKNOWN) {
      update(percentile);
    }
  }

  /** Returns the estimate in nanoseconds, or {@link #UNKNOWN} if there are too few samples. */
  long nanos(double percentile) {
    if (percentile != estimatedPercentile) {
      update(percentile);
    }
    return estimateNanos;
  }

  /** Returns the most recent estimate, regardless of the percentile that it was computed for. */
  long latestNanos() {
    return estimateNanos;
  }

  private void update(double percentile) {
    if (!updating.compareAndSet(false, true)) {
      return;
    }
    long total = 0;
    for (int i = 0; i < counts.length(); i++) {
      total += counts.get(i);
    }
    double tail = total * (100 - percentile) / 100;
    estimateNanos = total < minSamples(percentile) ? UNKNOWN : upperBoundBelow(tail);
    estimatedPercentile = percentile;
    if (tail >= MAX_TAIL_SAMPLES) {
      halve();
    }
    updating.set(false);
  }

  /** Returns the lowest bucket bound that at most {@code tail} samples exceed. */
  private long upperBoundBelow(double tail) {
    int bucket = counts.length() - 1;
    long above = counts.get(bucket);
    while (bucket > 0 && above <= tail) {
      above += counts.get(--bucket);
    }
    return (long) Double.longBitsToDouble((FIRST_BUCKET + bucket + 1) << DROPPED_BITS);
  }

  private void halve() {
    // An odd count carries over to the next bucket. Rounding down would erase the sparse tail.
    int carry = 0;
    for (int i = 0; i < counts.length(); i++) {
      int count = counts.get(i);
      counts.addAndGet(i, (count + carry) / 2 - count);
      carry = (count + carry) % 2;
    }
  }

  private static int bucket(long nanos) {
    return (int) (bits(Math.max(MIN_NANOS, Math.min(MAX_NANOS, nanos))) - FIRST_BUCKET);
  }

  /** Returns the exponent and the leading mantissa bits of the number as a {@code double}. */
  private static long bits(long nanos) {
    return Double.doubleToRawLongBits((double) nanos) >>> DROPPED_BITS;
  }
}
