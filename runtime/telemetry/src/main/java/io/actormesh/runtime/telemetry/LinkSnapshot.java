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
}
