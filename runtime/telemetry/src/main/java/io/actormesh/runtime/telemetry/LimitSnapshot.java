package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Priority;
import java.util.EnumMap;
import java.util.Map;

/**
 * A snapshot of the value and usage of a limit.
 *
 * @param limit the name of the limit, as used in the configuration, rejection messages and metrics
 * @param value the current value in the unit of the limit, or 0 if the limit is inactive
 * @param inFlight the number of in-flight calls that count toward the limit, or 0 if the limit does
 *     not track them
 * @param refused the number of rejected calls, by priority; priorities without rejections are
 *     omitted
 * @param spared the number of calls that the limit would have rejected but that were admitted in
 *     shadow mode, by priority
 */
public record LimitSnapshot(
    String limit,
    long value,
    long inFlight,
    Map<Priority, Long> refused,
    Map<Priority, Long> spared) {

  public LimitSnapshot {
    refused = copy(refused);
    spared = copy(spared);
  }

  private static Map<Priority, Long> copy(Map<Priority, Long> counts) {
    Map<Priority, Long> copy = new EnumMap<>(Priority.class);
    copy.putAll(counts);
    return copy;
  }

  /** Writes the metrics of a client-side limit. */
  public void writeCallerMetrics(MetricWriter service) {
    MetricWriter out = service.with("limit", limit);
    out.gauge(
        "mesh_caller_limit",
        "Current value of a client-side limit, or 0 if it is not in effect.",
        value);
    out.gauge(
        "mesh_caller_in_flight",
        "Number of calls in flight, as tracked by a client-side limit.",
        inFlight);
    out.counters(
        "mesh_caller_refused",
        "Number of calls rejected by a client-side limit before they were sent.",
        "priority",
        refused);
    out.counters(
        "mesh_caller_spared",
        "Number of calls that exceeded a client-side limit in shadow mode.",
        "priority",
        spared);
  }

  void writeServerMetrics(MetricWriter service) {
    MetricWriter out = service.with("limit", limit);
    out.gauge(
        "mesh_served_limit",
        "Current value of a server-side limit, in calls per second or calls in flight.",
        value);
    out.gauge(
        "mesh_served_in_flight",
        "Number of calls in flight, as tracked by a server-side limit.",
        inFlight);
    out.counters(
        "mesh_served_refused",
        "Number of calls rejected by a server-side limit.",
        "priority",
        refused);
    out.counters(
        "mesh_served_spared",
        "Number of calls that exceeded a server-side limit in shadow mode.",
        "priority",
        spared);
  }
}
