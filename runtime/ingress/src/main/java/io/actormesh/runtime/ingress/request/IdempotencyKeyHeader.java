package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.Route;

/** Applies the {@code Idempotency-Key} header of HTTP and gRPC requests. */
public final class IdempotencyKeyHeader {

  public static final String NAME = "Idempotency-Key";

  /** The response header that marks the reply of an earlier request with the same key. */
  public static final String REPLAYED = "Idempotent-Replayed";

  private IdempotencyKeyHeader() {}

  /**
   * Applies the header, unless the route binds it for the service's own use or only reads. The call
   * fails if its host cannot honor the key.
   */
  public static void apply(RequestExchange exchange, Route<?> route) {
    if (exchange.head.idempotencyKey() != null
        && (route.operation().acceptsIdempotencyKey()
            || !(bindsHeader(route) || exchange.request.method().isSafe()))) {
      apply(exchange);
    }
  }

  private static boolean bindsHeader(Route<?> route) {
    return route.request().headers().stream()
        .anyMatch(header -> !header.cookie() && header.name().equalsIgnoreCase(NAME));
  }

  /**
   * Sets the key of a request.
   *
   * @throws InvalidRequestException if the key is invalid
   */
  static void apply(RequestExchange exchange) {
    String header = exchange.head.idempotencyKey();
    if (header != null) {
      exchange.idempotencyKey = parse(header);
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
