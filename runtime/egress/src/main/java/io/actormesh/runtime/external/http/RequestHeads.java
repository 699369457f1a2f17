package io.actormesh.runtime.external.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Validates the head of a request, and converts it to Netty's model. */
final class RequestHeads {

  private static final AsciiString KEEP_ALIVE = AsciiString.cached("keep-alive");
  private static final AsciiString PROXY_CONNECTION = AsciiString.cached("proxy-connection");

  private RequestHeads() {}

  /** Returns the reason why the request cannot be sent, or null if it is valid. */
  static @Nullable String problem(UpstreamRequest request) {
    String method = request.method();
    if (!isToken(method) || method.equals("CONNECT")) {
      return "the method must be an HTTP token other than CONNECT";
    }
    String target = request.target();
    if (!target.startsWith("/")) {
      return "the path must start with /";
    }
    for (int i = 0; i < target.length(); i++) {
      if (target.charAt(i) <= ' ' || target.charAt(i) > '~') {
        return "the path has a character at index " + i + " that must be percent-encoded";
      }
    }
    return problem(request.headers());
  }

  /** Returns the reason why the headers or trailers cannot be sent, or null if they are valid. */
  static @Nullable String problem(HttpHeaders headers) {
    for (var fields = headers.iteratorCharSequence(); fields.hasNext(); ) {
      Map.Entry<CharSequence, CharSequence> field = fields.next();
      if (!isToken(field.getKey())) {
        return "a header name is not an HTTP token";
      }
      if (HttpHeaderValidationUtil.validateValidHeaderValue(field.getValue()) >= 0) {
        return "the value of the header " + field.getKey() + " has an illegal character";
      }
    }
    return null;
  }

  /** Returns the length of the request body, or -1 if it is unknown or need not be declared. */
  static long contentLength(UpstreamRequest request) {
    if (request.stream() != null) {
      String declared = request.headers().get(HttpHeaderNames.CONTENT_LENGTH);
      try {
        return declared == null ? -1 : Math.max(-1, Long.parseLong(declared));
      } catch (NumberFormatException invalid) {
        return -1;
      }
    }
    return switch (request.method()) {
      case "POST", "PUT", "PATCH" -> request.body().size();
      default -> request.body().isEmpty() ? -1 : request.body().size();
    };
  }

  /**
   * Returns an HTTP/1.1 request, with its body unless that is streamed.
   *
   * @param origin the scheme and authority for the absolute form of the target, or an empty string
   */
  @SuppressWarnings(
      "deprecation") // Older versions of Netty 4.1 lack the constructor's replacement.
  static HttpRequest http1(UpstreamRequest request, String origin, String defaultAuthority) {
    HttpHeaders headers = new DefaultHttpHeaders(false);
    headers.add(HttpHeaderNames.HOST, authority(request, defaultAuthority));
    copy(request.headers(), headers::add);
    if (acceptsTrailers(request)) {
      headers.add("te", "trailers").add("connection", "te");
    }
    long length = contentLength(request);
    if (request.isUpgrade()) {
      headers.add("upgrade", "websocket").add("connection", "upgrade");
    } else if (length >= 0) {
      headers.add(HttpHeaderNames.CONTENT_LENGTH, length);
    } else if (request.stream() != null) {
      headers.add(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
    }
    HttpMethod method = HttpMethod.valueOf(request.method());
    String target = origin + request.target();
    if (request.stream() != null) {
      return new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, target, headers);
    }
    ByteBuf body = Unpooled.wrappedBuffer(request.body().toArrayUnsafe());
    return new DefaultFullHttpRequest(
        HttpVersion.HTTP_1_1, method, target, body, headers, EmptyHttpHeaders.INSTANCE);
  }

  /** Returns the end of a streamed body. Netty omits the trailers unless the body is chunked. */
  static LastHttpContent http1Trailers(HttpHeaders trailers) {
    LastHttpContent end = new DefaultLastHttpContent();
    copy(trailers.copy().remove(HttpHeaderNames.TRAILER), end.trailingHeaders()::add);
    return end;
  }

  static Http2Headers http2(UpstreamRequest request, String scheme, String defaultAuthority) {
    Http2Headers headers =
        new DefaultHttp2Headers(false)
            .method(request.method())
            .scheme(scheme)
            .authority(authority(request, defaultAuthority))
            .path(request.target());
    copy(request.headers(), (name, value) -> headers.add(lowercase(name), value));
    if (acceptsTrailers(request)) {
      headers.add(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS);
    }
    long length = contentLength(request);
    if (length >= 0) {
      headers.add(HttpHeaderNames.CONTENT_LENGTH, Long.toString(length));
    }
    return headers;
  }

  static Http2Headers http2Trailers(HttpHeaders trailers) {
    Http2Headers headers = new DefaultHttp2Headers(false);
    copy(trailers, (name, value) -> headers.add(lowercase(name), value));
    return headers;
  }

  private static void copy(HttpHeaders source, BiConsumer<CharSequence, CharSequence> target) {
    for (var fields = source.iteratorCharSequence(); fields.hasNext(); ) {
      Map.Entry<CharSequence, CharSequence> field = fields.next();
      if (!isSetByTransport(field.getKey())) {
        target.accept(field.getKey(), field.getValue());
      }
    }
  }

  private static boolean isSetByTransport(CharSequence name) {
    return HttpHeaderNames.HOST.contentEqualsIgnoreCase(name)
        || HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name)
        || HttpHeaderNames.TRANSFER_ENCODING.contentEqualsIgnoreCase(name)
        || HttpHeaderNames.CONNECTION.contentEqualsIgnoreCase(name)
        || HttpHeaderNames.UPGRADE.contentEqualsIgnoreCase(name)
        || HttpHeaderNames.TE.contentEqualsIgnoreCase(name)
        || KEEP_ALIVE.contentEqualsIgnoreCase(name)
        || PROXY_CONNECTION.contentEqualsIgnoreCase(name);
  }

  private static boolean acceptsTrailers(UpstreamRequest request) {
    return request.headers().containsValue(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS, true);
  }

  static String authority(UpstreamRequest request, String defaultAuthority) {
    return request.headers().get(HttpHeaderNames.HOST, defaultAuthority);
  }

  private static AsciiString lowercase(CharSequence name) {
    return AsciiString.of(name).toLowerCase();
  }

  private static boolean isToken(CharSequence text) {
    return !text.isEmpty() && HttpHeaderValidationUtil.validateToken(text) < 0;
  }
}
