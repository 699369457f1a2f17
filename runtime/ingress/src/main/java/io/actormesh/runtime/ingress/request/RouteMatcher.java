package io.actormesh.runtime.ingress.request;

import org.jspecify.annotations.Nullable;

/** Matches requests to the routes of an {@link IngressExtension}. Must be thread-safe. */
@FunctionalInterface
public interface RouteMatcher {

  /**
   * Returns the route for a request, or null if this extension has none. Runs on the event loop for
   * every admitted request, before authentication, and must therefore be cheap.
   *
   * @param path the request's path without the query
   */
  @Nullable IngressRoute match(RequestExchange exchange, String path);

  /** Returns text to append to the 404 of a request that matches no route, or an empty string. */
  default String explainMismatch(RequestExchange exchange) {
    return "";
  }

  /** Called when the ingress starts to drain. */
  default void onDrain() {}

  /** Returns whether this extension serves the exposed contracts as gRPC services. */
  default boolean servesGrpcContracts() {
    return false;
  }

  /** Returns whether any route has {@linkplain IngressRoute#cors its own CORS settings}. */
  default boolean hasCors() {
    return false;
  }
}
