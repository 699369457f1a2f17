package io.actormesh.membership.kubernetes;

import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * An endpoint of a Kubernetes Service.
 *
 * @param port the port, or 0 if the Service defines none
 * @param zone the zone of the endpoint's node, or an empty string
 * @param serving whether the endpoint passes its readiness probe, even while it is terminating
 * @param labels the labels of the EndpointSlice, overridden by the labels of the pod
 * @hidden
 */
@ApiStatus.Internal
public record SliceEndpoint(
    String address,
    int port,
    String zone,
    boolean ready,
    boolean serving,
    boolean terminating,
    Map<String, String> labels) {

  public SliceEndpoint {
    labels = Map.copyOf(labels);
  }
}
