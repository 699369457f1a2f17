package io.actormesh.client;

import io.actormesh.runtime.contract.Operation;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import java.net.http.HttpRequest;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds the headers of calls. No error message contains a value, which may be a credential. */
final class RequestHeaders {

  static final String AUTHORIZATION = "authorization";
  static final String DEADLINE = "mesh-deadline";
  static final String IDEMPOTENCY_KEY = "idempotency-key";

  private static final Set<String> RESERVED =
      Set.of(
          DEADLINE,
          IDEMPOTENCY_KEY,
          "accept",
          "accept-encoding",
          "content-type",
          "content-encoding",
          "transfer-encoding",
          "x-mesh-explain");
  private static final boolean HAS_OPENTELEMETRY =
      RequestHeaders.class.getResource("/io/opentelemetry/api/trace/Span.class") != null;

  private RequestHeaders() {}

  /** Returns a copy of the headers with a header of the application. */
  static Map<String, String> with(Map<String, String> headers, String name, String value) {
    String lowerCase = name.toLowerCase(Locale.ROOT);
    if (RESERVED.contains(lowerCase)) {
      throw new IllegalArgumentException(
          "The header "
              + name
              + " is reserved. "
              + switch (lowerCase) {
                case DEADLINE -> "Use withDeadline";
                case IDEMPOTENCY_KEY -> "Use withIdempotencyKey";
                default ->
                    "Omit it, because the client chooses the format of requests and responses";
              });
    }
    HttpRequest.newBuilder().header(name, "");
    if (!isPrintable(value)) {
      throw new IllegalArgumentException(
          "Invalid value of the header "
              + name
              + " (expected: printable ASCII characters, without a line break)");
    }
    Map<String, String> copy = new HashMap<>(headers);
    copy.put(lowerCase, value);
    return copy;
  }

  static boolean isPrintable(String value) {
    return value.chars().allMatch(c -> c >= ' ' && c <= '~');
  }

  /** Returns the headers that all attempts of a call share. Runs on the calling thread. */
  static Map<String, String> forCall(
      Map<String, String> own, Operation<?> operation, @Nullable String key) {
    Map<String, String> headers = new HashMap<>();
    if (HAS_OPENTELEMETRY && !own.containsKey("traceparent")) {
      CurrentTrace.addTo(headers);
    }
    headers.putAll(own);
    headers.put("content-type", Replies.JSON);
    headers.put(
        "accept",
        (operation.streamsReply() ? Replies.NDJSON : Replies.JSON) + ", " + Replies.PROBLEM);
    if (key != null) {
      // The ingress removes one level of quotes.
      headers.put(
          IDEMPOTENCY_KEY,
          key.startsWith("\"") ? '"' + key.replaceAll("[\"\\\\]", "\\\\$0") + '"' : key);
    } else if (operation.acceptsIdempotencyKey() && !operation.requiresIdempotencyKey()) {
      headers.put(IDEMPOTENCY_KEY, UUID.randomUUID().toString());
    }
    return headers;
  }

  /** The only class that links against the optional OpenTelemetry API. */
  private static final class CurrentTrace {
    static void addTo(Map<String, String> headers) {
      W3CTraceContextPropagator.getInstance()
          .inject(Context.current(), headers, (unused, name, value) -> headers.put(name, value));
    }
  }
}
