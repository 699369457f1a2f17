package io.actormesh.runtime.ingress.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Converts the status and headers of a Pekko HTTP response to Netty's model. */
final class ResponseHead {

  private static final int OK = 200;
  private static final int NO_CONTENT = 204;
  private static final int NOT_MODIFIED = 304;

  private ResponseHead() {}

  static HttpResponseStatus status(HttpResponse response) {
    HttpResponseStatus status = HttpResponseStatus.valueOf(response.status().intValue());
    return status.reasonPhrase().equals(response.status().reason())
        ? status
        : new HttpResponseStatus(status.code(), response.status().reason());
  }

  static FullHttpResponse full(HttpResponse response, HttpHeaders headers, ByteBuf content) {
    return new DefaultFullHttpResponse(
        HttpVersion.HTTP_1_1, status(response), content, headers, EmptyHttpHeaders.INSTANCE);
  }

  /** Returns the HTTP/1.1 headers of a response, except for {@code Connection}. */
  static HttpHeaders http1(HttpResponse response, DateHeader dates, OptionalLong length) {
    HttpHeaders headers = newUnvalidatedHeaders();
    for (HttpHeader header : response.getHeaders()) {
      headers.add(header.name(), requireSingleLine(header.value()));
    }
    headers.remove("Transfer-Encoding").set("Date", dates.now());
    if (hasBody(response)) {
      if (hasContentType(response, length)) {
        headers.set("Content-Type", contentType(response));
      }
      length.ifPresent(bytes -> headers.set("Content-Length", Long.toString(bytes)));
    }
    return headers;
  }

  /**
   * Creates an empty header collection with Netty's validation disabled, because this class
   * validates the values itself. Netty 4.2 deprecates the constructor used here, but its
   * replacement is missing from the Netty 4.1 versions that some applications use.
   */
  @SuppressWarnings("deprecation")
  private static HttpHeaders newUnvalidatedHeaders() {
    return new DefaultHttpHeaders(false);
  }

  static boolean hasBody(HttpResponse response) {
    int status = response.status().intValue();
    return status >= OK && status != NO_CONTENT && status != NOT_MODIFIED;
  }

  static boolean hasContentType(HttpResponse response, OptionalLong length) {
    boolean empty = length.isPresent() && length.getAsLong() == 0;
    return !empty && response.entity().getContentType() != ContentTypes.NO_CONTENT_TYPE;
  }

  static String contentType(HttpResponse response) {
    ContentType type = response.entity().getContentType();
    return type == ContentTypes.APPLICATION_JSON ? "application/json" : type.toString();
  }

  /**
   * Rejects a header value that contains a line break, to prevent header injection. This also
   * applies to HTTP/2, because a proxy may convert the response to HTTP/1.1.
   */
  static String requireSingleLine(String value) {
    if (value.indexOf('\n') >= 0 || value.indexOf('\r') >= 0) {
      throw new IllegalArgumentException("A response header value must not contain CR or LF");
    }
    return value;
  }
}
