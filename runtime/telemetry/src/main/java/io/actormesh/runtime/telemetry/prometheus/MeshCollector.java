package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.Metered;
import io.actormesh.runtime.telemetry.MetricSample;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** A Prometheus collector that groups the samples of a node into metric families on each scrape. */
final class MeshCollector implements MultiCollector {

  /** The upper bounds of the finite buckets, which double from 64 µs to 16.8 s. */
  private static final long[] BOUNDS_MICROS =
      IntStream.range(0, 19).mapToLong(exponent -> 64L << exponent).toArray();

  private static final double[] BOUNDS_SECONDS =
      DoubleStream.concat(
              Arrays.stream(BOUNDS_MICROS).mapToDouble(micros -> micros / 1e6),
              DoubleStream.of(Double.POSITIVE_INFINITY))
          .toArray();

  private final Metered metrics;

  MeshCollector(Metered metrics) {
    this.metrics = metrics;
  }

  @Override
  public MetricSnapshots collect() {
    return new MetricSnapshots(
        metrics.samples().stream()
            .collect(Collectors.groupingBy(MetricSample::name))
            .values()
            .stream()
            .map(MeshCollector::family)
            .toList());
  }

  private static MetricSnapshot family(List<MetricSample> samples) {
    MetricSample first = samples.get(0);
    MetricMetadata metadata = new MetricMetadata(first.name(), first.help());
    return switch (first.type()) {
      case COUNTER ->
          new CounterSnapshot(metadata, samples.stream().map(MeshCollector::counter).toList());
      case GAUGE ->
          new GaugeSnapshot(metadata, samples.stream().map(MeshCollector::gauge).toList());
      case HISTOGRAM ->
          new HistogramSnapshot(metadata, samples.stream().map(MeshCollector::histogram).toList());
      case INFO ->
          new InfoSnapshot(
              metadata,
              samples.stream().map(sample -> new InfoDataPointSnapshot(labels(sample))).toList());
    };
  }

  private static CounterDataPointSnapshot counter(MetricSample sample) {
    return CounterDataPointSnapshot.builder().labels(labels(sample)).value(sample.value()).build();
  }

  private static GaugeDataPointSnapshot gauge(MetricSample sample) {
    return GaugeDataPointSnapshot.builder().labels(labels(sample)).value(sample.value()).build();
  }

  private static HistogramDataPointSnapshot histogram(MetricSample sample) {
    return HistogramDataPointSnapshot.builder()
        .labels(labels(sample))
        .classicHistogramBuckets(
            ClassicHistogramBuckets.of(
                BOUNDS_SECONDS, sample.buckets().coarseCounts(BOUNDS_MICROS)))
        .sum(sample.value())
        .build();
  }

  private static Labels labels(MetricSample sample) {
    return Labels.of(
        sample.labels().keySet().toArray(String[]::new),
        sample.labels().values().toArray(String[]::new));
  }
}
