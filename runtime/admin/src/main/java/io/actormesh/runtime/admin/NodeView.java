package io.actormesh.runtime.admin;

import java.util.List;
import java.util.Map;

/**
 * A node as returned by the admin API.
 *
 * @param name the name of the node
 * @param address the cluster address, as {@code host:port}
 * @param incarnation the hexadecimal ID that distinguishes restarts of the node
 * @param zone the zone, or an empty string if it is not set
 * @param version the application version
 * @param labels the labels of the node
 * @param state the state that the node reports: {@code STARTING}, {@code READY} or {@code
 *     DRAINING}; {@code UNKNOWN} if the node has not reported a state or is dead
 * @param member the cluster member status, such as {@code up} or {@code leaving}; {@code guest} if
 *     the node exchanges calls with this node but is not in its member list
 * @param why the reason why the node receives no calls, or an empty string if it is available
 * @param since the time at which the node entered its current state, in ISO 8601 format
 * @param reachable whether the cluster considers the node reachable
 * @param unreachableFor the names of the members whose failure detectors mark the node as
 *     unreachable
 * @param lostBy the names of the callers that agree that they have lost contact with the node; if
 *     there are any, no node sends calls to it
 * @param self whether this is the node that handles the request
 */
public record NodeView(
    String name,
    String address,
    String incarnation,
    String zone,
    String version,
    Map<String, String> labels,
    String state,
    String member,
    String why,
    String since,
    boolean reachable,
    List<String> unreachableFor,
    List<String> lostBy,
    boolean self) {

  public NodeView {
    labels = Map.copyOf(labels);
    unreachableFor = List.copyOf(unreachableFor);
    lostBy = List.copyOf(lostBy);
  }
}
