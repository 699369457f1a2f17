package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.auth.GuardedRequest;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.application.ForwardedRequests;
import io.actormesh.runtime.ingress.connection.ForwardingHeaders;
import io.actormesh.runtime.ingress.connection.RequestSource;
import io.actormesh.runtime.ingress.contract.ApiDocumentRoutes;
import io.actormesh.runtime.ingress.http.RejectedRequest;
import io.actormesh.runtime.ingress.observe.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.Cors;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressRoute;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.request.RequestCompletion;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RequestHead;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * Routes, admits and authorizes every request, and passes it to its route. Each request is
 * completed exactly once by {@link RequestCompletion}, even if a step fails. Thread-safe.
 */
final class IngressHandler {

  private final IngressContext context;
  private final IngressWiring wiring;
  private final RouteTable routes;
  private final @Nullable RequestAuthorizer authorizer;
  private final ForwardingHeaders forwarding;
  private final IngressSecurity.Anonymous anonymous;
  private final HeadLimits limits;
  private final DiagnosticHeaders diagnostics;

  /** The rules for the API description, which also apply to the hints in a 404 response. */
  private final RouteAccess descriptionAccess;

  private final Map<String, RouteObserver> observers = new ConcurrentHashMap<>();

  /**
   * Creates a handler.
   *
   * @param authorizer the authorizer, or null if authentication and access control are disabled
   */
  IngressHandler(
      IngressContext context, RouteTable routes, @Nullable RequestAuthorizer authorizer) {
    IngressSecurity security = context.settings().security();
    this.context = context;
    this.wiring = context.wiring();
    this.routes = routes;
    this.authorizer = authorizer;
    this.diagnostics = new DiagnosticHeaders(wiring);
    this.descriptionAccess =
        context.accessRules().of(GuardedRequest.of(HttpRequest.GET(ApiDocumentRoutes.DOCUMENT)));
    this.forwarding = new ForwardingHeaders(security);
    this.anonymous = security.auth().anonymous();
    this.limits = new HeadLimits(security.limits(), wiring.observer());
    routes.declaredLabels().forEach(label -> observers.put(label, wiring.observer().route(label)));
  }

  RouteTable routes() {
    return routes;
  }

  CompletionStage<HttpResponse> handle(HttpRequest request) {
    RequestExchange exchange = newExchange(request);
    RejectedRequest rejected = request.getAttribute(RejectedRequest.KEY).orElse(null);
    if (rejected != null) {
      exchange.rejectedLine = rejected.line();
      exchange.rejectedOrigin = rejected.origin();
    }
    if (wiring.records() != null) {
      wiring.records().begin(exchange);
    }
    try {
      // Add the CORS headers before any check can reject the request. Without them, a web page
      // cannot read the error response or its Retry-After header.
      Cors cors = routes.cors(exchange, rejected == null);
      if (cors.isEnabled() && cors.addResponseHeaders(exchange)) {
        return context.respond(exchange, Responses.noContent());
      }
      limits.checkParsed(rejected);
      limits.checkHeaderLimits(exchange.head);
      // Route and authorize before reading the body, so that the client does not upload a body for
      // a request that is rejected.
      admit(exchange, route(exchange));
      if (!ForwardedRequests.isForwarded(request)) {
        cors.checkOrigin(exchange);
      }
      return authorizeAndServe(exchange);
    } catch (InvalidRequestException invalid) {
      return reject(exchange, explain(exchange, invalid));
    } catch (Throwable failure) {
      return reject(exchange, failure);
    }
  }

  /**
   * Returns the check of open streams against this handler's keys and rules, or null if it has
   * none.
   */
  StreamCredentials.@Nullable Check streamCheck() {
    RequestAuthorizer current = authorizer;
    return current == null
        ? null
        : new StreamCredentials.Check(
            List.of(this, current.revision()),
            current.hasApplicationAuthenticator(),
            (exchange, callApplication) ->
                current.recheck(exchange, currentRoute(exchange), callApplication));
  }

