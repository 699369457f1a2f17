package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.ingress.ExposedRoutes;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressRoute;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.ErrorCase;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteMatch;
import io.actormesh.runtime.ingress.route.RouteMethod;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** The HTTP routes of the exposed contracts. Immutable. */
public final class ContractRoutes {

  private final ExposedRoutes routes;
  private final ContractCalls calls;
  private final ReplyResponses replies;

  public ContractRoutes(IngressContext context, ExposedRoutes routes) {
    IngressSettings settings = context.settings();
    var messages = new RequestMessages(settings, context.wiring().gateway().validator());
    this.routes = routes;
    this.calls = new ContractCalls(context, routes, messages);
    this.replies = new ReplyResponses(messages, settings.security().limits().response());
  }

  /**
   * Returns the route of a request.
   *
   * @throws InvalidRequestException if no route matches the path and the method
   */
  public IngressRoute find(RequestExchange exchange, String path) {
    HttpRequest request = exchange.request;
    return new Match(
        exchange.head.webSocket() && request.method() == HttpMethods.GET
            ? routes.findForWebSocket(path)
            : routes.find(request.method(), path));
  }

  private final class Match implements IngressRoute {
    private final RouteMatch match;
    private final Route<?> route;

    Match(RouteMatch match) {
      this.match = match;
      this.route = match.route();
    }

    @Override
    public CompletionStage<HttpResponse> serve(IngressContext context, RequestExchange exchange) {
      return calls.serve(exchange, match, route);
    }

    @Override
    public HttpResponse toResponse(RequestExchange exchange, Object reply) {
      return replies.response(exchange, route, reply);
    }

    @Override
    public RouteAccess access(AccessRules rules, HttpRequest request) {

      String method = request.method() == HttpMethods.HEAD ? "HEAD" : route.method().name();
      return rules.of(route.guarded(), method, match.values());
    }

    @Override
    public String label() {
      return route.label();
    }

    @Override
    public String template() {
      return route.template().text();
    }

    @Override
    public String service() {
      return route.contract().name();
    }

    @Override
    public String operation() {
      return route.operation().name();
    }

    @Override
    public @Nullable String entityKey() {
      return route.entityKey(match.values());
    }

    @Override
    public int errorStatus() {
      return route.response().errorStatus();
    }

    @Override
    public Map<Class<?>, ErrorCase> errors() {
      return route.response().errors();
    }

    @Override
    public Optional<String> bodyField() {
      return route.request().body().map(route.queryNames()::jsonName);
    }

    @Override
    public boolean namesOperation() {
      return true;
    }

    @Override
    public boolean readsJson() {
      return route.method().takesBody() && route.request().content().isEmpty();
    }

    @Override
    public boolean isBrowserStream() {
      return route.isStreaming();
    }

    @Override
    public boolean isIdempotent(HttpRequest request) {
      return route.operation().idempotent() || route.method() == RouteMethod.GET;
    }
  }
}
