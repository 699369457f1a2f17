package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.HealthCheckSnapshot;
import io.actormesh.runtime.telemetry.StuckHandlerCount;
import io.actormesh.runtime.telemetry.VitalsSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of health checks, JVM pauses and thread pool starvation. */
final class HealthFamilies {

  private HealthFamilies() {}

  static MetricFamily checks(List<HealthCheckSnapshot> checks) {
    Gauge passing =
        new Gauge(
            "mesh_health_check_passing",
            "Whether a health check of a service is passing (1) or not (0).");
    checks.forEach(
        check ->
            passing.add(
                Labels.of("service", check.service(), "check", check.check()),
                check.passing() ? 1L : 0L));
    return passing;
  }

  /** Omits keys and stacks, because metrics are served without authentication. */
  static MetricFamily stuck(List<StuckHandlerCount> counts) {
    Gauge stuck =
        new Gauge(
            "mesh_handlers_stuck",
            "Handlers that have run for longer than their timeout, and for at least 5 s.");
    counts.forEach(
        count ->
            stuck.add(
                Labels.of("service", count.service(), "operation", count.operation()),
                (long) count.handlers()));
    return stuck;
  }

  static List<MetricFamily> of(VitalsSnapshot vitals) {
    Counter paused =
        new Counter(
            "mesh_node_stood_still_seconds", "Time for which the JVM has been paused, in seconds.");
    paused.add(Labels.EMPTY, vitals.pausedNanos() / 1e9);
    Gauge waiting =
        new Gauge(
            "mesh_node_threads_busy_seconds",
            "Time for which a thread pool has been too busy to start a new task, in seconds.");
    vitals
        .waitedNanos()
        .forEach((threads, nanos) -> waiting.add(Labels.of("threads", threads), nanos / 1e9));
    return List.of(paused, waiting);
  }
}
