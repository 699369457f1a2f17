package io.actormesh.runtime.ingress.auth;

import io.actormesh.runtime.config.ProxyRouteSettings;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A pattern that selects the routes to which an access rule applies. It has the form {@code GET
 * /orders/*}, {@code /orders/*} (any method) or {@code service/operation}, where {@code *} matches
 * any text.
 */
record RoutePattern(String text, Pattern method, Pattern target, PathGlob path, boolean byPath) {

  private static final List<String> METHODS =
      List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE", "CONNECT");

  static RoutePattern of(String text) {
    int space = text.indexOf(' ');
    String method = space < 0 ? "*" : text.substring(0, space);
    String target = text.substring(space + 1).strip();
    boolean byPath = space >= 0 || target.startsWith("/");
    return new RoutePattern(text, glob(method), glob(target), new PathGlob(target), byPath);
  }

  boolean matches(GuardedRoute route) {
    String name = byPath ? route.template() : route.service() + "/" + route.operation();
    return method.matcher(route.method()).matches() && target.matcher(name).matches();
  }

  /**
   * Returns whether this pattern matches a request to the application's Pekko HTTP routes. A
   * pattern for GET also matches HEAD, because GET routes serve HEAD requests.
   */
  boolean matches(String requestMethod, String requestPath) {
    return matchesSomePath(requestMethod) && (!byPath || path.matches(requestPath));
  }

  /** Returns whether this pattern matches a request with the given method and a suitable path. */
  boolean matchesSomePath(String requestMethod) {
    if (!byPath) {
      return matchesEveryOperation();
    }
    return method.matcher(requestMethod).matches()
        || (requestMethod.equals("HEAD") && method.matcher("GET").matches());
  }

  /** Returns the pattern for paths that {@link ProxiedPath#foldCase} has converted. */
  RoutePattern foldCase() {
    return new RoutePattern(
        text, method, target, new PathGlob(ProxiedPath.foldCase(path.pattern())), byPath);
  }

  /** Returns whether this pattern has the form {@code service/operation} and matches the names. */
  boolean matchesOperation(String service, String operation) {
    return !byPath && target.matcher(service + "/" + operation).matches();
  }

  /** Returns whether this pattern can match a request to the application's Pekko HTTP routes. */
  boolean mayMatchRequests() {
    if (!byPath) {
      return matchesEveryOperation();
    }
    String pathText = text.substring(text.indexOf(' ') + 1).strip();
    return (pathText.startsWith("/") || pathText.startsWith("*"))
        && METHODS.stream().anyMatch(name -> method.matcher(name).matches());
  }

  /** Returns whether this pattern can match a request of a proxy route. */
  boolean mayMatch(ProxyRouteSettings route) {
    if (!byPath) {
      int slash = text.indexOf('/');
      return route.grpc()
          ? glob(slash < 0 ? text : text.substring(0, slash)).matcher(route.service()).matches()
              && (slash > 0 || text.endsWith("*"))
          : METHODS.stream().anyMatch(name -> matchesOperation(route.service(), name));
    }
    String pathText = text.substring(text.indexOf(' ') + 1).strip();
    String literal = pathText.split("[*{]", 2)[0];
    boolean overlaps =
        (literal + '/').startsWith(route.prefix() + '/')
            || (literal.length() < pathText.length() && route.prefix().startsWith(literal));
    return overlaps && mayMatchRequests();
  }

  /** Returns whether the pattern has only wildcards for both the service and the operation. */
  private boolean matchesEveryOperation() {
    return target.matcher("/").matches();
  }

  private static Pattern glob(String text) {
    return Pattern.compile(
        Arrays.stream(text.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
  }
}
