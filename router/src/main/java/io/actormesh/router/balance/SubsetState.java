package io.actormesh.router.balance;

import io.actormesh.router.AttemptResult;

/**
 * The subsetting state of one service on one caller, which is preserved when the endpoints change:
 * how far the subsets are widened, and the recent latency and failure rate of the attempts. The
 * subsets of all zones and groups of the service share this state.
 *
 * <p>Thread-safe and allocation-free. One of two concurrent updates may be lost, which the next
 * update corrects.
 */
final class SubsetState {

  /** The latency below which the link, not the instance, is assumed to dominate a call's cost. */
  static final double FAST_CALL_NANOS = 2e6;

  /** The time for which a level must be unnecessary before the subsets narrow by one level. */
  private static final long NARROWING_DELAY_NANOS = 10_000_000_000L;

  // Each reply moves the estimate by this factor toward its latency, so the estimate converges on
  // the median and ignores single pauses.
  private static final double MEDIAN_STEP = 1.02;
  private static final double FAILURE_SAMPLE_WEIGHT = 1 / 64.0;

  private volatile int level;
  private volatile long levelNeededNanos;
  private volatile long updatedNanos;
  private volatile String reason = "";
  private volatile double medianLatencyNanos;
  private volatile double failureRate;

  /** Returns the number of times that the subsets have been doubled. */
  int level() {
    return level;
  }

  /** Returns why the subsets are widened, or an empty string if they are not. */
  String reason(long nowNanos) {
    // The level is no longer updated if the service has become too small for subsets.
    return level == 0 || nowNanos - updatedNanos > NARROWING_DELAY_NANOS ? "" : reason;
  }

  /** Widens the subsets to the given level immediately, or narrows them toward it gradually. */
  void require(int neededLevel, String why, long nowNanos) {
    updatedNanos = nowNanos;
    int current = level;
    if (neededLevel >= current) {
      levelNeededNanos = nowNanos;
      reason = why;
      level = neededLevel;
    } else if (nowNanos - levelNeededNanos >= NARROWING_DELAY_NANOS) {
      levelNeededNanos = nowNanos;
      level = current - 1;
    }
  }

  void onAttemptCompleted(AttemptResult result, long latencyNanos) {
    switch (result) {
      case ANSWERED -> {
        double median = medianLatencyNanos == 0 ? latencyNanos : medianLatencyNanos;
        medianLatencyNanos =
            Math.max(1, latencyNanos > median ? median * MEDIAN_STEP : median / MEDIAN_STEP);
        double previous = failureRate;
        if (previous > 0) {
          failureRate = previous < 0.001 ? 0 : previous * (1 - FAILURE_SAMPLE_WEIGHT);
        }
      }
      case OVERLOADED, FAILED, LOST -> {
        double previous = failureRate;
        failureRate = previous + FAILURE_SAMPLE_WEIGHT * (1 - previous);
      }
      case UNKNOWN -> {}
    }
  }

  /** Returns the fraction of about the last 64 attempts that failed or were rejected. */
  double failureRate() {
    return failureRate;
  }

  /** Returns the median latency of the recent replies, or 0 if there has been no reply. */
  double medianLatencyNanos() {
    return medianLatencyNanos;
  }

  /** Returns whether the median latency is known and below {@link #FAST_CALL_NANOS}. */
  boolean hasFastCalls() {
    double median = medianLatencyNanos;
    return median > 0 && median < FAST_CALL_NANOS;
  }
}
