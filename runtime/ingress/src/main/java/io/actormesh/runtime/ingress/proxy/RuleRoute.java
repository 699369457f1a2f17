package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.GuardedRequest;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.config.HeaderFilter;
import io.actormesh.runtime.config.RouteBackend;
import io.actormesh.runtime.config.UrlPaths;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.Cors;
import io.actormesh.runtime.ingress.request.RequestExchange;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.jspecify.annotations.Nullable;

/** The route of one request to one backend of a {@link ProxyRule}. */
abstract class RuleRoute implements AttachedRoute {

  final ProxyRule rule;
  final RouteBackend backend;

  /** The path and query. The access rules check the same text that is forwarded. */
  final String target;

  RuleRoute(ProxyRule rule, RouteBackend backend, RequestExchange exchange) {
    this.rule = rule;
    this.backend = backend;
    this.target = ProxyPaths.target(exchange);
  }

  /** Returns the target after the backend's rewrite or redirect. */
  final String changedTarget() {
    return ProxyPaths.change(target, rule.settings.match().path(), backend.url());
  }

  @Override
  public final String label() {
    return rule.settings.label();
  }

  @Override
  public final boolean verifiesAuthorization() {
    return rule.settings.verifyAuthorization();
  }

  @Override
  public final boolean isFallback() {
    return rule.settings.host().isEmpty()
        && (!rule.settings.grpc() || rule.settings.isGrpcPattern());
  }

  @Override
  public final boolean acceptsIrregularTarget() {
    return !rule.settings.grpc();
  }

  @Override
  public final RouteAccess access(AccessRules rules, HttpRequest request) {
    return rules.of(
        GuardedRequest.proxied(
            request,
            target,
            UrlPaths.decode(rule.settings.match().path(), "/"),
            service(),
            operation()));
  }

  @Override
  public final @Nullable Cors cors() {
    return rule.cors;
  }

  @Override
  public final void filterResponse(List<HttpHeader> headers) {
    for (HeaderFilter filter : backend.responseHeaders()) {
      HeaderFilters.apply(filter, headers);
    }
  }

  @Override
  public final Map<String, String> describe(RequestExchange exchange) {
    String action =
        rule.settings.backends().stream()
            .map(
                each ->
                    describe(each, exchange)
                        + (rule.settings.backends().size() > 1
                            ? " (weight " + each.weight() + ")"
                            : ""))
            .collect(Collectors.joining("; "));
    return Map.of("setting", rule.settings.key(), "action", action);
  }

  private String describe(RouteBackend each, RequestExchange exchange) {
    String changed = ProxyPaths.change(target, rule.settings.match().path(), each.url());
    if (each.redirect()) {
      String scheme = exchange.request.getUri().getScheme();
      return "redirect with "
          + each.status()
          + " to "
          + Redirects.origin(exchange.request.getUri(), scheme, each.url())
          + changed;
    }
    return each.service().isEmpty()
        ? "respond with " + each.status()
        : "forward to " + each.service() + " as " + each.url().host().orElse("") + changed;
  }
}