  /**
   * Returns this handler's version of a running request's route, because a route may have cached
   * the access rules from before a reload. A request keeps a route that has been removed.
   */
  private IngressRoute currentRoute(RequestExchange running) {
    try {
      IngressRoute found = route(newExchange(running.request));
      return Objects.equals(found.label(), running.route.label()) ? found : running.route;
    } catch (InvalidRequestException removed) {
      return running.route;
    }
  }

  RequestExchange newExchange(HttpRequest request) {
    long now = wiring.ticker().nowNanos();
    RequestSource source = forwarding.verify(request);
    RequestHead head = RequestHead.read(source.request(), wiring.random(), wiring.baggage().get());
    RequestExchange exchange = new RequestExchange(source, head, now);
    exchange.admitsAnonymous =
        switch (anonymous) {
          case NOBODY -> false;
          case LOCAL_CLIENTS -> source.local();
          case EVERYBODY -> true;
        };
    return exchange;
  }

  private IngressRoute route(RequestExchange exchange) {
    HttpRequest request = exchange.request;
    String path = exchange.path();
    ProblemDetails irregular = request.getAttribute(RejectedRequest.UNLESS_PROXIED).orElse(null);
    limits.checkUriLength(
        irregular == null
            ? path.length()
                + request.getUri().rawQueryString().map(query -> query.length() + 1).orElse(0)
            : exchange.client().target().length());
    return routes.find(exchange, path, irregular);
  }

  /**
   * Acquires the request's permit, and attributes it to the route in metrics and the access log.
   */
  private void admit(RequestExchange exchange, IngressRoute route) {
    exchange.route = route;
    exchange.entityKey = route.entityKey();
    String label = route.label();
    if (label != null) {
      context.completion.acquire(exchange);
      RouteObserver metrics = observers.get(label);
      if (metrics == null) {
        metrics = observers.computeIfAbsent(label, wiring.observer()::route);
      }
      exchange.routeObserver = exchange.record == null ? metrics : exchange.record.wrap(metrics);
      exchange.routeObserver.begin();
    }
  }

  private CompletionStage<HttpResponse> authorizeAndServe(RequestExchange exchange) {
    CompletionStage<?> pending = authorize(exchange);
    return pending == null
        ? exchange.route.serve(context, exchange)
        : pending
            .thenComposeAsync(
                ignored -> exchange.route.serve(context, exchange), exchange.client().loop())
            .exceptionallyCompose(failure -> reject(exchange, failure));
  }

  /** Returns the stage of an authorization that is not complete yet, or null. */
  private @Nullable CompletionStage<?> authorize(RequestExchange exchange) {
    CompletionStage<?> caller = authorizer == null ? null : authorizer.authorize(exchange);
    if (caller == null) {
      return diagnostics.authorize(exchange);
    }
    return caller.thenCompose(
        ignored -> {
          CompletionStage<?> token = diagnostics.authorize(exchange);
          return token == null
              ? CompletableFuture.completedFuture(true)
              : token.thenApply(valid -> true);
        });
  }

  /** Lists similar routes in a 404 response only if the client may read the API description. */
  private InvalidRequestException explain(
      RequestExchange exchange, InvalidRequestException invalid) {
    ProblemDetails problem = invalid.problem();
    if (problem.code() != FailureCode.NOT_FOUND
        || exchange.isGrpc()
        || descriptionAccess.allows(exchange.effectiveCaller())) {
      return routes.explain(exchange, invalid);
    }
    return new InvalidRequestException(
        problem.withDetail(
            "No route matches " + exchange.request.method().name() + " " + exchange.path() + "."));
  }

  private CompletionStage<HttpResponse> reject(RequestExchange exchange, Throwable failure) {
    return context.afterDiscardingBody(
        exchange, context.completion.finish(exchange, null, failure));
  }
}
