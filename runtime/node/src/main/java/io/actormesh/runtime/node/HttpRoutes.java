package io.actormesh.runtime.node;

import org.apache.pekko.http.javadsl.server.Route;

/**
 * A factory for Pekko HTTP routes that a node serves on its ingress port.
 *
 * @see MeshNodeBuilder#routes
 */
@FunctionalInterface
public interface HttpRoutes {

  /**
   * Creates the route. The node calls this method once, before it opens the ingress port, and not
   * at all if the ingress is disabled. The route should not be sealed, because a sealed route hides
   * later routes and converts every {@code MeshFailure} to status 500.
   */
  Route create(RouteContext context);
}
