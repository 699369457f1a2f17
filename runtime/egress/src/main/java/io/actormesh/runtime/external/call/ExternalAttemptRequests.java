package io.actormesh.runtime.external.call;

import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallAttempt;
import io.actormesh.runtime.external.http.StreamedBody;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.concurrent.TimeUnit;

/** Adds the headers and the limits of one attempt to a request to an external service. */
final class ExternalAttemptRequests {

  private static final long MAX_GRPC_TIMEOUT_MILLIS = 99_999_999;

  private ExternalAttemptRequests() {}

  static UpstreamRequest prepare(
      CallAttempt<?> attempt,
      ExternalExchange exchange,
      UpstreamRequest request,
      long remainingNanos) {
    Call<?> call = attempt.call();
    StreamedBody stream = request.stream();
    boolean collect = exchange.isMirrored() && request.aggregateLimit() < 0;
    return new UpstreamRequest(
        request.method(),
        request.target(),
        headers(attempt, exchange, request.headers(), remainingNanos),
        request.body(),
        stream == null ? null : exchange.track(stream),
        call.policy.idempotent() && call.policy.maxAttempts() > 1,
        collect ? call.service.maxPayload() : request.aggregateLimit());
  }

  private static HttpHeaders headers(
      CallAttempt<?> attempt,
      ExternalExchange exchange,
      HttpHeaders original,
      long remainingNanos) {
    TraceContext trace = attempt.trace();
    boolean grpcTimeout = exchange.request().grpcTimeout();
    if (trace == null && !grpcTimeout && !exchange.isMirrored()) {
      return original;
    }
    HttpHeaders headers = original.copy();
    if (trace != null) {
      headers.set("traceparent", trace.traceparent());
      if (!trace.state().isEmpty()) {
        headers.set("tracestate", trace.state());
      }
    }
    if (grpcTimeout) {
      // The timeout is rounded up, so that this node's timer expires before the server's.
      long millis = Math.max(0, TimeUnit.NANOSECONDS.toMillis(remainingNanos)) + 1;
      headers.set("grpc-timeout", Math.min(millis, MAX_GRPC_TIMEOUT_MILLIS) + "m");
    }
    String mirrorGroup =
        exchange.isMirrored() ? attempt.call().baggage.get(MirrorRule.HEADER) : null;
    if (mirrorGroup != null) {
      headers.set(MirrorRule.HEADER, mirrorGroup);
    }
    return headers;
  }
}
