package io.actormesh.runtime.external.call;

import io.actormesh.runtime.external.http.ResponseStream;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.external.http.UpstreamSettings;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.SpanAttributes;
import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Sets OpenTelemetry's HTTP client and gRPC attributes on the span of an attempt, if it has one.
 */
final class ExternalSpans {

  private ExternalSpans() {}

  static void onRequest(@Nullable MeshSpan span, ExternalRequest request, UpstreamSettings server) {
    if (span == null) {
      return;
    }
    String path = request.http().target().split("\\?", 2)[0];
    span.set(SpanAttributes.SERVER_ADDRESS, server.serverName())
        .set(SpanAttributes.SERVER_PORT, server.port());
    if (request.isGrpc()) {
      span.setGrpcMethod(path);
    } else {
      span.set(SpanAttributes.METHOD, request.http().method())
          .set(
              SpanAttributes.URL,
              (server.tls() == null ? "http://" : "https://") + server.authority() + path);
    }
  }

  static void onResponse(@Nullable MeshSpan span, UpstreamResponse response) {
    if (span == null) {
      return;
    }
    span.set(SpanAttributes.STATUS, response.status());
    setGrpcStatus(span, response.headers());
    setGrpcStatus(span, response.trailers());
    ResponseStream stream = response.stream();
    if (stream != null) {
      stream.whenEnded(failure -> setGrpcStatus(span, stream.trailers()));
    }
  }

  private static void setGrpcStatus(MeshSpan span, HttpHeaders fields) {
    String status = fields.get(GrpcHeaders.STATUS);
    if (status != null) {
      span.set(SpanAttributes.GRPC_STATUS, GrpcStatus.parse(status).number());
    }
  }
}
