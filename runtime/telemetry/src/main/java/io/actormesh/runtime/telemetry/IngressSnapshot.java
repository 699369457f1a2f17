package io.actormesh.runtime.telemetry;

import java.util.Map;

/**
 * A snapshot of the counters of an ingress route.
 *
 * @param route the route template
 * @param inFlight the number of requests that have not received a response yet
 * @param statuses the number of completed requests, by HTTP status code
 * @param latency the latency histogram of completed requests
 * @param latencyNanos the total latency of completed requests
 * @param streams the stream counters of the route
 */
public record IngressSnapshot(
    String route,
    long inFlight,
    Map<Integer, Long> statuses,
    LatencyDistribution latency,
    long latencyNanos,
    IngressStreamSnapshot streams) {

  public IngressSnapshot {
    statuses = Map.copyOf(statuses);
  }
}
