package io.actormesh.runtime.ingress.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.config.RequestMatch;
import io.actormesh.runtime.ingress.request.RequestExchange;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.jspecify.annotations.Nullable;

/**
 * Expresses the method, the headers and the query of routes and requests as conditions. A request
 * matches a route if it meets all conditions of one of the route's alternatives. Immutable.
 */
final class MatchConditions {
  enum Kind {
    METHOD,
    HEADER,
    QUERY,
    ANNOUNCED_METHOD,
    PREFLIGHT
  }

  record Condition(Kind kind, String name, String value) {}

  private static final Condition PREFLIGHT = new Condition(Kind.PREFLIGHT, "", "true");
  private static final Condition NOT_PREFLIGHT = new Condition(Kind.PREFLIGHT, "", "false");

  private final Set<String> headerNames = new HashSet<>();
  private final Set<String> parameterNames = new HashSet<>();

  MatchConditions(List<RequestMatch> routes) {
    for (RequestMatch route : routes) {
      headerNames.addAll(route.headers().keySet());
      parameterNames.addAll(route.query().keySet());
    }
  }

  /** Returns the HTTP method, or the method of a gRPC call. */
  static String operation(RequestExchange exchange, String path) {
    return exchange.isGrpc()
        ? path.substring(path.lastIndexOf('/') + 1)
        : exchange.request.method().value();
  }

  /**
   * Returns the alternatives of a route.
   *
   * @param answersPreflight whether the route has CORS settings. It then matches a preflight
   *     request by the announced method, and without the headers, whose values are not announced
   */
  static List<List<Condition>> alternatives(RequestMatch match, boolean answersPreflight) {
    List<Condition> regular = new ArrayList<>();
    List<Condition> preflight = new ArrayList<>();
    if (!match.method().isEmpty()) {
      regular.add(new Condition(Kind.METHOD, "", match.method()));
      preflight.add(new Condition(Kind.ANNOUNCED_METHOD, "", match.method()));
    }
    add(Kind.HEADER, new TreeMap<>(match.headers()), regular);
    add(Kind.QUERY, new TreeMap<>(match.query()), regular);
    if (!answersPreflight || match.isUnconditional()) {
      return List.of(regular);
    }
    add(Kind.QUERY, new TreeMap<>(match.query()), preflight);
    regular.add(0, NOT_PREFLIGHT);
    preflight.add(0, PREFLIGHT);
    return List.of(regular, preflight);
  }

  /**
   * Returns the conditions that a request meets, without the headers and parameters that no route
   * tests. Repeated header fields are combined, and a repeated parameter has its first value.
   *
   * @param operation the result of {@link #operation}
   * @param target the request target as the client has sent it
   */
  List<Condition> metBy(
      HttpRequest request, String operation, @Nullable String contentType, String target) {
    List<Condition> met = new ArrayList<>();
    met.add(new Condition(Kind.METHOD, "", operation));
    String announced = announcedMethod(request);
    met.add(announced == null ? NOT_PREFLIGHT : PREFLIGHT);
    if (announced != null) {
      met.add(new Condition(Kind.ANNOUNCED_METHOD, "", announced));
    }
    if (!headerNames.isEmpty()) {
      Map<String, String> headers = headers(request, headerNames);
      headers.compute("content-type", (name, ignored) -> contentType);
      add(Kind.HEADER, headers, met);
    }
    if (!parameterNames.isEmpty()) {
      add(Kind.QUERY, parameters(target), met);
    }
    return met;
  }

  private static void add(Kind kind, Map<String, String> values, List<Condition> conditions) {
    values.forEach((name, value) -> conditions.add(new Condition(kind, name, value)));
  }

  /** Returns the method that a preflight request announces, or null for any other request. */
  static @Nullable String announcedMethod(HttpRequest request) {
    if (!request.method().value().equals("OPTIONS")) {
      return null;
    }
    Map<String, String> headers =
        headers(request, Set.of("origin", "access-control-request-method"));
    return headers.containsKey("origin") ? headers.get("access-control-request-method") : null;
  }

  private static Map<String, String> headers(HttpRequest request, Set<String> lowercaseNames) {
    Map<String, String> values = new HashMap<>();
    for (HttpHeader header : request.getHeaders()) {
      if (lowercaseNames.contains(header.lowercaseName())) {
        values.merge(header.lowercaseName(), header.value(), (first, next) -> first + ',' + next);
      }
    }
    return values;
  }

  private Map<String, String> parameters(String target) {
    Map<String, String> values = new HashMap<>();
    int start = target.indexOf('?');
    for (String pair : (start < 0 ? "" : target.substring(start + 1)).split("&", -1)) {
      String[] parts = pair.split("=", 2);
      String name = decode(parts[0]);
      if (parameterNames.contains(name)) {
        values.putIfAbsent(name, parts.length == 1 ? "" : decode(parts[1]));
      }
    }
    return values;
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
