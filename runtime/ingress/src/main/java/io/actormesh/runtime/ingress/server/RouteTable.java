package io.actormesh.runtime.ingress.server;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.ExposedRoutes;
import io.actormesh.runtime.ingress.application.ApplicationRoutes;
import io.actormesh.runtime.ingress.application.ForwardedRequests;
import io.actormesh.runtime.ingress.application.HandlerTable;
import io.actormesh.runtime.ingress.application.PlainHandlers;
import io.actormesh.runtime.ingress.contract.ApiDocumentRoutes;
import io.actormesh.runtime.ingress.contract.ContractRoutes;
import io.actormesh.runtime.ingress.contract.RouteCors;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.Cors;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.IngressRoute;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RouteMatcher;
import io.actormesh.runtime.ingress.route.HandlerRoute;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** All routes of a port, in the order of their precedence. Immutable. */
final class RouteTable {

  private final RouteMatcher[] matchers;
  private final ExposedRoutes exposed;
  private final ContractRoutes contracts;
  private final ApiDocumentRoutes pages;
  private final @Nullable ApplicationRoutes application;
  private final HandlerTable handlers;
  private final @Nullable PlainHandlers handlerRoutes;
  private final Cors cors;
  private final boolean exposesContracts;
  private final boolean corsByRoute;

  /**
   * Creates the routes of the contracts, and starts the extensions.
   *
   * @param application the application's Pekko HTTP routes, or null if it has none
   */
  RouteTable(
      IngressContext context,
      ExposedRoutes exposed,
      List<? extends IngressExtension> extensions,
      @Nullable ApplicationRoutes application,
      HandlerTable handlers,
      @Nullable PlainHandlers handlerRoutes) {
    this.handlers = handlers;
    this.handlerRoutes = handlerRoutes;
    IngressSettings settings = context.settings();
    this.matchers = extensions.stream().map(e -> e.start(context)).toArray(RouteMatcher[]::new);
    this.exposed = exposed;
    this.corsByRoute = Stream.of(matchers).anyMatch(RouteMatcher::hasCors);
    this.contracts = new ContractRoutes(context, exposed);
    this.pages = new ApiDocumentRoutes(settings, exposed, context.wiring());
    this.application = application;
    this.cors = new Cors(RouteCors.withRouteHeaders(settings.security().cors(), exposed));
    this.exposesContracts = !context.services().isEmpty();
  }

  /** Returns the labels whose metrics exist before their first request. */
  List<String> declaredLabels() {
    return Stream.concat(
            exposed.all().stream().map(route -> route.label()), handlers.labels().stream())
        .toList();
  }

  /**
   * Returns the CORS settings for a request, which has not been checked or routed yet.
   *
   * @param parsed whether the request is well-formed
   */
  Cors cors(RequestExchange exchange, boolean parsed) {
    IngressRoute route = corsByRoute && parsed ? ofExtensions(exchange, exchange.path()) : null;
    return route == null ? cors : requireNonNullElse(route.cors(), cors);
  }

  /**
   * Returns the route of a request.
   *
   * @param irregular the problem with a request target that only a proxy accepts, or null
   * @throws InvalidRequestException if no route matches
   */
  IngressRoute find(RequestExchange exchange, String path, @Nullable ProblemDetails irregular) {
    IngressRoute extension = ofExtensions(exchange, path);
    if (extension != null && (irregular == null || extension.acceptsIrregularTarget())) {
      return extension;
    }
    // The server knows only the standard methods, but a handler can declare others.
    if (irregular != null
        && (irregular.status() != 501
            || handlers.find(exchange.request.method().name(), path) == null)) {
      exchange.client().markMalformed();
      throw new InvalidRequestException(irregular);
    }
    if (exchange.isGrpc()) {
      return orApplication(unknownGrpcMethod(path), true);
    }
    HttpRequest request = exchange.request;
    IngressRoute page = pages.find(request);
    HandlerTable.Match handler =
        ForwardedRequests.isForwarded(request)
            ? null
            : handlers.find(request.method().name(), path);
    if (handler != null && precedes(handler.handler().route(), request, path, page != null)) {
      return requireNonNull(handlerRoutes).route(handler);
    }
    if (request.method() == HttpMethods.OPTIONS) {
      return options(path);
    }
    try {
      return page == null ? contracts.find(exchange, path) : page;
    } catch (InvalidRequestException unmatched) {
      int status = unmatched.problem().status();
      if (status != 404 && status != 405) {
        throw unmatched;
      }
      if (ForwardedRequests.isForwarded(request) || handlers.methods(path).isEmpty()) {
        return orApplication(unmatched, status == 405);
      }
      return orApplication(ExposedRoutes.notAllowed(request.method(), path, allow(path)), true);
    }
  }

