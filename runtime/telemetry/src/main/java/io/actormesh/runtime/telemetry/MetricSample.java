package io.actormesh.runtime.telemetry;

import java.util.Map;

/**
 * The value of one series at the time of a scrape.
 *
 * @param name the name without the suffix {@code _total} or {@code _info}
 * @param value the value, or the sum of a histogram in seconds
 * @param buckets the durations of a histogram, and otherwise empty
 */
public record MetricSample(
    Type type,
    String name,
    String help,
    Map<String, String> labels,
    double value,
    LatencyDistribution buckets) {

  /** The Prometheus type of a metric. */
  public enum Type {
    COUNTER,
    GAUGE,
    HISTOGRAM,
    INFO
  }
}
