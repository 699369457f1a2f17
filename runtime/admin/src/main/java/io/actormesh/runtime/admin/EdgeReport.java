package io.actormesh.runtime.admin;

import io.actormesh.runtime.telemetry.EdgeSnapshot;
import io.actormesh.runtime.telemetry.LatencyDistribution;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The statistics of one call graph edge (caller, operation, endpoint), as exchanged between nodes.
 * Each attempt counts as a call.
 *
 * @param caller the calling service or node
 * @param service the called service
 * @param operation the called operation
 * @param endpoint the endpoint, as {@code node/instance}
 * @param calls the number of completed calls
 * @param failures the number of failed calls by failure code, including calls that the service
 *     rejected
 * @param inFlight the number of calls in flight
 * @param callsPerSecond the call rate over the last 10 s
 * @param failuresPerSecond the failure rate over the last 10 s
 * @param rejectedPerSecond the rate of application errors (included in the failure rate), or 0 if
 *     the node runs a version that does not report it
 * @param retriedPerSecond the rate of failed attempts that did not end their call, or 0 if the node
 *     runs a version that does not report it
 * @param requestBytes the total size of the encoded requests
 * @param replyBytes the total size of the encoded replies
 * @param recent the histogram of recent latencies, in the format of {@link
 *     LatencyDistribution#sparse}
 */
public record EdgeReport(
    String caller,
    String service,
    String operation,
    String endpoint,
    long calls,
    Map<String, Long> failures,
    long inFlight,
    double callsPerSecond,
    double failuresPerSecond,
    double rejectedPerSecond,
    double retriedPerSecond,
    long requestBytes,
    long replyBytes,
    List<Long> recent) {

  public EdgeReport {
    failures = Map.copyOf(failures);
    recent = List.copyOf(recent);
  }

  static EdgeReport of(EdgeSnapshot edge) {
    Map<String, Long> failures = new TreeMap<>();
    edge.failures().forEach((code, count) -> failures.put(code.code(), count));
    return new EdgeReport(
        edge.id().caller(),
        edge.id().service(),
        edge.id().operation(),
        edge.id().endpoint(),
        edge.calls(),
        failures,
        edge.inFlight(),
        edge.recent().callsPerSecond(),
        edge.recent().failuresPerSecond(),
        edge.recent().rejectedPerSecond(),
        edge.recent().retriedPerSecond(),
        edge.requestBytes(),
        edge.replyBytes(),
        edge.recent().latency().sparse());
  }
}
