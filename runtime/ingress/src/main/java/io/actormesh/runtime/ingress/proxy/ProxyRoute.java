package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.config.RouteBackend;
import io.actormesh.runtime.external.call.ExternalCalls;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.CallGateway;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressRoute;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.policy.SessionPolicy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** A route to an external service. Immutable. */
final class ProxyRoute {

  /**
   * The deadline of a call that has no timeout, or whose time limits this package enforces itself.
   */
  static final Duration MAX_DEADLINE = Duration.ofDays(1);

  /** The default timeout of HTTP requests, which allows for long polls. */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

  final ProxyRouteSettings settings;
  final ExternalCalls calls;
  final IngressSettings ingress;
  final Ticker ticker;
  final ProxyRequestHeaders requestHeaders;
  final ProxyResponses responses;
  private final RouteBackend backend;
  private final CallGateway gateway;

  ProxyRoute(
      ProxyRouteSettings settings,
      RouteBackend backend,
      ExternalCalls calls,
      IngressContext context) {
    this.settings = settings;
    this.calls = calls;
    this.ingress = context.settings();
    this.ticker = context.wiring().ticker();
    this.requestHeaders = new ProxyRequestHeaders(settings, backend, ingress);
    this.responses =
        new ProxyResponses(!settings.cors().orElse(ingress.security().cors()).origins().isEmpty());
    this.gateway = new ExternalGateway(calls);
    this.backend = backend;
  }

  /** Returns a function that creates the route of a request from its path. */
  BiFunction<RequestExchange, String, IngressRoute> matcher(ProxyRule rule) {
    return (exchange, path) -> new Match(rule, exchange, MatchConditions.operation(exchange, path));
  }

  /** Returns whether the request's method or the service's policy makes it idempotent. */
  boolean isIdempotent(String operation) {
    return (!settings.grpc() && UpstreamRequest.isIdempotent(operation))
        || calls.policy().operation(operation).idempotent();
  }

  /**
   * Returns the maximum time until the response headers if the client sets no deadline. By default,
   * such a gRPC call may wait as it would without a proxy.
   */
  Duration responseTimeout(String operation) {
    Duration timeout =
        configuredTimeout(operation).orElse(settings.grpc() ? MAX_DEADLINE : DEFAULT_TIMEOUT);
    return timeout.compareTo(MAX_DEADLINE) < 0 ? timeout : MAX_DEADLINE;
  }

  /**
   * Returns the time for which a stream may transfer no data. By default, a service may pause in a
   * body for as long as before it.
   */
  Duration idleTimeout(String operation) {
    Duration idle = ingress.connections().idleTimeout();
    return settings
        .idleTimeout()
        .or(() -> configuredTimeout(operation).filter(timeout -> timeout.compareTo(idle) > 0))
        .orElse(idle);
  }

  private Optional<Duration> configuredTimeout(String operation) {
    return settings.timeout().or(() -> calls.configuredDeadline(operation));
  }

  private void checkSupported(AttachedRequest request) {
    HttpRequest http = request.http();
    if (request.exchange.head.webSocket()
        && !(http.method().value().equals("GET")
            && http.protocol().value().equals("HTTP/1.1")
            && http.entity().isKnownEmpty())) {
      throw ProxyProblems.invalid(
          "A WebSocket handshake must be an HTTP/1.1 GET request without a body.");
    }
    // Otherwise, a gRPC call could evade the access rules for its method through a prefix route.
    if (!settings.grpc() && resemblesGrpc(request.client().contentType())) {
      throw ProxyProblems.invalid(
          "A gRPC request requires HTTP/2, the content type application/grpc, and a proxy route"
              + " with grpc-service. gRPC-Web is not supported.");
    }
    if (settings.grpc() && !request.http().method().value().equals("POST")) {
      throw ProxyProblems.invalid("A gRPC request must use the method POST.");
    }
  }

  private static boolean resemblesGrpc(@Nullable String contentType) {
    return contentType != null && contentType.regionMatches(true, 0, "application/grpc", 0, 16);
  }

  private final class Match extends RuleRoute {
    private final String operation;

    Match(ProxyRule rule, RequestExchange exchange, String operation) {
      super(rule, ProxyRoute.this.backend, exchange);
      this.operation = operation;
    }

    @Override
    public String service() {
      return backend.service();
    }

    @Override
    public String operation() {
      return operation;
    }

    @Override
    public boolean isIdempotent(HttpRequest request) {
      return ProxyRoute.this.isIdempotent(operation);
    }

    @Override
    public CallGateway gateway(CallGateway node) {
      return gateway;
    }

    @Override
    public SessionPolicy session(IngressWiring wiring) {
      return calls.policy().traffic().session();
    }

    @Override
    public CompletionStage<HttpResponse> handle(AttachedRequest request) {
      rule.admit(request);
      checkSupported(request);
      return new ProxyCall(ProxyRoute.this, request, operation, changedTarget()).start();
    }
  }
}
