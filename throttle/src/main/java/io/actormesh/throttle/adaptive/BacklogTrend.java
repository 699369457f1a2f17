package io.actormesh.throttle.adaptive;

import java.util.concurrent.TimeUnit;

/**
 * The recent history of a backlog. It consists of up to 32 slices of at least 25 ms, each with the
 * number of completed requests and the change in the number of requests in flight. Not thread-safe.
 */
final class BacklogTrend {

  /**
   * A period of one or more slices.
   *
   * @param minProcessingNanos the minimum processing time of the completed requests
   * @param growth the increase in the number of requests in flight
   */
  record Period(long nanos, long completions, long minProcessingNanos, int growth) {

    long arrivals() {
      return completions + growth;
    }

    /** Returns the number of completions per nanosecond. */
    double throughput() {
      return (double) completions / nanos;
    }

    /** Returns the increase in the number of requests in flight per nanosecond. */
    double growthRate() {
      return (double) growth / nanos;
    }
  }

  private static final long MIN_SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  /** The maximum contribution of one slice to the age, so that a pause does not count in full. */
  private static final long MAX_SLICE_AGE_NANOS = 2 * MIN_SLICE_NANOS;

  private static final int MAX_SLICES = 32;
  private static final int BOUNDARIES = MAX_SLICES + 1;

  // These arrays are ring buffers with one entry for each boundary between slices.
  private final long[] times = new long[BOUNDARIES];
  private final long[] completionCounts = new long[BOUNDARIES];
  private final int[] inFlightCounts = new int[BOUNDARIES];

  /** The minimum processing time in the slice that ends at each boundary. */
  private final long[] processingMinima = new long[BOUNDARIES];

  private int newest;
  private int slices;
  private long completions;
  private long minProcessingNanos;
  private long ageNanos;

  /** Discards the history and starts the first slice. */
  void restart(int inFlight, long nowNanos) {
    slices = 0;
    ageNanos = 0;
    setNewestBoundary(inFlight, nowNanos);
  }

  /** Records a completed request and returns whether it ended a slice. */
  boolean add(long processingNanos, int inFlight, long nowNanos) {
    completions++;
    minProcessingNanos = Math.min(minProcessingNanos, processingNanos);
    long length = nowNanos - times[newest];
    if (length < MIN_SLICE_NANOS) {
      return false;
    }
    ageNanos += Math.min(length, MAX_SLICE_AGE_NANOS);
    slices = Math.min(slices + 1, MAX_SLICES);
    newest = (newest + 1) % BOUNDARIES;
    setNewestBoundary(inFlight, nowNanos);
    return true;
  }

  private void setNewestBoundary(int inFlight, long nowNanos) {
    times[newest] = nowNanos;
    completionCounts[newest] = completions;
    processingMinima[newest] = minProcessingNanos;
    minProcessingNanos = Long.MAX_VALUE;
    inFlightCounts[newest] = inFlight;
  }

  /** Returns the time since the last restart, excluding most of any pause between completions. */
  long ageNanos(long nowNanos) {
    return ageNanos + Math.min(nowNanos - times[newest], MAX_SLICE_AGE_NANOS);
  }

  int slices() {
    return slices;
  }

  Period all() {
    return period(0, slices);
  }

  Period lastSlice() {
    return period(slices - 1, slices);
  }

  /** Returns the oldest (0), middle (1) or newest (2) third. Requires at least 3 slices. */
  Period third(int index) {
    return period(slices * index / 3, slices * (index + 1) / 3);
  }

  private Period period(int fromSlice, int toSlice) {
    int from = Math.floorMod(newest - slices + fromSlice, BOUNDARIES);
    int to = Math.floorMod(newest - slices + toSlice, BOUNDARIES);
    long minimum = Long.MAX_VALUE;
    for (int i = 1; i <= toSlice - fromSlice; i++) {
      minimum = Math.min(minimum, processingMinima[(from + i) % BOUNDARIES]);
    }
    return new Period(
        times[to] - times[from],
        completionCounts[to] - completionCounts[from],
        minimum,
        inFlightCounts[to] - inFlightCounts[from]);
  }
}
