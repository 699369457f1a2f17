package io.actormesh.runtime.external.call;

import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.replay.StepRequest;
import io.actormesh.runtime.util.Sha256;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.util.ByteString;

/** Summarizes the request of a step, without the headers that each attempt may renew. */
final class StepRequests {
  private static final Pattern RENEWED =
      Pattern.compile(
          String.join(
              "|",
              // Credentials and signatures
              "(proxy-)?authorization|cookie|dpop",
              "(x-)?token|(.*-)?jwt(-.*)?",
              "(.*-)?(access|api|auth|bearer|csrf|id|identity|private|security|service|session|vault|xsrf)-token",
              "(.*-)?(nonce|signature(-input)?)",
              // Traces
              "traceparent|tracestate|baggage|b3|x-b3-.*|x-datadog-.*|grpc-trace-bin|sentry-trace",
              "x-cloud-trace-context|(.*-)?trace-id|(.*-)?request-id|(x-)?correlation-id",
              // Timestamps
              "(x-(amz-|ms-)?)?date|(.*-)?(timestamp|request-time)"));

  private static final String IDEMPOTENCY_KEY = "idempotency-key";

  private StepRequests() {}

  static StepRequest of(ExternalRequest request) {
    UpstreamRequest http = request.http();
    String headers =
        http.headers().entries().stream()
            .map(header -> Map.entry(header.getKey().toLowerCase(Locale.ROOT), header.getValue()))
            .filter(header -> !RENEWED.matcher(header.getKey()).matches())
            .sorted(Map.Entry.comparingByKey())
            .map(header -> header.getKey() + ": " + header.getValue())
            .collect(Collectors.joining("\n"));
    String body = Sha256.hex(http.body().toArrayUnsafe());
    return new StepRequest(
        String.join("\n", http.method(), http.target(), body, headers),
        http.stream() instanceof StepBody stream ? stream::hash : null);
  }

  /** Returns the request with the given {@code Idempotency-Key}, unless it already has one. */
  static ExternalRequest withIdempotencyKey(ExternalRequest request, String key) {
    Supplier<UpstreamRequest> recreate = request.recreate();
    return new ExternalRequest(
        request.operation(),
        withIdempotencyKey(request.http(), key),
        request.proxied(),
        request.grpcTimeout(),
        recreate == null ? null : () -> withIdempotencyKey(recreate.get(), key),
        request.attemptTimeout());
  }

  private static UpstreamRequest withIdempotencyKey(UpstreamRequest http, String key) {
    return http.headers().contains(IDEMPOTENCY_KEY)
        ? http
        : http.withHeaders(http.headers().copy().set(IDEMPOTENCY_KEY, key));
  }

  /** Returns the request with a body whose hash is known after it has been sent. */
  static ExternalRequest withHashedBody(ExternalRequest request, Consumer<ByteString> observer) {
    UpstreamRequest http = request.http();
    if (http.stream() == null) {
      return request;
    }
    return new ExternalRequest(
        request.operation(),
        new UpstreamRequest(
            http.method(),
            http.target(),
            http.headers(),
            http.body(),
            new StepBody(http.stream(), observer),
            http.idempotent(),
            http.aggregateLimit()),
        request.proxied(),
        request.grpcTimeout(),
        request.recreate(),
        request.attemptTimeout());
  }
}
