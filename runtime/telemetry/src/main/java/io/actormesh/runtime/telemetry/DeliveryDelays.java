package io.actormesh.runtime.telemetry;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Records the time from the write of an event until a consumer has handled it. The resolution is
 * that of event timestamps, one millisecond. Thread-safe.
 */
public final class DeliveryDelays {

  /** A histogram of the recorded delays, and their sum. */
  public record Snapshot(LatencyDistribution distribution, double sumSeconds) {

    /** The snapshot of a consumer that has handled no event. */
    public static final Snapshot EMPTY = new Snapshot(LatencyDistribution.EMPTY, 0);
  }

  private final LatencyRecorder histogram = new LatencyRecorder();

  /** A sum in nanoseconds would overflow after 100,000 events that are one day old. */
  private final LongAdder sumMillis = new LongAdder();

  /** Records a delay. A negative delay, which clock skew can cause, counts as zero. */
  public void record(long millis) {
    long delay = Math.max(0, millis);
    histogram.record(TimeUnit.MILLISECONDS.toNanos(delay));
    sumMillis.add(delay);
  }

  public Snapshot snapshot() {
    return new Snapshot(histogram.distribution(), sumMillis.sum() / 1e3);
  }
}
