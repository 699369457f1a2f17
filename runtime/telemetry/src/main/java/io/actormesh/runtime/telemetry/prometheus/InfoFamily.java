package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.InstanceAttributes;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The info metric of hosted instances. Its value is always 1, and its labels are meant to be joined
 * with other metrics.
 */
final class InfoFamily implements MetricFamily {

  private final InfoSnapshot.Builder builder =
      InfoSnapshot.builder()
          .name("mesh_endpoint")
          .help("Version, zone and labels of each hosted instance. The value is always 1.");

  void add(InstanceAttributes attributes) {
    Map<String, String> labels = new TreeMap<>();
    // The prefix prevents user-defined labels from colliding with the built-in labels or with names
    // that Prometheus reserves.
    attributes
        .labels()
        .forEach(
            (name, value) ->
                labels.put(
                    "label_" + name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_"), value));
    labels.put("service", attributes.service());
    labels.put("endpoint", attributes.endpoint());
    labels.put("zone", attributes.zone());
    labels.put("version", attributes.version());
    builder.dataPoint(
        InfoSnapshot.InfoDataPointSnapshot.builder()
            .labels(
                Labels.of(
                    labels.keySet().toArray(String[]::new), labels.values().toArray(String[]::new)))
            .build());
  }

  @Override
  public MetricSnapshot snapshot() {
    return builder.build();
  }
}
