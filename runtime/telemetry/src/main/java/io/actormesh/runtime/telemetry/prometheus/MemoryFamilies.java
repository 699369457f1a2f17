package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.memory.MemoryUsage;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of the node's memory budgets. */
final class MemoryFamilies {

  private MemoryFamilies() {}

  static List<MetricFamily> of(List<MemoryUsage> budgets) {
    Gauge limit = new Gauge("mesh_memory_budget_bytes", "Size of the memory budget, in bytes.");
    Gauge used =
        new Gauge("mesh_memory_budget_used_bytes", "Current usage of the memory budget, in bytes.");
    Gauge peak =
        new Gauge(
            "mesh_memory_budget_peak_bytes",
            "Peak usage of the memory budget since startup, in bytes.");
    Counter exceeded =
        new Counter(
            "mesh_memory_budget_exceeded",
            "Number of rejections and evictions caused by an exhausted memory budget.");
    for (MemoryUsage budget : budgets) {
      Labels labels = Labels.of("budget", budget.budget());
      limit.add(labels, budget.limit());
      used.add(labels, budget.used());
      peak.add(labels, budget.peak());
      exceeded.add(labels, budget.exceeded());
    }
    return List.of(limit, used, peak, exceeded);
  }
}
