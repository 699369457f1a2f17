package io.actormesh.runtime.telemetry;

import java.util.List;

/**
 * A snapshot of the client-side limits and retries of this node's calls to a service.
 *
 * @param waiting the number of calls that are waiting for an endpoint
 * @param retries the number of retries that were charged to the retry budget, because the previous
 *     attempt had caused load on an endpoint
 * @param retriesRejected the number of retries that were skipped because the retry budget was
 *     exhausted
 * @param limits the limits that are applied before a call is sent
 */
public record CallerLimitsSnapshot(
    String service, long waiting, long retries, long retriesRejected, List<LimitSnapshot> limits) {

  public CallerLimitsSnapshot {
    limits = List.copyOf(limits);
  }

  void writeMetrics(MetricWriter node) {
    MetricWriter out = node.with("service", service);
    out.gauge(
        "mesh_calls_waiting",
        "Number of calls that wait because no endpoint is available or their target is moving.",
        waiting);
    out.counter(
        "mesh_retries",
        "Number of retries charged to the retry budget, excluding hedges and calls rerouted from a draining node.",
        retries);
    out.counter(
        "mesh_retries_refused",
        "Number of retries skipped because the retry budget was exhausted.",
        retriesRejected);
    limits.forEach(limit -> limit.writeCallerMetrics(out));
  }
}