  /** Returns whether a handler is more specific than the other routes that match the request. */
  private boolean precedes(HandlerRoute handler, HttpRequest request, String path, boolean isPage) {
    if (isPage) {
      return handler.isLiteral();
    }
    // With equal segments, a HEAD handler precedes a GET route, but a template with {*rest} does
    // not.
    return exposed
        .template(request.method(), path)
        .map(handler.template()::compareSpecificity)
        .map(order -> order < 0 || (order == 0 && handler.rest() == null))
        .orElse(true);
  }

  /** Returns the methods of all routes that match a path, or an empty string if there are none. */
  private String allow(String path) {
    Set<String> methods = new LinkedHashSet<>(exposed.methods(path));
    methods.addAll(handlers.methods(path));
    if (!methods.isEmpty()) {
      methods.add("OPTIONS");
    }
    return String.join(", ", methods);
  }

  /**
   * Returns the first route of an extension that matches, or null. A fallback yields to all other
   * routes. Pages that describe no contract do not hide the pages of a proxied service.
   */
  private @Nullable IngressRoute ofExtensions(RequestExchange exchange, String path) {
    IngressRoute fallback = null;
    for (RouteMatcher matcher : matchers) {
      IngressRoute route = matcher.match(exchange, path);
      if (route != null && !route.isFallback()) {
        return route;
      }
      fallback = fallback == null ? route : fallback;
    }
    boolean overridden =
        fallback != null
            && !exchange.isGrpc()
            && (!handlers.methods(path).isEmpty()
                || (exposesContracts
                    && (exposed.hasPath(path) || pages.find(exchange.request) != null)));
    return overridden ? null : fallback;
  }

  /**
   * Returns the application's routes for a request that no other route matches.
   *
   * @param preferred whether the error is more specific than the application's 404
   */
  private IngressRoute orApplication(InvalidRequestException unmatched, boolean preferred) {
    if (application == null) {
      throw unmatched;
    }
    return application.route(preferred ? unmatched : null);
  }

  private IngressRoute options(String path) {
    // Pekko represents "OPTIONS *", which refers to the server as a whole, as an empty path.
    // "OPTIONS /" is treated the same way, because it is HAProxy's default health check.
    String allow = allow(path);
    return allow.isEmpty() && path.length() > 1
        ? orApplication(
            new InvalidRequestException(exposed.notFound(HttpMethods.OPTIONS, path)), false)
        : new OptionsRoute(allow.isEmpty() ? ExposedRoutes.ALL_METHODS : allow);
  }

  private InvalidRequestException unknownGrpcMethod(String path) {
    boolean served = Stream.of(matchers).anyMatch(RouteMatcher::servesGrpcContracts);
    String fix =
        served || !exposesContracts
            ? "This node exposes no such service or operation. A service that declares routes has gRPC methods only if it calls withDefaultRoutes() or withGrpcMethods()."
            : "To serve exposed contracts over gRPC, add the module actormesh-grpc to the node's"
                + " dependencies.";
    return new InvalidRequestException(
        ProblemDetails.of(FailureCode.NOT_FOUND, "Unknown gRPC method " + path + ". " + fix));
  }

  /** Adds the extensions' explanations to the error for a request that matches no route. */
  InvalidRequestException explain(RequestExchange exchange, InvalidRequestException invalid) {
    ProblemDetails problem = invalid.problem();
    if (problem.code() != FailureCode.NOT_FOUND) {
      return invalid;
    }
    StringBuilder detail = new StringBuilder(problem.detail());
    for (RouteMatcher matcher : matchers) {
      detail.append(matcher.explainMismatch(exchange));
    }
    return new InvalidRequestException(problem.withDetail(detail.toString()));
  }

  void onDrain() {
    for (RouteMatcher matcher : matchers) {
      matcher.onDrain();
    }
  }

  /** The public response to an OPTIONS request. */
  private record OptionsRoute(String allow) implements IngressRoute {
    @Override
    public @Nullable RouteAccess access(AccessRules rules, HttpRequest request) {
      return null;
    }

    @Override
    public CompletionStage<HttpResponse> serve(IngressContext context, RequestExchange exchange) {
      return context.respond(exchange, Responses.options(allow));
    }
  }
}
