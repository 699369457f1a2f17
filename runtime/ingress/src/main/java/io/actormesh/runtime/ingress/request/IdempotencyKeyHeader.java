package io.actormesh.runtime.ingress.request;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.Route;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the {@code Idempotency-Key} header of HTTP and gRPC requests. Thread-safe. */
public final class IdempotencyKeyHeader {

  public static final String NAME = "Idempotency-Key";

  /** The response header that marks the reply of an earlier request with the same key. */
  public static final String REPLAYED = "Idempotent-Replayed";

  private static final Logger LOG = LoggerFactory.getLogger(IdempotencyKeyHeader.class);

  private final IngressObserver observer;
  private final Set<String> warnedRoutes = ConcurrentHashMap.newKeySet();

  IdempotencyKeyHeader(IngressObserver observer) {
    this.observer = observer;
  }

  /** Applies the header, which a route may also bind to a component for the service's own use. */
  public void apply(RequestExchange exchange, Route<?> route) {
    if (exchange.head.idempotencyKey() != null
        && (route.operation().acceptsIdempotencyKey() || !bindsHeader(route))) {
      apply(exchange, route.operation());
    }
  }

  private static boolean bindsHeader(Route<?> route) {
    return route.request().headers().stream()
        .anyMatch(header -> !header.cookie() && header.name().equalsIgnoreCase(NAME));
  }

  /**
   * Sets the key of a request to a deduplicated operation. For any other operation, the header is
   * reported but not rejected, because many HTTP clients add it to every POST request.
   *
   * @throws InvalidRequestException if the operation is deduplicated and the key is invalid
   */
  void apply(RequestExchange exchange, Operation<?> operation) {
    String header = exchange.head.idempotencyKey();
    if (header == null) {
      return;
    }
    if (operation.acceptsIdempotencyKey()) {
      exchange.idempotencyKey = parse(header);
      return;
    }
    String route = requireNonNull(exchange.routeLabel());
    observer.onIdempotencyKeyIgnored(route);
    if (warnedRoutes.add(route)) {
      LOG.warn(
          "Ignoring the {} header of requests to {}: operation {} of {} is not deduplicated, so a"
              + " repeated request runs again. In an event-sourced service, declare it with deduplicated(retention). In a stateless or singleton service, declare it with forwardIdempotencyKey(). Any service can also bind the header with requestHeader. See docs/how-to/idempotency-keys.md",
          NAME,
          route,
          operation.name(),
          exchange.service());
    }
  }

  /** Parses a bare key, or a quoted string as defined by RFC 9651. */
  private static String parse(String header) {
    if (header.equals(RequestHead.REPEATED)) {
      throw invalid("The request has several " + NAME + " headers (expected: one).");
    }
    boolean quoted = header.length() >= 2 && header.startsWith("\"") && header.endsWith("\"");
    String key =
        quoted
            ? header.substring(1, header.length() - 1).replaceAll("\\\\([\"\\\\])", "$1")
            : header;
    try {
      return IdempotencyKeys.require(key);
    } catch (IllegalArgumentException e) {
      throw invalid(NAME + ": " + e.getMessage() + ".");
    }
  }

  private static InvalidRequestException invalid(String detail) {
    return new InvalidRequestException(ProblemDetails.of(FailureCode.BAD_REQUEST, detail));
  }
}
