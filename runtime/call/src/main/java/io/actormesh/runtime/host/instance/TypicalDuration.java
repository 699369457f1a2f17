package io.actormesh.runtime.host.instance;

/**
 * A moving average of about eight durations, which a single pause hardly affects. This class is
 * thread-safe, although concurrent samples may overwrite each other.
 */
final class TypicalDuration {
  /** The value before the first sample, with which a first burst of calls is balanced. */
  private static final int INITIAL_NANOS = 2_000_000;

  private static final int MAX_SAMPLE_RATIO = 3;
  private static final int WINDOW_SIZE = 8;
  private static final int MIN_NANOS = 1_000;
  private static final int OUTLIER_RATIO = 10;
  private static final int MIN_OUTLIER_NANOS = 5_000_000;

  // An int is written atomically without the cost of a volatile field. It saturates at 2 s.
  private int nanos = INITIAL_NANOS;

  long nanos() {
    return nanos;
  }

  boolean isFarExceededBy(long sampleNanos) {
    return sampleNanos > Math.max(MIN_OUTLIER_NANOS, OUTLIER_RATIO * nanos());
  }

  void record(long sampleNanos) {
    long mean = nanos;
    long sample = Math.max(MIN_NANOS, Math.min(sampleNanos, MAX_SAMPLE_RATIO * mean));
    nanos = (int) Math.min(Integer.MAX_VALUE, mean + (sample - mean) / WINDOW_SIZE);
  }
}
