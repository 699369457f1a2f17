package io.actormesh.router.resilience;

import io.actormesh.router.EndpointId;

/**
 * The cluster-wide identifier of a suspect, which is either a failing endpoint or an unreachable
 * node.
 *
 * @param node the node's cluster address, {@code host:port}
 * @param incarnation the node's incarnation, so that a suspicion does not carry over to a restarted
 *     node
 * @param service the endpoint's service, or an empty string if the suspect is a node
 * @param instance the number of the instance on its node, or 0 if the suspect is a node
 */
public record SuspectId(String node, long incarnation, String service, int instance) {

  /** Returns the identifier for an endpoint of a service. */
  public static SuspectId endpoint(String service, EndpointId id) {
    return new SuspectId(id.node(), id.incarnation(), service, id.instance());
  }

  /** Returns the identifier for an entire node. */
  public static SuspectId node(String address, long incarnation) {
    return new SuspectId(address, incarnation, "", 0);
  }
}
