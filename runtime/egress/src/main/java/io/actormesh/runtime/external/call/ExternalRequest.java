package io.actormesh.runtime.external.call;

import io.actormesh.runtime.external.http.UpstreamRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP or gRPC request to an external service.
 *
 * @param operation the name in policies and metrics: the HTTP method, or the gRPC method without
 *     its service
 * @param http the request. It is retried after it may have started only if it or the policy is
 *     idempotent, and a streamed body is sent again only if it is replayable
 * @param proxied whether the ingress forwards the request. Such a request is exempt from adaptive
 *     throttling, because the service's rejections of one client must not affect other clients
 * @param grpcTimeout whether each attempt sends the remaining time as {@code grpc-timeout}
 * @param recreate creates the request for each attempt after the first, or null to reuse {@code
 *     http}. It runs on the callback executor
 * @param attemptTimeout the maximum time until the response headers of one attempt arrive, or null
 *     if only the deadline applies
 */
public record ExternalRequest(
    String operation,
    UpstreamRequest http,
    boolean proxied,
    boolean grpcTimeout,
    @Nullable Supplier<UpstreamRequest> recreate,
    @Nullable Duration attemptTimeout) {

  /** Returns whether the request's method cannot change the state of its target. */
  boolean isSafe() {
    return http.method().equals("GET") || http.method().equals("HEAD");
  }

  /** Returns whether the request is a gRPC call, which requires HTTP/2. */
  public boolean isGrpc() {
    String type = http.headers().get(HttpHeaderNames.CONTENT_TYPE);
    return type != null
        && type.startsWith("application/grpc")
        && !type.startsWith("application/grpc-web");
  }
}
