package io.actormesh.runtime.telemetry;

import java.util.ArrayList;
import java.util.List;

/**
 * An immutable latency histogram with eight buckets per power of two, from 8 µs to 67 s. Unlike
 * percentiles, histograms from several nodes can be merged, so cluster-wide percentiles are
 * computed from the merged histogram.
 */
public final class LatencyDistribution {

  /** The empty histogram. */
  public static final LatencyDistribution EMPTY =
      new LatencyDistribution(new long[LatencyBuckets.COUNT]);

  private final long[] counts;
  private final long total;

  private LatencyDistribution(long[] counts) {
    this.counts = counts;
    this.total = sum(counts);
  }

  /** Creates a histogram that takes ownership of the given array without copying it. */
  static LatencyDistribution of(long[] counts) {
    return new LatencyDistribution(counts);
  }

  /** Returns the number of recorded calls. */
  public long count() {
    return total;
  }

  /**
   * Returns the latency at the given quantile, in microseconds. The error is less than 1/8 of the
   * value, or less than 1 µs below 8 µs. Returns 0 if the histogram is empty. Latencies above 67 s
   * are reported as 67 s.
   *
   * @param quantile a value greater than 0 and at most 1, such as 0.99
   */
  public double percentileMicros(double quantile) {
    if (!(quantile > 0 && quantile <= 1)) {
      throw new IllegalArgumentException("quantile: " + quantile + " (expected: > 0 and <= 1)");
    }
    long rank = Math.max(1, (long) Math.ceil(quantile * total));
    long cumulative = 0;
    for (int bucket = 0; bucket < counts.length; bucket++) {
      if (cumulative + counts[bucket] >= rank) {
        return interpolate(bucket, (double) (rank - cumulative) / counts[bucket]);
      }
      cumulative += counts[bucket];
    }
    return 0;
  }

  /** Returns the sum of this histogram and {@code other}. */
  public LatencyDistribution plus(LatencyDistribution other) {
    long[] sums = counts.clone();
    for (int bucket = 0; bucket < sums.length; bucket++) {
      sums[bucket] += other.counts[bucket];
    }
    return new LatencyDistribution(sums);
  }

  /**
   * Returns the difference between this histogram and an earlier snapshot of the same histogram.
   */
  public LatencyDistribution since(LatencyDistribution earlier) {
    long[] differences = counts.clone();
    for (int bucket = 0; bucket < differences.length; bucket++) {
      differences[bucket] = Math.max(0, differences[bucket] - earlier.counts[bucket]);
    }
    return new LatencyDistribution(differences);
  }

  /**
   * Returns the non-empty buckets as alternating indexes and counts. This is the format in which
   * histograms are sent between nodes.
   */
  public List<Long> sparse() {
    List<Long> pairs = new ArrayList<>();
    for (int bucket = 0; bucket < counts.length; bucket++) {
      if (counts[bucket] != 0) {
        pairs.add((long) bucket);
        pairs.add(counts[bucket]);
      }
    }
    return List.copyOf(pairs);
  }

  /**
   * Creates a histogram from the format that {@link #sparse} returns.
   *
   * @throws IllegalArgumentException if the list has an odd length or a bucket index is out of
   *     range
   */
  public static LatencyDistribution ofSparse(List<Long> pairs) {
    long[] counts = new long[LatencyBuckets.COUNT];
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      long bucket = pairs.get(i);
      if (bucket < 0 || bucket >= counts.length) {
        throw new IllegalArgumentException("bucket: " + bucket + " (expected: 0 to 192)");
      }
      counts[(int) bucket] += pairs.get(i + 1);
    }
    if (pairs.size() % 2 != 0) {
      throw new IllegalArgumentException(
          "pairs.size(): " + pairs.size() + " (expected: an even number)");
    }
    return new LatencyDistribution(counts);
  }

  /**
   * Returns the non-cumulative bucket counts of a coarser histogram with the given upper bounds.
   * Each bound must be a bucket boundary of this histogram. The result has one additional element,
   * which counts the calls above the last bound.
   */
  public long[] coarseCounts(long[] boundsMicros) {
    long[] coarse = new long[boundsMicros.length + 1];
    int index = 0;
    for (int bucket = 0; bucket < counts.length; bucket++) {
      while (index < boundsMicros.length
          && LatencyBuckets.upperBoundMicros(bucket) > boundsMicros[index]) {
        index++;
      }
      coarse[index] += counts[bucket];
    }
    return coarse;
  }

  private static double interpolate(int bucket, double fraction) {
    double lowerBound = LatencyBuckets.lowerBoundMicros(bucket);
    boolean bounded = bucket < LatencyBuckets.COUNT - 1;
    return bounded
        ? lowerBound + (LatencyBuckets.upperBoundMicros(bucket) - lowerBound) * fraction
        : lowerBound;
  }

  private static long sum(long[] counts) {
    long sum = 0;
    for (long count : counts) {
      sum += count;
    }
    return sum;
  }
}
