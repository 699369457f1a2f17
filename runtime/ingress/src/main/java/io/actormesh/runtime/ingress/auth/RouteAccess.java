package io.actormesh.runtime.ingress.auth;

import java.util.List;

/** The access rules that apply to one route. Immutable. */
public final class RouteAccess {

  private final List<RouteRule> rules;
  private final boolean allowByDefault;
  private final boolean authenticationRequired;

  /** Further rules, each of which must also allow a caller. */
  private final List<RouteAccess> others;

  RouteAccess(List<RouteRule> rules, boolean allowByDefault, boolean authenticationRequired) {
    this(rules, allowByDefault, authenticationRequired, List.of());
  }

  RouteAccess(
      List<RouteRule> rules,
      boolean allowByDefault,
      boolean authenticationRequired,
      List<RouteAccess> others) {
    this.others = others;
    this.rules = rules;
    this.allowByDefault = allowByDefault;
    this.authenticationRequired = authenticationRequired;
  }

  /**
   * Returns whether the caller is allowed to call the route. The first matching rule decides, and
   * the default applies if no rule matches.
   */
  public boolean allows(AuthenticatedCaller caller) {
    for (int i = 0; i < others.size(); i++) {
      if (!others.get(i).allows(caller)) {
        return false;
      }
    }
    for (RouteRule rule : rules) {
      if (CallerPattern.anyMatches(rule.callers(), caller)) {
        return rule.allow();
      }
    }
    return allowByDefault && (caller.admitted() || !authenticationRequired);
  }
}
