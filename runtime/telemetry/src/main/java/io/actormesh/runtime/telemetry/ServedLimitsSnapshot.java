package io.actormesh.runtime.telemetry;

import java.util.List;

/**
 * A snapshot of the server-side limits of a service that this node hosts.
 *
 * @param service the service name
 * @param limits the current value and usage of each policy limit that is enforced on the serving
 *     node
 */
public record ServedLimitsSnapshot(String service, List<LimitSnapshot> limits) {

  public ServedLimitsSnapshot {
    limits = List.copyOf(limits);
  }

  void writeMetrics(MetricWriter node) {
    limits.forEach(limit -> limit.writeServerMetrics(node.with("service", service)));
  }
}
