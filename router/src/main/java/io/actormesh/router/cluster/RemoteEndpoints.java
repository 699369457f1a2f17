package io.actormesh.router.cluster;

import io.actormesh.router.Endpoint;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The source of the endpoints through which services in other clusters are called. These endpoints
 * are not part of a route's endpoint set, and take no part in outlier ejection.
 *
 * @hidden
 */
@ApiStatus.Internal
@FunctionalInterface
public interface RemoteEndpoints {

  /** The source of a node without remote clusters. */
  RemoteEndpoints NONE = (cluster, service) -> List.of();

  /** Returns one endpoint for each ingress address of the cluster. Must not block. */
  List<Endpoint> of(String cluster, String service);
}
