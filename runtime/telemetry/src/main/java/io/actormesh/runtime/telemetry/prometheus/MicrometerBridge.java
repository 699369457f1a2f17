package io.actormesh.runtime.telemetry.prometheus;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.telemetry.CallMetrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.util.NamedThreadFactory;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DistributionDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the metrics of a node to an application's Micrometer registry every five seconds. A
 * histogram becomes a timer or two counters, because Micrometer cannot adopt existing buckets.
 */
public final class MicrometerBridge implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(MicrometerBridge.class);
  private static final long INTERVAL_SECONDS = 5;

  private record Series(String name, Labels labels) {}

  private record Copy(AtomicReference<DataPointSnapshot> latest, List<Meter> meters) {}

  private final MeshCollector collector;
  private final Map<Series, Copy> copies = new HashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new NamedThreadFactory("actormesh-micrometer"));

  public MicrometerBridge(CallMetrics metrics) {
    this.collector = new MeshCollector(metrics);
  }

  /** Starts copying. Must be called at most once. */
  public void bindTo(MeterRegistry registry) {
    var unused =
        timer.scheduleWithFixedDelay(() -> update(registry), 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  private void update(MeterRegistry registry) {
    try {
      Set<Series> stale = new HashSet<>(copies.keySet());
      for (MetricSnapshot family : collector.collect()) {
        for (DataPointSnapshot point : family.getDataPoints()) {
          Series series =
              new Series(family.getMetadata().getName().replace('_', '.'), point.getLabels());
          stale.remove(series);
          copies
              .computeIfAbsent(series, any -> register(registry, series, point))
              .latest()
              .set(point);
        }
      }
      stale.forEach(
          series -> requireNonNull(copies.remove(series)).meters().forEach(registry::remove));
    } catch (RuntimeException e) {
      LOG.warn("Failed to copy the metrics to Micrometer", e);
    }
  }

  private static Copy register(MeterRegistry registry, Series series, DataPointSnapshot first) {
    var latest = new AtomicReference<>(first);
    String name = series.name();
    List<Tag> tags =
        series.labels().stream().map(label -> Tag.of(label.getName(), label.getValue())).toList();
    MeterRegistry.More more = registry.more();
    if (first instanceof CounterDataPointSnapshot) {
      return new Copy(latest, List.of(more.counter(name, tags, latest, MicrometerBridge::value)));
    }
    if (first instanceof DistributionDataPointSnapshot) {
      return new Copy(
          latest,
          name.endsWith(".seconds")
              ? List.of(
                  more.timer(
                      name,
                      tags,
                      latest,
                      MicrometerBridge::count,
                      MicrometerBridge::value,
                      TimeUnit.SECONDS))
              : List.of(
                  more.counter(name + ".count", tags, latest, MicrometerBridge::count),
                  more.counter(name + ".sum", tags, latest, MicrometerBridge::value)));
    }
    return new Copy(
        latest,
        List.of(
            Gauge.builder(name, latest, MicrometerBridge::value).tags(tags).register(registry)));
  }

  private static long count(AtomicReference<DataPointSnapshot> latest) {
    return latest.get() instanceof DistributionDataPointSnapshot histogram
        ? histogram.getCount()
        : 0;
  }

  /** Returns the value of a series, which is 1 for an info metric. */
  private static double value(AtomicReference<DataPointSnapshot> latest) {
    DataPointSnapshot point = latest.get();
    if (point instanceof CounterDataPointSnapshot counter) {
      return counter.getValue();
    }
    if (point instanceof DistributionDataPointSnapshot histogram) {
      return histogram.getSum();
    }
    return point instanceof GaugeDataPointSnapshot gauge ? gauge.getValue() : 1;
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
