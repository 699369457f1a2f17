package io.actormesh.runtime.telemetry;

import java.util.List;

/**
 * A snapshot of the counters of a link.
 *
 * @param peer the name of the peer node
 * @param state the name of the current link state, or an empty string if no state has been reported
 *     yet
 * @param states the names of all possible link states
 * @param connects the number of established connections
 * @param disconnects the number of connections that failed, were lost or were closed
 */
public record LinkSnapshot(
    String peer, String state, List<String> states, long connects, long disconnects) {

  public LinkSnapshot {
    states = List.copyOf(states);
  }

  void writeMetrics(MetricWriter node) {
    MetricWriter out = node.with("peer", peer);
    for (String each : states) {
      out.with("state", each)
          .gauge(
              "mesh_link_state",
              "The value is 1 for the current state of the link to a peer: `CONNECTING`, `UP`, `SILENT`, `DRAINING`, `DOWN` or `CLOSED`.",
              each.equals(state));
    }
    out.counter("mesh_link_connects", "Number of connections established to a peer.", connects);
    out.counter(
        "mesh_link_disconnects",
        "Number of connections to a peer that failed, were lost or were closed.",
        disconnects);
  }
}
