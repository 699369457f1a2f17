package io.actormesh.benchmarks.overload;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;

/**
 * Records the outcomes of client requests over a period that starts when this object is created.
 * Thread-safe.
 */
final class ClientOutcomes {

  /** The second at which the steady state starts. Earlier requests are excluded from the totals. */
  private static final double STEADY_STATE_SECOND = 2;

  /** The maximum latency at which a response counts as goodput. */
  private static final long MAX_GOODPUT_LATENCY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final double BUCKETS_PER_SECOND = 10;
  private static final long MAX_LATENCY_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final long startNanos = System.nanoTime();
  private final double seconds;
  private final AtomicIntegerArray goodputBuckets;
  private final ConcurrentHistogram served = new ConcurrentHistogram(MAX_LATENCY_NANOS, 3);
  private final LongAdder notServed = new LongAdder();

  ClientOutcomes(double seconds) {
    this.seconds = seconds;
    this.goodputBuckets = new AtomicIntegerArray((int) (seconds * BUCKETS_PER_SECOND));
  }

  double seconds() {
    return seconds;
  }

  long startNanos() {
    return startNanos;
  }

  /**
   * Records a completed request. Status 200 counts as served, and any other status as not served.
   */
  void record(long dueNanos, long nowNanos, int status) {
    long latencyNanos = nowNanos - dueNanos;
    int bucket = (int) ((nowNanos - startNanos) / 1e9 * BUCKETS_PER_SECOND);
    if (status == 200
        && latencyNanos <= MAX_GOODPUT_LATENCY_NANOS
        && bucket < goodputBuckets.length()) {
      goodputBuckets.incrementAndGet(bucket);
    }
    if (dueNanos - startNanos < STEADY_STATE_SECOND * 1e9) {
      return;
    }
    if (status == 200) {
      served.recordValue(latencyNanos);
    } else {
      notServed.increment();
    }
  }

  /** Returns the number of timely responses per second between two times, given in seconds. */
  double goodput(double from, double to) {
    int first = (int) Math.round(from * BUCKETS_PER_SECOND);
    int end = (int) Math.round(to * BUCKETS_PER_SECOND);
    long sum = 0;
    for (int bucket = first; bucket < end; bucket++) {
      sum += goodputBuckets.get(bucket);
    }
    return sum / (to - from);
  }

  /** Returns the number of timely responses per second in the steady state. */
  double goodput() {
    return goodput(STEADY_STATE_SECOND, seconds);
  }

  /** Returns the percentage of requests that were served, including late responses. */
  double servedPercent() {
    return 100.0 * served.getTotalCount() / (served.getTotalCount() + notServed.sum());
  }

  long served() {
    return served.getTotalCount();
  }

  long notServed() {
    return notServed.sum();
  }

  double servedMillis(double percentile) {
    return served.getValueAtPercentile(percentile) / 1e6;
  }
}
