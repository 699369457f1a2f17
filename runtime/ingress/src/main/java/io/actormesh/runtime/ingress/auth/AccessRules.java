package io.actormesh.runtime.ingress.auth;

import io.actormesh.runtime.config.IngressSecurity;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Selects the ingress's access rules that apply to a request. Immutable. */
public final class AccessRules {

  private final List<RouteRule> rules;
  private final boolean allowByDefault;
  private final boolean authenticationRequired;

  /** Compiles the access rules for an ingress whose contracts have the given routes. */
  public AccessRules(IngressSecurity settings, Collection<GuardedRoute> routes) {
    this.allowByDefault = settings.access().allowed();
    this.authenticationRequired = settings.auth().required();
    this.rules = RouteRule.compile(settings, routes);
  }

  /** Returns the rules and the default that apply to a request. */
  public RouteAccess of(GuardedRequest request) {
    return new RouteAccess(
        matching(rule -> rule.appliesTo(request)), allowByDefault, authenticationRequired);
  }

  /** Returns whether different rules can apply to different requests to a route. */
  public boolean dependOnRequest(GuardedRoute route) {
    return rules.stream()
        .flatMap(rule -> rule.patterns().stream())
        .anyMatch(pattern -> pattern.dependsOnRequest(route));
  }

  /**
   * Returns the rules for a request that is exempt from the default, such as one for an API
   * description, or null if no rule can deny it.
   */
  public @Nullable RouteAccess ofPublic(GuardedRequest request) {
    return explicit(rule -> rule.appliesTo(request));
  }

  /**
   * Returns the rules for a health check or a call from another cluster, like {@link #ofPublic}.
   * These clients have no API key or token, so a deny rule for all routes counts as a default.
   */
  public @Nullable RouteAccess ofInfrastructure(GuardedRequest request) {
    return explicit(rule -> rule.allow() ? rule.appliesTo(request) : rule.names(request));
  }

  /**
   * Returns the access rules for another way to call an operation, such as its gRPC method. A
   * caller must be allowed on every HTTP route of the operation, so that the alias exposes nothing
   * that one of them protects. A rule that matches the alias's own path can only deny access.
   *
   * @param routes the HTTP routes of the operation; if there are none, access is denied
   */
  public RouteAccess ofAlias(GuardedRoute alias, List<GuardedRoute> routes) {
    return routes.isEmpty()
        ? new RouteAccess(List.of(), false, true)
        : new RouteAccess(
            matching(rule -> rule.appliesTo(GuardedRequest.of(alias))),
            true,
            false,
            routes.stream().map(route -> of(GuardedRequest.of(route))).toList());
  }

  private @Nullable RouteAccess explicit(Predicate<RouteRule> applies) {
    List<RouteRule> applicable = matching(applies);
    return applicable.stream().allMatch(RouteRule::allow)
        ? null
        : new RouteAccess(applicable, true, false);
  }

  private List<RouteRule> matching(Predicate<RouteRule> applies) {
    return rules.stream().filter(applies).toList();
  }
}
