package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.OutputStats;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Collection;
import java.util.List;

/** The metric families of exported spans and access log lines. */
final class OutputFamilies {

  private OutputFamilies() {}

  static List<MetricFamily> of(Collection<OutputStats> outputs) {
    Counter records =
        new Counter(
            "mesh_output_records", "Number of spans and access log lines, by export result.");
    for (OutputStats output : outputs) {
      Labels labels = Labels.of("output", output.name());
      records.add(labels.add("result", "written"), output.written());
      records.add(labels.add("result", "dropped"), output.drops());
      records.add(labels.add("result", "failed"), output.failures());
    }
    return List.of(records);
  }
}
