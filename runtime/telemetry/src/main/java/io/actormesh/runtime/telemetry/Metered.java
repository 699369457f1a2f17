package io.actormesh.runtime.telemetry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A component that declares its metrics, each with its name, help text, labels and value. */
@FunctionalInterface
public interface Metered {

  /** Writes the current values. This method may run on any thread, and must not block. */
  void writeMetrics(MetricWriter out);

  /** Returns the current values. */
  default List<MetricSample> samples() {
    List<MetricSample> samples = new ArrayList<>();
    writeMetrics(new MetricWriter(samples::add, Map.of()));
    return samples;
  }
}
