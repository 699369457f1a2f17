package io.actormesh.runtime.external.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A request to an upstream. The transport does not modify it, so a request with a complete body can
 * be sent any number of times.
 *
 * @param target the path and query, already percent-encoded
 * @param headers the end-to-end headers. {@code Host} overrides the default authority. The
 *     transport ignores connection-specific headers other than {@code TE: trailers} and those of an
 *     {@linkplain #isUpgrade upgrade}, and uses {@code Content-Length} only for a streamed body
 * @param body the complete body; ignored if {@code stream} is set
 * @param stream the streamed body, or null. The transport subscribes only when it writes the
 *     request to a connection, so the body is still unread after a failed connection attempt
 * @param idempotent whether the transport may send the request again if the server closes a reused
 *     HTTP/1.1 connection without responding
 * @param aggregateLimit the maximum size in bytes of a response body that is collected in memory,
 *     or {@link #STREAM_RESPONSE}
 */
public record UpstreamRequest(
    String method,
    String target,
    HttpHeaders headers,
    ByteString body,
    @Nullable StreamedBody stream,
    boolean idempotent,
    long aggregateLimit) {

  /**
   * The {@code aggregateLimit} that delivers a response as soon as its headers arrive. The body is
   * still complete if it arrives in the same read as the headers.
   */
  public static final long STREAM_RESPONSE = -1;

  /**
   * Returns whether this is a WebSocket handshake, which requires HTTP/1.1. After status 101, the
   * streamed bodies carry the bytes of the connection in both directions.
   */
  public boolean isUpgrade() {
    return stream != null
        && headers.contains(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
  }

  /** Returns a copy of this request with other headers. */
  public UpstreamRequest withHeaders(HttpHeaders newHeaders) {
    return new UpstreamRequest(
        method, target, newHeaders, body, stream, idempotent, aggregateLimit);
  }

  /** Returns whether RFC 9110 defines the method as idempotent. */
  public static boolean isIdempotent(String method) {
    return switch (method) {
      case "GET", "HEAD", "OPTIONS", "TRACE", "PUT", "DELETE" -> true;
      default -> false;
    };
  }
}
