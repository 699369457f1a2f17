package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.config.CidrRange;
import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.config.RouteBackend;
import io.actormesh.runtime.external.call.ExternalCalls;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.Cors;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressRoute;
import io.actormesh.runtime.ingress.request.RequestExchange;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A configured route, which selects one of its backends for each request. Immutable. */
final class ProxyRule {

  final ProxyRouteSettings settings;

  /** The route's CORS settings, or null if the ingress's settings apply. */
  final @Nullable Cors cors;

  private final Predicate<InetAddress> clients;
  private final List<BiFunction<RequestExchange, String, IngressRoute>> backends =
      new ArrayList<>();
  private final long totalWeight;
  private final RandomGenerator random;

  ProxyRule(
      ProxyRouteSettings settings,
      Function<String, ExternalCalls> services,
      IngressContext context) {
    this.settings = settings;
    this.cors = settings.cors().map(Cors::new).orElse(null);
    this.clients = CidrRange.anyOf(settings.clients());
    this.totalWeight = settings.backends().stream().mapToLong(RouteBackend::weight).sum();
    this.random = context.wiring().random();
    for (RouteBackend backend : settings.backends()) {
      if (backend.service().isEmpty()) {
        backends.add((exchange, path) -> new LocalResponse(this, backend, exchange, context));
      } else {
        backends.add(
            new ProxyRoute(settings, backend, services.apply(backend.service()), context)
                .matcher(this));
      }
    }
  }

  boolean answersPreflight() {
    return cors != null && cors.isEnabled();
  }

  /** Returns the route of a request that this rule accepts. */
  IngressRoute select(RequestExchange exchange, String path) {
    int index = 0;
    if (backends.size() > 1) {
      long draw = random.nextLong(totalWeight);
      while (draw >= settings.backends().get(index).weight()) {
        draw -= settings.backends().get(index++).weight();
      }
    }
    return backends.get(index).apply(exchange, path);
  }

  /**
   * Applies the limits that do not depend on the backend.
   *
   * @throws InvalidRequestException if the client's address or the declared body is not allowed
   */
  void admit(AttachedRequest request) {
    if (!settings.clients().isEmpty() && request.clientAddress().filter(clients).isEmpty()) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.FORBIDDEN, "The client's address is not allowed to use this route.")
              .withFix(
                  "Send the request from an allowed address, or change the addresses that the proxy route allows."));
    }
    // The ingress has already responded to a preflight request from an allowed origin.
    if (answersPreflight() && MatchConditions.announcedMethod(request.exchange.request) != null) {
      throw new InvalidRequestException(
          ProblemDetails.of(FailureCode.FORBIDDEN, "The origin is not allowed to use this route.")
              .withFix(
                  "Send the request from an allowed origin, or change the route's CORS settings."));
    }
    if (settings.maxBody() < Long.MAX_VALUE
        && request.http().entity().getContentLengthOption().orElse(0) > settings.maxBody()) {
      throw new InvalidRequestException(ProxyProblems.tooLarge(settings.maxBody()));
    }
  }
}
