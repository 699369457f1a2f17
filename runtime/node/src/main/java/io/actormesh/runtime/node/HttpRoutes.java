package io.actormesh.runtime.node;

import org.apache.pekko.http.javadsl.server.Route;

/**
 * A factory for Pekko HTTP routes that a node serves on its ingress port.
 *
 * <p>Directives run on the threads of {@code actormesh.dispatchers.routes}, so blocking delays only
 * these routes. Streams run on Pekko's default dispatcher and must not block.
 *
 * <p>Bodies are streamed with backpressure, and are not decompressed. {@code withSizeLimit}
 * overrides {@code ingress.max-body}. Stream a larger body instead of collecting it with {@code
 * entity} or {@code toStrictEntity}, because only {@code max-body} bytes count against the memory
 * budget. Start reading before you respond, because the ingress discards an unread body.
 *
 * <p>By default, a rejection or an {@code IllegalRequestException} gets Pekko's response, and a
 * {@code MeshFailure} gets its problem document. Any other exception is logged with the request ID
 * as {@code MESH-SERVICE-FAILED}, and gets 500 or 520.
 *
 * <p>Tokens in cookies or query parameters are not accepted. JWT authentication rejects any other
 * {@code Authorization} header, which excludes {@code authenticateBasic}.
 *
 * <p>The routes share the label {@code (application)} in metrics and the access log. They have no
 * OpenAPI entry, and support neither sessions nor {@code X-Mesh-Explain}.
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
