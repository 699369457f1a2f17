package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.PersistenceStats;
import io.actormesh.runtime.telemetry.PersistenceStats.Totals;
import io.actormesh.runtime.telemetry.StateSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of persistent actors, their database and reminders. */
final class StateFamilies {

  private StateFamilies() {}

  static List<MetricFamily> of(StateSnapshot state) {
    Counter writes =
        new Counter("mesh_state_writes", "Number of writes by persistent actors, by result.");
    Counter writeTime =
        new Counter("mesh_state_write_seconds", "Time spent in successful writes, in seconds.");
    Counter recoveries =
        new Counter(
            "mesh_state_recoveries", "Number of recoveries of persistent actors, by result.");
    Counter recoveryTime =
        new Counter(
            "mesh_state_recovery_seconds", "Time spent in successful recoveries, in seconds.");
    for (PersistenceStats.Snapshot service : state.services()) {
      add(writes, writeTime, service.service(), service.writes());
      add(recoveries, recoveryTime, service.service(), service.recoveries());
    }
    Gauge up =
        new Gauge(
            "mesh_state_database_up",
            "Whether the last health check of the database succeeded (1) or not (0).");
    Gauge connections =
        new Gauge(
            "mesh_state_connections",
            "Number of connections in the database pool of persistent actors, by state.");
    state
        .database()
        .ifPresent(
            database -> {
              up.add(Labels.EMPTY, database.up() ? 1L : 0L);
              database
                  .connections()
                  .forEach(
                      (name, count) -> connections.add(Labels.of("state", name), (long) count));
            });
    Gauge overdue =
        new Gauge(
            "mesh_reminders_overdue", "Number of reminders that are more than one minute overdue.");
    state
        .overdueReminders()
        .forEach((service, count) -> overdue.add(Labels.of("service", service), count));
    return List.of(writes, writeTime, recoveries, recoveryTime, up, connections, overdue);
  }

  private static void add(Counter count, Counter time, String service, Totals totals) {
    count.add(Labels.of("service", service, "result", "success"), totals.succeeded());
    count.add(Labels.of("service", service, "result", "failure"), totals.failed());
    time.add(Labels.of("service", service), totals.nanos() / 1e9);
  }
}
