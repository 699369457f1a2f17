package io.actormesh.router.simulation;

import java.util.Arrays;

/**
 * The server side of Prequal: the latencies of recent calls, grouped by the number of requests in
 * flight (RIF) at their arrival. Only Prequal's probes read it.
 */
final class PrequalLatencies {

  // The paper does not state the number of samples. Of 3, 7, 15 and 31, this value gave Prequal the
  // lowest p99 under high load.
  private static final int SAMPLES_PER_RIF = 7;
  private static final int MAX_RIF = 255;

  private final long[][] latencies = new long[MAX_RIF + 1][SAMPLES_PER_RIF];
  private final int[] counts = new int[MAX_RIF + 1];

  void add(int rifAtArrival, long latencyNanos) {
    int rif = Math.min(MAX_RIF, rifAtArrival);
    latencies[rif][counts[rif]++ % SAMPLES_PER_RIF] = latencyNanos;
  }

  /** Returns the median latency at the given RIF, or at the nearest lower RIF that has samples. */
  long medianNear(int currentRif) {
    int rif = Math.min(MAX_RIF, currentRif);
    while (rif > 0 && counts[rif] == 0) {
      rif--;
    }
    long[] sorted = Arrays.copyOf(latencies[rif], Math.min(SAMPLES_PER_RIF, counts[rif]));
    Arrays.sort(sorted);
    return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
  }
}
