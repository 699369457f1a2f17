package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.observe.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RouteMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The routes of all extensions of an ingress. Thread-safe. */
final class AttachedRoutes {

  private final IngressObserver observer;
  private final RouteMatcher[] matchers;
  private final boolean exposesContracts;
  private final Map<String, RouteObserver> observers = new ConcurrentHashMap<>();

  /** Starts the given extensions and those on the class path. */
  AttachedRoutes(IngressContext context, List<? extends IngressExtension> given) {
    List<IngressExtension> extensions = new ArrayList<>(given);
    ServiceLoader.load(IngressExtension.class, IngressExtension.class.getClassLoader())
        .forEach(extensions::add);
    this.observer = context.wiring().observer();
    this.exposesContracts = !context.services().isEmpty();
    this.matchers = extensions.stream().map(e -> e.start(context)).toArray(RouteMatcher[]::new);
  }

  /**
   * Returns the first matching route, or null if none matches. A fallback route is returned only if
   * no other route matches.
   */
  @Nullable AttachedRoute match(RequestExchange exchange, String path) {
    AttachedRoute fallback = null;
    for (RouteMatcher matcher : matchers) {
      AttachedRoute route = matcher.match(exchange, path);
      if (route != null && !route.isFallback()) {
        return route;
      }
      fallback = fallback == null ? route : fallback;
    }
    return fallback;
  }

  /** Attributes the request to the route in metrics and the access log. */
  void begin(RequestExchange exchange, AttachedRoute route) {
    RouteObserver metrics = observers.get(route.label());
    if (metrics == null) {
      metrics = observers.computeIfAbsent(route.label(), observer::route);
    }
    exchange.attached = route;
    exchange.routeObserver = exchange.record == null ? metrics : exchange.record.wrap(metrics);
    exchange.routeObserver.begin();
  }

  /** Returns the error for a gRPC request that matches no route. */
  InvalidRequestException unknownGrpcMethod(String path) {
    boolean served = List.of(matchers).stream().anyMatch(RouteMatcher::servesGrpcContracts);
    String fix =
        served || !exposesContracts
            ? "This node exposes no such service or operation."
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
}
