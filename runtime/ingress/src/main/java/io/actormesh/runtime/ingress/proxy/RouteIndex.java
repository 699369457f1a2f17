package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.config.RequestMatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route of a request with the precedence of the Kubernetes Gateway API: by host, by path,
 * and then by method, headers and query. The time depends on the depth of the request's host and
 * path, and not on the number of routes. Immutable.
 *
 * @param <T> the type of the routes
 */
final class RouteIndex<T> {

  private static final Pattern GRPC_PATH = Pattern.compile("(/\\w[\\w.]{0,255})/\\w{1,128}");

  private static final Comparator<RequestMatch> PRECEDENCE =
      Comparator.<RequestMatch, Boolean>comparing(match -> match.method().isEmpty())
          .thenComparingInt(match -> -match.headers().size())
          .thenComparingInt(match -> -match.query().size());

  private final Map<String, PathIndex> byHost = new HashMap<>();
  private final int longestHost;

  /** Indexes routes. Among routes of equal precedence, the first one wins. */
  RouteIndex(List<T> routes, Function<T, String> host, Function<T, RequestMatch> match) {
    for (T route : routes.stream().sorted(Comparator.comparing(match, PRECEDENCE)).toList()) {
      byHost
          .computeIfAbsent(host.apply(route), absent -> new PathIndex())
          .add(match.apply(route), route);
    }
    longestHost = byHost.keySet().stream().mapToInt(String::length).max().orElse(0);
  }

  /** Returns whether any route has a host. */
  boolean dependsOnHost() {
    return longestHost > 0;
  }

  /**
   * Returns the best route, or null.
   *
   * @param conditions tests the method, the headers and the query of a route
   */
  @Nullable T find(String host, String path, boolean grpc, Predicate<T> conditions) {
    T found = null;
    String name = host.toLowerCase(Locale.ROOT);
    name = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    if (!name.isEmpty()) {
      found = ofHost(name, path, grpc, conditions);
    }
    int dot = name.indexOf('.', Math.max(1, name.length() - longestHost));
    for (; found == null && dot >= 0; dot = name.indexOf('.', dot + 1)) {
      found = ofHost('*' + name.substring(dot), path, grpc, conditions);
    }
    return found == null ? ofHost("", path, grpc, conditions) : found;
  }

  private @Nullable T ofHost(String host, String path, boolean grpc, Predicate<T> conditions) {
    PathIndex paths = byHost.get(host);
    if (paths == null) {
      return null;
    }
    return grpc ? paths.findGrpc(path, conditions) : paths.find(path, conditions);
  }

  /** The routes of one host. */
  private final class PathIndex {
    private final Map<String, List<T>> exact = new HashMap<>();
    private final Map<String, List<T>> prefixes = new HashMap<>();
    private final Map<String, List<T>> services = new HashMap<>();
    private int longestPrefix;

    void add(RequestMatch match, T route) {
      Map<String, List<T>> routes =
          switch (match.kind()) {
            case EXACT -> exact;
            case PREFIX -> prefixes;
            case GRPC -> services;
          };
      routes.computeIfAbsent(match.path(), absent -> new ArrayList<>()).add(route);
      longestPrefix = Math.max(longestPrefix, match.path().length());
    }

    @Nullable T find(String path, Predicate<T> conditions) {
      if (!path.startsWith("/")) {
        return null;
      }
      T found = first(exact.get(path), conditions);
      int end =
          path.length() <= longestPrefix ? path.length() : path.lastIndexOf('/', longestPrefix);
      for (; found == null && end >= 0; end = path.lastIndexOf('/', end - 1)) {
        found = first(prefixes.get(path.substring(0, end)), conditions);
      }
      return found;
    }

    @Nullable T findGrpc(String path, Predicate<T> conditions) {
      Matcher parts = GRPC_PATH.matcher(path);
      if (services.isEmpty() || !parts.matches()) {
        return null;
      }
      String service = parts.group(1);
      T found = first(services.get(service), conditions);
      for (int dot = service.lastIndexOf('.');
          found == null && dot >= 0;
          dot = service.lastIndexOf('.', dot - 1)) {
        found = first(services.get(service.substring(0, dot + 1) + '*'), conditions);
      }
      return found == null ? first(services.get("/*"), conditions) : found;
    }

    private @Nullable T first(@Nullable List<T> candidates, Predicate<T> conditions) {
      for (T route : candidates == null ? List.<T>of() : candidates) {
        if (conditions.test(route)) {
          return route;
        }
      }
      return null;
    }
  }
}
