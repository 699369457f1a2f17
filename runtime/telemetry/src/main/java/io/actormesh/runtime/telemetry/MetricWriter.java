package io.actormesh.runtime.telemetry;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The receiver of the metrics that share some labels.
 *
 * <p>{@code MetricsPageTest} generates {@code docs/reference/metrics.md} from the sources, so names
 * and help texts must be string literals. Outside this module, it finds only the labels that are
 * added in the method that writes the metric.
 */
public final class MetricWriter {

  private final Consumer<MetricSample> sink;
  private final Map<String, String> labels;

  MetricWriter(Consumer<MetricSample> sink, Map<String, String> labels) {
    this.sink = sink;
    this.labels = labels;
  }

  /** Returns a writer whose metrics also have the given label. */
  public MetricWriter with(String label, Object value) {
    Map<String, String> extended = new TreeMap<>(labels);
    extended.put(label, value.toString());
    return new MetricWriter(sink, extended);
  }

  /** Writes a counter, whose exported name has the suffix {@code _total}. */
  public void counter(String name, String help, Number value) {
    write(MetricSample.Type.COUNTER, name, help, value);
  }

  /** Writes a counter for each value of a label. */
  public void counters(String name, String help, String label, Map<?, ? extends Number> values) {
    values.forEach((key, value) -> with(label, key).counter(name, help, value));
  }

  public void gauge(String name, String help, Number value) {
    write(MetricSample.Type.GAUGE, name, help, value);
  }

  /** Writes a gauge whose value is 1 or 0. */
  public void gauge(String name, String help, boolean value) {
    gauge(name, help, value ? 1 : 0);
  }

  /** Writes a gauge for each value of a label. */
  public void gauges(String name, String help, String label, Map<?, ? extends Number> values) {
    values.forEach((key, value) -> with(label, key).gauge(name, help, value));
  }

  /** Writes a histogram of durations. */
  public void histogram(String name, String help, LatencyDistribution buckets, double sumSeconds) {
    sink.accept(
        new MetricSample(MetricSample.Type.HISTOGRAM, name, help, labels, sumSeconds, buckets));
  }

  /** Writes a metric that has only labels. Its exported name has the suffix {@code _info}. */
  public void info(String name, String help) {
    write(MetricSample.Type.INFO, name, help, 1);
  }

  private void write(MetricSample.Type type, String name, String help, Number value) {
    sink.accept(
        new MetricSample(type, name, help, labels, value.doubleValue(), LatencyDistribution.EMPTY));
  }
}
