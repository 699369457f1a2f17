package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.external.call.ExternalCalls;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.ingress.auth.AccessRules;
import io.actormesh.runtime.ingress.auth.GuardedRequest;
import io.actormesh.runtime.ingress.auth.RouteAccess;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.CallGateway;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.policy.SessionPolicy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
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
  private final String label;
  private final CallGateway gateway;

  ProxyRoute(ProxyRouteSettings settings, ExternalCalls calls, IngressContext context) {
    this.settings = settings;
    this.calls = calls;
    this.ingress = context.settings();
    this.ticker = context.wiring().ticker();
    this.requestHeaders = new ProxyRequestHeaders(settings, ingress);
    this.responses = new ProxyResponses(!ingress.security().cors().origins().isEmpty());
    this.gateway = new ExternalGateway(calls);
    this.label = settings.label();
  }

  /** Returns this route for one request, or null if the request does not match. */
  @Nullable AttachedRoute match(RequestExchange exchange, String path) {
    if (exchange.isGrpc() != settings.grpc()) {
      return null;
    }
    String operation = operation(exchange.request, path);
    return operation != null && matchesHost(exchange.request)
        ? new Match(exchange, operation)
        : null;
  }

  private @Nullable String operation(HttpRequest request, String path) {
    if (settings.grpc()) {
      return ProxyMatching.grpcMethod(settings.prefix(), path);
    }
    return ProxyPaths.hasPrefix(path, settings.prefix()) ? request.method().value() : null;
  }

  private boolean matchesHost(HttpRequest request) {
    return settings.host().isEmpty()
        || ProxyMatching.matchesHost(settings.host(), request.getUri().getHost().address());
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

  private final class Match implements AttachedRoute {

    private final String operation;

    /** The path and query. The access rules check the same text that is forwarded. */
    private final String target;

    Match(RequestExchange exchange, String operation) {
      String sent = exchange.client().target();
      this.target = sent.startsWith("/") ? sent : exchange.request.getUri().toRelative().toString();
      this.operation = operation;
    }

    @Override
    public String label() {
      return label;
    }

    @Override
    public String service() {
      return settings.service();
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
    public boolean verifiesAuthorization() {
      return settings.verifyAuthorization();
    }

    @Override
    public boolean isFallback() {
      return settings.host().isEmpty() && (!settings.grpc() || settings.isGrpcPattern());
    }

    @Override
    public boolean acceptsIrregularTarget() {
      return !settings.grpc();
    }

    @Override
    public RouteAccess access(AccessRules rules, HttpRequest request) {
      return rules.of(GuardedRequest.proxied(request, target, settings.service(), operation));
    }

    @Override
    public CompletionStage<HttpResponse> handle(AttachedRequest request) {
      checkSupported(request);
      String forwarded =
          ProxyPaths.forward(target, settings.stripPrefix() ? settings.prefix() : "");
      return new ProxyCall(ProxyRoute.this, request, operation, forwarded).start();
    }
  }
}
