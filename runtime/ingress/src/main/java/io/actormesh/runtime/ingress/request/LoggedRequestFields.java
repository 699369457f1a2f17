package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.ingress.http.RequestLine;
import java.net.InetAddress;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.jspecify.annotations.Nullable;

/** Extracts the request fields that are needed only for the access log and for spans. */
public final class LoggedRequestFields {

  private LoggedRequestFields() {}

  /**
   * Returns the client's IP address, taking the forwarding headers of trusted proxies into account.
   */
  static @Nullable String client(RequestExchange exchange) {
    return exchange.clientAddress().map(InetAddress::getHostAddress).orElse(null);
  }

  /** Returns the authenticated identity of the client, or null if the client is anonymous. */
  static @Nullable String caller(RequestExchange exchange) {
    return exchange.identity;
  }

  static @Nullable String userAgent(HttpRequest request) {
    return request.getHeader("User-Agent").map(header -> header.value()).orElse(null);
  }

  /**
   * Returns the request line. For a request that the HTTP parser rejected, returns the line as
   * recorded by the parser.
   */
  static RequestLine line(RequestExchange exchange) {
    HttpRequest request = exchange.request;
    return exchange.rejectedLine == null
        ? new RequestLine(
            request.method().name(),
            request.getUri().getPathString(),
            RequestLine.parameterNames(request.getUri().rawQueryString().orElse(null)),
            request.protocol().value())
        : exchange.rejectedLine;
  }
}
