package io.actormesh.runtime.ingress;

/**
 * Declares the HTTP routes of a service. Only the operations with a route are exposed. Pass an
 * instance when you expose the service:
 *
 * <pre>{@code
 * .expose(Orders.CONTRACT, http -> http
 *     .get("/orders/{id}", GetOrder.class)
 *     .post("/orders", PlaceOrder.class))
 * }</pre>
 *
 * @param <C> the service's protocol
 */
@FunctionalInterface
public interface IngressRoutes<C> {

  /** Declares the routes. This method is called once, when the service is exposed. */
  void declare(RouteBuilder<C> http);

  /**
   * Returns an instance that declares no routes, so that the service has the default routes, {@code
   * POST /{service}/{operation}}.
   */
  static <C> IngressRoutes<C> byConvention() {
    return http -> {};
  }
}
