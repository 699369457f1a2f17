package io.actormesh.runtime.ingress.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.config.RequestMatch;
import io.actormesh.runtime.ingress.request.RequestExchange;
import java.net.URLDecoder;
import java.util.Map;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.jspecify.annotations.Nullable;

/** Tests the method, the headers and the query of a request. */
final class MatchConditions {

  private MatchConditions() {}

  /** Returns the HTTP method, or the method of a gRPC call. */
  static String operation(RequestExchange exchange, String path) {
    return exchange.isGrpc()
        ? path.substring(path.lastIndexOf('/') + 1)
        : exchange.request.method().value();
  }

  /**
   * Returns whether a request meets the conditions other than the path.
   *
   * @param answersPreflight whether the route has CORS settings. It then matches a preflight
   *     request by the announced method, and without the headers, whose values are not announced
   */
  static boolean test(
      RequestMatch match, RequestExchange exchange, String path, boolean answersPreflight) {
    if (match.isUnconditional()) {
      return true;
    }
    String method = operation(exchange, path);
    String announced = answersPreflight ? announcedMethod(exchange) : null;
    return (match.method().isEmpty()
            || match.method().equals(requireNonNullElse(announced, method)))
        && (announced != null || allEqual(match.headers(), name -> header(exchange, name)))
        && allEqual(match.query(), name -> parameter(exchange.client().target(), name));
  }

  /** Returns the method that a preflight request announces, or null for any other request. */
  static @Nullable String announcedMethod(RequestExchange exchange) {
    return exchange.request.method().value().equals("OPTIONS") && header(exchange, "origin") != null
        ? header(exchange, "access-control-request-method")
        : null;
  }

  private static boolean allEqual(
      Map<String, String> expected, Function<String, @Nullable String> actual) {
    return expected.entrySet().stream()
        .allMatch(each -> each.getValue().equals(actual.apply(each.getKey())));
  }

  /** Returns the value of a header, with repeated fields combined, or null if it is absent. */
  private static @Nullable String header(RequestExchange exchange, String lowercaseName) {
    if (lowercaseName.equals("content-type")) {
      return exchange.client().contentType();
    }
    String value = null;
    for (HttpHeader header : exchange.request.getHeaders()) {
      if (header.is(lowercaseName)) {
        value = value == null ? header.value() : value + ',' + header.value();
      }
    }
    return value;
  }

  /** Returns the first value of a query parameter, or null if it is absent. */
  private static @Nullable String parameter(String target, String name) {
    int start = target.indexOf('?');
    for (String pair : (start < 0 ? "" : target.substring(start + 1)).split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (decode(parts[0]).equals(name)) {
        return parts.length == 1 ? "" : decode(parts[1]);
      }
    }
    return null;
  }

  private static String decode(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException malformed) {
      // The proxy forwards such a query, because the service may accept it.
      return text;
    }
  }
}
