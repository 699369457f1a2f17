package io.actormesh.runtime.telemetry;

/**
 * The bucket boundaries of latency histograms. Buckets are 1 µs wide below 8 µs. From there up to
 * 67 s (2<sup>26</sup> µs), each power of two is divided into eight buckets, so the relative width
 * of a bucket is at most 1/8. The last bucket holds all larger values. As in Prometheus, the lower
 * bound of a bucket is exclusive and the upper bound is inclusive.
 */
final class LatencyBuckets {

  /** The number of buckets, including the last one, which has no upper bound. */
  static final int COUNT = 193;

  private static final int UNBOUNDED = COUNT - 1;
  private static final long MAX_MICROS = 1L << 26;

  private LatencyBuckets() {}

  /**
   * Returns the index of the bucket for a latency. Zero and negative values map to the first
   * bucket.
   */
  static int indexOf(long nanos) {
    long micros = (Math.max(nanos, 1) - 1) / 1000;
    if (micros < 8) {
      return (int) micros;
    }
    if (micros >= MAX_MICROS) {
      return UNBOUNDED;
    }
    int exponent = 63 - Long.numberOfLeadingZeros(micros);
    int subBucket = (int) (micros >>> (exponent - 3)) & 7;
    return (exponent - 2) * 8 + subBucket;
  }

  /** Returns the exclusive lower bound of a bucket, in microseconds. */
  static long lowerBoundMicros(int bucket) {
    return bucket == 0 ? 0 : upperBoundMicros(bucket - 1);
  }

  /**
   * Returns the inclusive upper bound of a bucket in microseconds, or {@link Long#MAX_VALUE} for
   * the last bucket.
   */
  static long upperBoundMicros(int bucket) {
    if (bucket < 8) {
      return bucket + 1L;
    }
    if (bucket == UNBOUNDED) {
      return Long.MAX_VALUE;
    }
    return (9L + bucket % 8) << (bucket / 8 - 1);
  }
}
