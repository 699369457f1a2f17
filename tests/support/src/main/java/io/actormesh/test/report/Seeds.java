package io.actormesh.test.report;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/**
 * The random seeds of a simulation report. Algorithms are tuned with seeds 1 to 5, and published
 * results use seeds from 101, so that the results do not reflect overfitting.
 *
 * <p>The system property {@code tail.seed} sets the first seed, and {@code tail.seeds} sets the
 * number of seeds.
 */
public final class Seeds {

  private static final long FIRST_PUBLISHED_SEED = 101;

  private Seeds() {}

  /** Runs the simulation once for each seed, in parallel, and returns the results in seed order. */
  public static <T> List<T> run(int defaultCount, LongFunction<T> simulation) {
    long first = Long.getLong("tail.seed", FIRST_PUBLISHED_SEED);
    int count = Integer.getInteger("tail.seeds", defaultCount);
    return LongStream.range(first, first + count).parallel().mapToObj(simulation).toList();
  }

  /** Returns the median of a metric over the results of several seeds. */
  public static <T> double median(List<T> results, ToDoubleFunction<T> metric) {
    double[] values = results.stream().mapToDouble(metric).toArray();
    Arrays.sort(values);
    return (values[(values.length - 1) / 2] + values[values.length / 2]) / 2;
  }
}
