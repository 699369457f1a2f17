package io.actormesh.router.simulation;

import java.util.Arrays;

/** Records call latencies, measured from the first attempt to the final reply. */
public final class Latencies {

  private long[] nanos = new long[1024];
  private int size;

  void add(long latencyNanos) {
    if (size == nanos.length) {
      nanos = Arrays.copyOf(nanos, 2 * size);
    }
    nanos[size++] = latencyNanos;
  }

  void reset() {
    size = 0;
  }

  public double meanMillis() {
    return Arrays.stream(nanos, 0, size).average().orElseThrow() / SeededTime.MILLI;
  }

  /** Returns the latency at the given quantile (0 to 1), in milliseconds. */
  public double quantileMillis(double quantile) {
    long[] sorted = Arrays.copyOf(nanos, size);
    Arrays.sort(sorted);
    return sorted[Math.min(size - 1, (int) (quantile * size))] / (double) SeededTime.MILLI;
  }

  int count() {
    return size;
  }
}
