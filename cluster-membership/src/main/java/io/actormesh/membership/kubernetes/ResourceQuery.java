package io.actormesh.membership.kubernetes;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * A request for resources of one type in one namespace.
 *
 * @param target the path and query of the request
 */
record ResourceQuery(String resource, String namespace, String target) {

  static ResourceQuery pods(String namespace) {
    return of("/api/v1", namespace, "pods");
  }

  static ResourceQuery endpointSlices(String namespace) {
    return of("/apis/discovery.k8s.io/v1", namespace, "endpointslices");
  }

  static ResourceQuery leases(String namespace) {
    return of("/apis/coordination.k8s.io/v1", namespace, "leases");
  }

  /** Returns the request for one resource. Call this method before {@link #with}. */
  ResourceQuery named(String name) {
    return new ResourceQuery(resource, namespace, target + "/" + name);
  }

  private static ResourceQuery of(String group, String namespace, String resource) {
    return new ResourceQuery(
        resource, namespace, group + "/namespaces/" + namespace + "/" + resource);
  }

  ResourceQuery with(String parameter, String value) {
    return new ResourceQuery(
        resource,
        namespace,
        target
            + (target.contains("?") ? "&" : "?")
            + parameter
            + "="
            + URLEncoder.encode(value, StandardCharsets.UTF_8));
  }
}
