package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.LatencyDistribution;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.Arrays;

/** A builder that collects the samples of one metric during a scrape. */
public interface MetricFamily {

  MetricSnapshot snapshot();

  /** A monotonically increasing value. The exported name has the suffix {@code _total}. */
  final class Counter implements MetricFamily {
    private final CounterSnapshot.Builder builder;

    public Counter(String name, String help) {
      builder = CounterSnapshot.builder().name(name).help(help);
    }

    public void add(Labels labels, long value) {
      add(labels, (double) value);
    }

    public void add(Labels labels, double value) {
      builder.dataPoint(
          CounterSnapshot.CounterDataPointSnapshot.builder().labels(labels).value(value).build());
    }

    @Override
    public MetricSnapshot snapshot() {
      return builder.build();
    }
  }

  /** A value that can increase and decrease. */
  final class Gauge implements MetricFamily {
    private final GaugeSnapshot.Builder builder;

    public Gauge(String name, String help) {
      builder = GaugeSnapshot.builder().name(name).help(help);
    }

    public void add(Labels labels, long value) {
      add(labels, (double) value);
    }

    public void add(Labels labels, double value) {
      builder.dataPoint(
          GaugeSnapshot.GaugeDataPointSnapshot.builder().labels(labels).value(value).build());
    }

    @Override
    public MetricSnapshot snapshot() {
      return builder.build();
    }
  }

  /**
   * A histogram of durations in seconds. The upper bounds of the buckets double from 64 µs to 16.8
   * s, and a final bucket holds all larger values.
   */
  final class Histogram implements MetricFamily {
    private static final long[] BOUNDS_MICROS = boundsMicros();
    private static final double[] BOUNDS_SECONDS = boundsSeconds();

    private final HistogramSnapshot.Builder builder;

    public Histogram(String name, String help) {
      builder = HistogramSnapshot.builder().name(name).help(help);
    }

    public void add(Labels labels, LatencyDistribution distribution, long sumNanos) {
      addWithSumInSeconds(labels, distribution, sumNanos / 1e9);
    }

    void addWithSumInSeconds(Labels labels, LatencyDistribution distribution, double sum) {
      ClassicHistogramBuckets buckets =
          ClassicHistogramBuckets.of(BOUNDS_SECONDS, distribution.coarseCounts(BOUNDS_MICROS));
      builder.dataPoint(
          HistogramSnapshot.HistogramDataPointSnapshot.builder()
              .labels(labels)
              .classicHistogramBuckets(buckets)
              .sum(sum)
              .build());
    }

    @Override
    public MetricSnapshot snapshot() {
      return builder.build();
    }

    private static long[] boundsMicros() {
      long[] bounds = new long[19];
      Arrays.setAll(bounds, exponent -> 64L << exponent);
      return bounds;
    }

    private static double[] boundsSeconds() {
      double[] bounds = new double[BOUNDS_MICROS.length + 1];
      Arrays.setAll(
          bounds,
          i -> i < BOUNDS_MICROS.length ? BOUNDS_MICROS[i] / 1e6 : Double.POSITIVE_INFINITY);
      return bounds;
    }
  }
}
