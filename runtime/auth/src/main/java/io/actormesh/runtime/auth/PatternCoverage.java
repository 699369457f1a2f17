package io.actormesh.runtime.auth;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides whether one route pattern matches everything that another one matches. Patterns of the
 * same form are compared as text. An operation and a path are compared by the declared routes that
 * they match. Thread-safe.
 */
final class PatternCoverage implements MatchedRules.Coverage {

  private record Pair(RoutePattern outer, RoutePattern inner) {}

  private final Collection<GuardedRoute> routes;

  /** The results for the pairs that have matched the same request, which the rules bound. */
  private final Map<Pair, Boolean> results = new ConcurrentHashMap<>();

  PatternCoverage(Collection<GuardedRoute> routes) {
    this.routes = routes;
  }

  @Override
  public boolean covers(RoutePattern outer, RoutePattern inner) {
    Pair pair = new Pair(outer, inner);
    Boolean result = results.get(pair);
    if (result == null) {
      result = outer.coversAsText(inner) || coversByRoutes(outer, inner);
      results.put(pair, result);
    }
    return result;
  }

  /**
   * Returns whether the inner pattern is narrower on this node. A broad pattern that happens to
   * match only the routes of a restricted operation must not count as an exception for them.
   */
  private boolean coversByRoutes(RoutePattern outer, RoutePattern inner) {
    if (inner.isCatchAll()
        || (inner.hasWildcard() && inner.byPath() == outer.byPath())
        || !includesRoutes(outer, inner)) {
      return false;
    }
    return (outer.hasWildcard() && !inner.hasWildcard())
        || routes.stream()
            .anyMatch(route -> outer.matchesDeclaration(route) && !inner.matchesDeclaration(route));
  }

  /** Returns whether the inner pattern matches declared routes, and the outer one all of them. */
  boolean includesRoutes(RoutePattern outer, RoutePattern inner) {
    List<GuardedRoute> matched =
        routes.stream()
            .filter(route -> inner.matchesDeclaration(route) || inner.dependsOnRequest(route))
            .toList();
    return !matched.isEmpty() && matched.stream().allMatch(outer::matchesDeclaration);
  }

  /**
   * Returns the coverage for the requests of a proxy route. It declares no routes, so an operation
   * and a path are compared through its prefix.
   */
  MatchedRules.Coverage below(String prefix) {
    return (outer, inner) -> {
      if (outer.byPath() == inner.byPath()) {
        return covers(outer, inner);
      }
      if (inner.byPath()) {
        return outer.isUniversal() || (outer.namesWholeService() && inner.isBelow(prefix));
      }
      return outer.isUniversal() || (outer.coversPrefix(prefix) && !inner.namesWholeService());
    };
  }
}
