package io.actormesh.spring.request;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.node.assembly.ManagedNode;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.server.ServerWebExchange;

/**
 * The identifiers of a request to Spring's web server.
 *
 * @param trace the client's trace context, or null if it sent none
 */
record WebRequestIds(String requestId, @Nullable TraceContext trace) {

  static final String HEADER = "X-Request-Id";

  /** Matches the request IDs that the ingress accepts, which are safe in logs and in HTML. */
  private static final Pattern REQUEST_ID = Pattern.compile("[!-~&&[^\"\\\\<>]]{1,128}");

  private static final int MAX_TRACE_STATE = 512;

  /**
   * Reads the identifiers. A missing or invalid request ID is replaced with a new one.
   *
   * @param assigned the request ID that the application has set on the response, or null
   */
  static WebRequestIds read(
      Function<String, @Nullable String> headers, @Nullable String assigned, ManagedNode node) {
    String given = assigned == null ? headers.apply(HEADER) : assigned;
    String state = requireNonNullElse(headers.apply("tracestate"), "");
    return new WebRequestIds(
        given != null && REQUEST_ID.matcher(given).matches() ? given : node.newRequestId(),
        Optional.ofNullable(headers.apply("traceparent"))
            .flatMap(
                parent -> TraceContext.parse(parent, state.length() > MAX_TRACE_STATE ? "" : state))
            .map(node::applyClientSampling)
            .orElse(null));
  }

  /** Reads the identifiers of a WebFlux request, and adds the request ID to its response. */
  static WebRequestIds of(ServerWebExchange exchange, ManagedNode node) {
    HttpHeaders response = exchange.getResponse().getHeaders();
    String assigned = response.getFirst(HEADER);
    WebRequestIds ids = read(exchange.getRequest().getHeaders()::getFirst, assigned, node);
    if (assigned == null) {
      response.set(HEADER, ids.requestId());
    }
    return ids;
  }
}
