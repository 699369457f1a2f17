package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.telemetry.CallerLimitsSnapshot;
import io.actormesh.runtime.telemetry.ExternalLimitsSnapshot;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.runtime.telemetry.MirrorSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of client-side limits, retries and mirrored calls. */
final class CallerFamilies {

  private final Gauge limit =
      new Gauge("mesh_caller_limit", "Current value of a client-side limit.");
  private final Gauge inFlight =
      new Gauge(
          "mesh_caller_in_flight", "Number of calls in flight, as tracked by a client-side limit.");
  private final Counter rejected =
      new Counter(
          "mesh_caller_refused",
          "Number of calls rejected by a client-side limit before they were sent.");
  private final Counter shadowRejected =
      new Counter(
          "mesh_caller_spared",
          "Number of calls that a client-side limit would have rejected but shadow mode allowed.");

  private CallerFamilies() {}

  static List<MetricFamily> of(
      List<CallerLimitsSnapshot> callers, List<ExternalLimitsSnapshot> externals) {
    Gauge waiting = new Gauge("mesh_calls_waiting", "Number of calls waiting for an endpoint.");
    Counter retries = new Counter("mesh_retries", "Number of retries charged to the retry budget.");
    Counter retriesRejected =
        new Counter(
            "mesh_retries_refused",
            "Number of retries skipped because the retry budget was exhausted.");
    CallerFamilies limits = new CallerFamilies();
    for (CallerLimitsSnapshot caller : callers) {
      Labels labels = Labels.of("service", caller.service());
      waiting.add(labels, caller.waiting());
      retries.add(labels, caller.retries());
      retriesRejected.add(labels, caller.retriesRejected());
      caller.limits().forEach(snapshot -> limits.add(labels, snapshot));
    }
    for (ExternalLimitsSnapshot external : externals) {
      Labels labels = Labels.of("service", external.service());
      external.limits().forEach(snapshot -> limits.add(labels, snapshot));
    }
    return List.of(
        waiting,
        retries,
        retriesRejected,
        limits.limit,
        limits.inFlight,
        limits.rejected,
        limits.shadowRejected);
  }

  private void add(Labels service, LimitSnapshot snapshot) {
    Labels labels = service.add("limit", snapshot.limit());
    limit.add(labels, snapshot.value());
    inFlight.add(labels, snapshot.inFlight());
    snapshot
        .refused()
        .forEach((priority, count) -> rejected.add(withPriority(labels, priority), count));
    snapshot
        .spared()
        .forEach((priority, count) -> shadowRejected.add(withPriority(labels, priority), count));
  }

  private static Labels withPriority(Labels limit, Priority priority) {
    return limit.add("priority", priority.name());
  }

  static MetricFamily mirrored(List<MirrorSnapshot> services) {
    Counter mirrored =
        new Counter(
            "mesh_mirrored",
            "Number of mirrored calls, by the result of the comparison with the original call.");
    for (MirrorSnapshot service : services) {
      Labels labels = Labels.of("service", service.service());
      mirrored.add(labels.add("result", "same"), service.same());
      mirrored.add(labels.add("result", "different"), service.different());
      mirrored.add(labels.add("result", "failed"), service.failed());
      mirrored.add(labels.add("result", "shed"), service.shed());
    }
    return mirrored;
  }
}
