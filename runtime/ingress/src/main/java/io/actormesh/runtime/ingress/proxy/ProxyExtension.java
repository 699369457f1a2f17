package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.external.call.ExternalCalls;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.IngressRoute;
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
    List<ProxyRule> rules =
        routes.stream().map(route -> new ProxyRule(route, services, context)).toList();
    for (ProxyRouteSettings route : routes) {
      if (route.grpc() && !route.isGrpcPattern() && route.host().isEmpty()) {
        List<ExternalCalls> backends = route.services().stream().map(services).toList();
        context.addProxiedGrpcService(
            route.match().path().substring(1),
            () -> backends.stream().anyMatch(ExternalCalls::isAvailable));
      }
    }
    return new Matcher(
        new RouteIndex<>(
            rules,
            rule -> rule.settings.host(),
            rule -> rule.settings.match(),
            ProxyRule::answersPreflight),
        new MatchConditions(routes.stream().map(ProxyRouteSettings::match).toList()),
        rules.stream().anyMatch(rule -> rule.cors != null));
  }

  private record Matcher(RouteIndex<ProxyRule> index, MatchConditions conditions, boolean hasCors)
      implements RouteMatcher {
    @Override
    public @Nullable IngressRoute match(RequestExchange exchange, String path) {
      String host = index.dependsOnHost() ? exchange.request.getUri().getHost().address() : "";
      ProxyRule rule =
          index.find(
              host,
              ProxyPaths.matched(exchange, path),
              exchange.isGrpc(),
              () ->
                  conditions.metBy(
                      exchange.request,
                      MatchConditions.operation(exchange, path),
                      exchange.client().contentType(),
                      exchange.client().target()));
      return rule == null ? null : rule.select(exchange, path);
    }

    @Override
    public String explainMismatch(RequestExchange exchange) {
      return !index.dependsOnHost()
          ? ""
          : " Routes also depend on the host, which is \""
              + exchange.request.getUri().getHost().address()
              + "\". Check the Host header and actormesh.ingress.proxy.";
    }
  }
}
