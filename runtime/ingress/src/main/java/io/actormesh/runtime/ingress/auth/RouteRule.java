package io.actormesh.runtime.ingress.auth;

import io.actormesh.runtime.config.IngressSecurity;
import java.util.Collection;
import java.util.List;

/**
 * An access rule of the ingress.
 *
 * @param key the configuration path of the rule
 */
record RouteRule(
    String key, boolean allow, List<CallerPattern> callers, List<RoutePattern> patterns) {

  static List<RouteRule> compile(IngressSecurity settings, Collection<GuardedRoute> routes) {
    return settings.access().rules().stream()
        .map(
            rule ->
                new RouteRule(
                    rule.path(),
                    rule.allow(),
                    rule.callers().stream().map(CallerPattern::of).toList(),
                    rule.routes().stream().map(text -> new RoutePattern(text, routes)).toList()))
        .toList();
  }

  boolean appliesTo(GuardedRequest request) {
    ProxiedPath proxied = request.proxied();
    if (!allow || proxied == null) {
      return matches(request);
    }
    if (proxied.ambiguous()) {
      return patterns.stream()
          .anyMatch(pattern -> !pattern.byPath() && pattern.matches(request, true));
    }
    return matches(request)
        && proxied.interpretations().stream().map(request::withPath).allMatch(this::matches);
  }

  private boolean matches(GuardedRequest request) {
    return patterns.stream().anyMatch(pattern -> pattern.matches(request, allow));
  }

  /** Returns whether a pattern other than a catch-all matches the request. */
  boolean names(GuardedRequest request) {
    return patterns.stream()
        .anyMatch(pattern -> !pattern.isCatchAll() && pattern.matches(request, allow));
  }
}
