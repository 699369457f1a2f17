package io.actormesh.runtime.telemetry;

/**
 * A sliding window that derives recent rates and latencies from cumulative counters. It stores one
 * sample per second for the rates and one histogram every 10 s for the latencies. If the window is
 * advanced about once per second, the rates cover 10 s and the latencies cover 10 to 20 s. If it is
 * advanced less often, both cover a longer period.
 *
 * <p>Only readers contend for the lock. The threads that record calls never access this class.
 */
final class RecentWindow {

  private static final long SECOND_NANOS = 1_000_000_000L;
  private static final long WINDOW_NANOS = 10 * SECOND_NANOS;
  private static final int MAX_SAMPLES = 11;

  private final long[] timestamps = new long[MAX_SAMPLES];
  private final long[] calls = new long[MAX_SAMPLES];
  private final long[] failures = new long[MAX_SAMPLES];
  private final long[] rejections = new long[MAX_SAMPLES];
  private final long[] retries = new long[MAX_SAMPLES];
  private int newest;
  private int sampleCount = 1;

  private LatencyDistribution older = LatencyDistribution.EMPTY;
  private LatencyDistribution newer = LatencyDistribution.EMPTY;
  private long newerAt;

  RecentWindow(long nowNanos) {
    timestamps[0] = nowNanos;
    newerAt = nowNanos;
  }

  /**
   * Advances the window with the current cumulative counts and returns the rates and latencies
   * within the window.
   */
  synchronized RecentSnapshot advance(
      long nowNanos, long failed, long rejected, long retried, LatencyDistribution latency) {
    long completed = latency.count();
    if (nowNanos - newerAt >= WINDOW_NANOS) {
      older = newer;
      newer = latency.count() == newer.count() ? newer : latency;
      newerAt = nowNanos;
    }
    if (nowNanos - timestamps[newest] >= SECOND_NANOS) {
      addSample(nowNanos, completed, failed, rejected);
      retries[newest] = retried;
    }
    int baseline = baselineIndex(nowNanos);
    double seconds =
        (double) Math.max(SECOND_NANOS, nowNanos - timestamps[baseline]) / SECOND_NANOS;
    return new RecentSnapshot(
        Math.max(0, completed - calls[baseline]) / seconds,
        Math.max(0, failed - failures[baseline]) / seconds,
        Math.max(0, rejected - rejections[baseline]) / seconds,
        Math.max(0, retried - retries[baseline]) / seconds,
        latency.since(older));
  }

  private void addSample(long nowNanos, long completed, long failed, long rejected) {
    newest = (newest + 1) % MAX_SAMPLES;
    timestamps[newest] = nowNanos;
    calls[newest] = completed;
    failures[newest] = failed;
    rejections[newest] = rejected;
    sampleCount = Math.min(MAX_SAMPLES, sampleCount + 1);
  }

  /**
   * Returns the index of the newest sample that is at least 10 s old, or of the oldest sample if
   * none is that old.
   */
  private int baselineIndex(long nowNanos) {
    int candidate = newest;
    for (int age = 0; age < sampleCount; age++) {
      candidate = Math.floorMod(newest - age, MAX_SAMPLES);
      if (nowNanos - timestamps[candidate] >= WINDOW_NANOS) {
        return candidate;
      }
    }
    return candidate;
  }
}
