package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.config.NodeSettings;

/**
 * The settings of the API documentation that the ingress serves.
 *
 * @param enabled whether {@code /openapi.json} is served
 * @param docs whether {@code /docs} is served; requires {@code enabled}
 * @param title the name of the API
 * @param version the version of the application
 * @param server the base location of the API, as an absolute path or URL
 */
public record ApiSettings(
    boolean enabled, boolean docs, String title, String version, String server) {

  static ApiSettings of(NodeSettings node) {
    NodeSettings.IngressApi api = node.ingress().api();
    boolean docs = api.docs().orElse(!node.secured());
    return new ApiSettings(
        api.enabled(),
        api.enabled() && docs,
        api.title().orElse(node.cluster().name()),
        node.node().version(),
        api.server());
  }
}
