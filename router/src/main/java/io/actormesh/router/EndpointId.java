package io.actormesh.router;

import org.jetbrains.annotations.ApiStatus;

/**
 * The identifier of a service instance. An instance on a restarted node has a new identifier.
 *
 * @param node the node's cluster address, {@code host:port}
 * @param incarnation the node's incarnation number, which changes when the node restarts
 * @param instance the number of the instance on its node
 * @hidden
 */
@ApiStatus.Internal
public record EndpointId(String node, long incarnation, int instance) {

  private static final String REMOTE_PREFIX = "cluster/";

  /** Returns a non-zero hash of this identifier that is the same on every node. */
  public long hash() {
    return KeyHash.mix(KeyHash.of(node) ^ KeyHash.mix(incarnation + instance)) | 1;
  }

  /** Returns the ID of an ingress address of another cluster. */
  public static EndpointId ofRemoteCluster(String cluster, String address) {
    return new EndpointId(REMOTE_PREFIX + cluster + "/" + address, 0, 0);
  }

  /** Returns whether the endpoint is an ingress of another cluster. */
  public boolean isRemoteCluster() {
    return node.startsWith(REMOTE_PREFIX);
  }
}
