package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.request.Cors;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.PathText;
import io.actormesh.runtime.ingress.stream.WebSocketProtocols;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * Extracts authentication tokens from requests sent by a browser's {@code EventSource} or {@code
 * WebSocket}. These APIs cannot set an {@code Authorization} header, so the token is passed in
 * other ways, which are accepted only in GET requests to streaming routes. Immutable.
 */
final class BrowserTokens {

  private final IngressSecurity.BrowserTokens settings;
  private final Cors cors;

  BrowserTokens(IngressSecurity security) {
    this.settings = security.auth().browser();
    this.cors = new Cors(security.cors());
  }

  /**
   * Returns the first token found in the WebSocket subprotocol, the query parameter or the cookie,
   * checked in that order.
   */
  Optional<String> find(RequestExchange exchange) {
    HttpRequest request = exchange.request;
    if (request.method() != HttpMethods.GET) {
      return Optional.empty();
    }
    return fromSubprotocol(exchange)
        .or(() -> fromQuery(request))
        .or(() -> fromCookie(request).filter(token -> cors.mayUseCookies(request)));
  }

  /**
   * Returns whether the request contains the token cookie but comes from a page that is not allowed
   * to use it.
   */
  boolean hasCrossSiteCookie(HttpRequest request) {
    return fromCookie(request).isPresent() && !cors.mayUseCookies(request);
  }

  /** Returns whether another site may have caused a request that writes or opens a WebSocket. */
  boolean mayBeForged(RequestExchange exchange) {
    // Browsers add one of these headers to every such request.
    boolean fromBrowser =
        exchange.request.getHeader("origin").isPresent()
            || exchange.request.getHeader("sec-fetch-site").isPresent();
    return fromBrowser
        && (exchange.head.webSocket() || !exchange.request.method().isSafe())
        && !cors.mayUseCookies(exchange.request);
  }

  private Optional<String> fromSubprotocol(RequestExchange exchange) {
    return settings.subprotocol() && exchange.head.webSocket()
        ? WebSocketProtocols.token(exchange.request)
        : Optional.empty();
  }

  private Optional<String> fromQuery(HttpRequest request) {
    if (settings.queryParameter().isEmpty()) {
      return Optional.empty();
    }
    return PathText.query(request.getUri().rawQueryString().orElse(""))
        .getOrDefault(settings.queryParameter().get(), List.of())
        .stream()
        .findFirst();
  }

  private Optional<String> fromCookie(HttpRequest request) {
    if (settings.cookie().isEmpty()) {
      return Optional.empty();
    }
    String prefix = settings.cookie().get() + "=";
    return request.getHeader("Cookie").stream()
        .flatMap(header -> Arrays.stream(header.value().split(";", -1)))
        .map(String::strip)
        .filter(cookie -> cookie.startsWith(prefix) && cookie.length() > prefix.length())
        .map(cookie -> cookie.substring(prefix.length()))
        .findFirst();
  }
}
