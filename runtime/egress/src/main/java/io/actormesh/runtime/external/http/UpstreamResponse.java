package io.actormesh.runtime.external.http;

import io.netty.handler.codec.http.HttpHeaders;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The final response of an upstream. Informational (1xx) responses are skipped.
 *
 * @param headers the headers as received, without HTTP/2 pseudo-headers. In a gRPC trailers-only
 *     response, they contain {@code grpc-status}
 * @param body the complete body; empty if {@code stream} is set
 * @param trailers the trailers of a complete body; empty if {@code stream} is set
 * @param stream the whole body as a stream, or null if the body is complete
 * @param server the server that has responded, or null for the stored response of a step
 */
public record UpstreamResponse(
    int status,
    HttpHeaders headers,
    ByteString body,
    HttpHeaders trailers,
    @Nullable ResponseStream stream,
    @Nullable UpstreamSettings server) {}
