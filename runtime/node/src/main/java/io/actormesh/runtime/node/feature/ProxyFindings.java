package io.actormesh.runtime.node.feature;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.ProxyRouteSettings;

/** Reports proxy routes that can have no effect, or that hide other routes. */
final class ProxyFindings {

  private ProxyFindings() {}

  /**
   * Checks the proxy routes of an ingress.
   *
   * @param applicationRoutes whether the node also serves Pekko HTTP routes
   */
  static void check(NodeSettings.Ingress ingress, boolean applicationRoutes, Findings findings) {
    for (ProxyRouteSettings route : ingress.proxy()) {
      if (ingress.port().isEmpty()) {
        findings.add(
            Finding.warning(
                route.key(),
                "",
                "the proxy route has no effect, because the ingress is disabled on this node",
                "Set actormesh.ingress.port or MESH_HTTP_PORT"));
      } else if (route.grpc() && !ingress.http2()) {
        findings.add(
            Finding.error(
                route.key(), "", "gRPC requires HTTP/2", "Set actormesh.ingress.http2 = on"));
      } else if (route.host().isEmpty()
          && route.match().path().isEmpty()
          && route.match().isUnconditional()
          && applicationRoutes) {
        findings.add(
            Finding.error(
                route.key(),
                "",
                "the prefix / would hide all of the application's Pekko HTTP routes",
                "Use a longer prefix, or set a host"));
      }
    }
  }
}
