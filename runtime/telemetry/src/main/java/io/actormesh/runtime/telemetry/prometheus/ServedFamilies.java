package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.AccessStats;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.runtime.telemetry.ServedLimitsSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.actormesh.throttle.share.LimitHolder;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of server-side limits and access control. */
final class ServedFamilies {

  private ServedFamilies() {}

  static List<MetricFamily> of(List<ServedLimitsSnapshot> services) {
    Gauge limit = new Gauge("mesh_served_limit", "Current value of a server-side limit.");
    Gauge inFlight =
        new Gauge(
            "mesh_served_in_flight",
            "Number of calls in flight, as tracked by a server-side limit.");
    Counter rejected =
        new Counter("mesh_served_refused", "Number of calls rejected by a server-side limit.");
    Counter shadowRejected =
        new Counter(
            "mesh_served_spared",
            "Number of calls that a server-side limit would have rejected but shadow mode"
                + " admitted.");
    for (ServedLimitsSnapshot service : services) {
      for (LimitSnapshot snapshot : service.limits()) {
        Labels labels = Labels.of("service", service.service(), "limit", snapshot.limit());
        limit.add(labels, snapshot.value());
        inFlight.add(labels, snapshot.inFlight());
        snapshot
            .refused()
            .forEach(
                (priority, count) -> rejected.add(labels.add("priority", priority.name()), count));
        snapshot
            .spared()
            .forEach(
                (priority, count) ->
                    shadowRejected.add(labels.add("priority", priority.name()), count));
      }
    }
    return List.of(limit, inFlight, rejected, shadowRejected);
  }

  static MetricFamily denied(AccessStats access) {
    Counter family =
        new Counter(
            "mesh_access_denied", "Number of calls denied by the access rules of a policy.");
    access
        .sums()
        .forEach(
            (denied, count) ->
                family.add(
                    Labels.of(
                        "service", denied.service(),
                        "operation", denied.operation(),
                        "caller", denied.caller(),
                        "dry_run", Boolean.toString(denied.dryRun())),
                    count));
    return family;
  }

  static MetricFamily holders(List<LimitHolder> holders) {
    Gauge held =
        new Gauge(
            "mesh_limit_held",
            "Amount that the largest holder held of a limit that rejected work in the last"
                + " minute.");
    for (LimitHolder holder : holders) {
      held.add(
          Labels.of(
              "limit",
              holder.limit(),
              "service",
              holder.service(),
              "operation",
              holder.operation(),
              "key",
              holder.key()),
          holder.held());
    }
    return held;
  }
}
