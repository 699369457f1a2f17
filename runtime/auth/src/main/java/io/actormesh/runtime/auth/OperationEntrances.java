package io.actormesh.runtime.auth;

import java.util.ArrayList;
import java.util.List;

/**
 * The rules of an operation on all its entrances. A rule that restricts one of its routes also
 * restricts the others, its gRPC method and the calls of plain handlers. Immutable.
 *
 * <p>The rules that depend on path parameters are checked in two steps. Before the body is read,
 * only the values of the request's own route are known. When the call is created, its message has
 * the values for every route.
 */
final class OperationEntrances {

  private final List<RouteRules> routes;
  private final Fallback fallback;
  private final boolean dependsOnValues;

  /** The rules of each route that apply regardless of its parameters. */
  private final List<MatchedRules> fixed;

  OperationEntrances(List<RouteRules> routes, Fallback fallback) {
    this.routes = routes;
    this.fallback = fallback;
    this.fixed = routes.stream().map(RouteRules::forAnyRequest).toList();
    this.dependsOnValues = routes.stream().anyMatch(route -> !route.conditional.isEmpty());
  }

  /** Returns the access of a request to one of the routes, whose body has not been read. */
  RouteAccess ofRequest(GuardedRoute route, String method, List<String> values) {
    int own = indexOf(route);
    RouteRules rules = routes.get(own);
    MatchedRules matched =
        rules.conditional.isEmpty() ? fixed.get(own) : rules.forRequest(method, values);
    return caller -> {
      for (int other = 0; other < routes.size(); other++) {
        if (other != own
            && !routes.get(other).grantsByValue()
            && passesOn(other, fixed.get(other), own, matched, caller)) {
          return false;
        }
      }
      return fallback.allows(matched, caller);
    };
  }

  /**
   * Returns the access of a request that uses none of the routes and has not been read. The caller
   * must be allowed on every route, so that it gains nothing by the choice of another protocol.
   */
  RouteAccess ofAlias() {
    return caller -> {
      for (int i = 0; i < routes.size(); i++) {
        if (!routes.get(i).grantsByValue() && !fallback.allows(fixed.get(i), caller)) {
          return false;
        }
      }
      return true;
    };
  }

  /** Returns the access of a call that the ingress makes itself. */
  RouteAccess ofCall(GuardedCall call) {
    List<MatchedRules> matched = match(call);
    GuardedRoute route = call.route();
    if (route == null) {
      return caller -> matched.stream().allMatch(rules -> fallback.allows(rules, caller));
    }
    if (!dependsOnValues) {
      // The head of the request has determined the decision.
      return caller -> true;
    }
    int own = indexOf(route);
    return caller -> {
      for (int other = 0; other < routes.size(); other++) {
        if (other != own && passesOn(other, matched.get(other), own, matched.get(own), caller)) {
          return false;
        }
      }
      return !matched.get(own).restricts(caller);
    };
  }

  /** Returns whether a route restricts a call that the application makes for a client. */
  boolean restrictsHandler(GuardedCall call, AuthenticatedCaller caller) {
    List<MatchedRules> matched = match(call);
    for (int i = 0; i < routes.size(); i++) {
      boolean additional = routes.size() > 1 && routes.get(i).route.isDefault();
      if (matched
          .get(i)
          .restricts(
              caller,
              additional ? OperationEntrances::namesPath : OperationEntrances::namesCalls)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a pattern applies to the calls of a handler. A pattern for all routes has
   * already been applied to the handler's own route, where another rule has made an exception.
   */
  static boolean namesCalls(PatternRules rules) {
    return !rules.pattern.isUniversal();
  }

  private static boolean namesPath(PatternRules rules) {
    return rules.pattern.byPath() && !rules.pattern.isCatchAll();
  }

  /** Returns whether another route's restriction of a caller applies to the request's own route. */
  private boolean passesOn(
      int other,
      MatchedRules otherRules,
      int own,
      MatchedRules ownRules,
      AuthenticatedCaller caller) {
    if (!otherRules.restricts(caller)) {
      return false;
    }
    if (routes.get(own).route.isDefault()) {
      return true;
    }
    RouteRules source = routes.get(other);
    if (ownRules.firstGrant(caller, rules -> namesPath(rules) && !otherRules.contains(rules))
        != CallerIndex.NONE) {
      // The route has its own rule, which does not lift the restrictions of particular values.
      return otherRules.restricts(caller, rules -> !source.fixed.contains(rules));
    }
    // Every default route uses POST, so a rule for all POST requests is not passed on.
    return !source.route.isDefault()
        || otherRules.restricts(caller, rules -> namesPath(rules) && !ownRules.contains(rules));
  }

  private List<MatchedRules> match(GuardedCall call) {
    if (!dependsOnValues) {
      return fixed;
    }
    List<MatchedRules> matched = new ArrayList<>(routes.size());
    for (int i = 0; i < routes.size(); i++) {
      RouteRules route = routes.get(i);
      matched.add(route.conditional.isEmpty() ? fixed.get(i) : route.forCall(call));
    }
    return matched;
  }

  private int indexOf(GuardedRoute route) {
    for (int i = 0; i < routes.size(); i++) {
      if (routes.get(i).route.equals(route)) {
        return i;
      }
    }
    throw new IllegalArgumentException("route: " + route + " (expected: a declared route)");
  }
}
