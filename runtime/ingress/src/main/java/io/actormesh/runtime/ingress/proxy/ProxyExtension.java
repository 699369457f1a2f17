package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.external.call.ExternalCalls;
import io.actormesh.runtime.ingress.AttachedRoute;
import io.actormesh.runtime.ingress.IngressContext;
import io.actormesh.runtime.ingress.IngressExtension;
import io.actormesh.runtime.ingress.RouteMatcher;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** The ingress routes that {@code actormesh.ingress.proxy} declares. */
public final class ProxyExtension implements IngressExtension {

  private final List<ProxyRouteSettings> routes;
  private final Function<String, ExternalCalls> services;

  /**
   * Creates the extension.
   *
   * @param services returns the sender for an external service; called when the ingress starts
   */
  public ProxyExtension(List<ProxyRouteSettings> routes, Function<String, ExternalCalls> services) {
    this.routes = routes;
    this.services = services;
  }

  @Override
  public RouteMatcher start(IngressContext context) {
    ProxyRoute[] longestFirst =
        routes.stream()
            .sorted(Comparator.comparingInt(route -> -route.prefix().length()))
            .map(route -> new ProxyRoute(route, services.apply(route.service()), context))
            .toArray(ProxyRoute[]::new);
    return (exchange, path) -> {
      for (ProxyRoute route : longestFirst) {
        AttachedRoute match = route.match(exchange, path);
        if (match != null) {
          return match;
        }
      }
      return null;
    };
  }
}
