package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.external.call.ExternalCalls;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RouteMatcher;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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
    List<ProxyRoute> ordered =
        routes.stream()
            .sorted(ProxyMatching.PRECEDENCE)
            .map(route -> new ProxyRoute(route, services.apply(route.service()), context))
            .toList();
    for (ProxyRoute route : ordered) {
      ProxyRouteSettings settings = route.settings;
      if (settings.grpc() && !settings.isGrpcPattern() && settings.host().isEmpty()) {
        context.addProxiedGrpcService(settings.prefix().substring(1), route.calls::isAvailable);
      }
    }
    return new Matcher(ordered);
  }

  private record Matcher(List<ProxyRoute> ordered) implements RouteMatcher {

    @Override
    public @Nullable AttachedRoute match(RequestExchange exchange, String path) {
      for (ProxyRoute route : ordered) {
        AttachedRoute match = route.match(exchange, path);
        if (match != null) {
          return match;
        }
      }
      return null;
    }

    @Override
    public String explainMismatch(RequestExchange exchange) {
      return ordered.stream().allMatch(route -> route.settings.host().isEmpty())
          ? ""
          : " Routes also depend on the host, which is \""
              + exchange.request.getUri().getHost().address()
              + "\". Check the Host header and actormesh.ingress.proxy.";
    }
  }
}
