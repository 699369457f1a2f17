package io.actormesh.runtime.ingress.auth;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.config.ProxyRouteSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** Evaluates the access rules for routes. Immutable. */
public final class AccessRules {

  private record Rule(
      String path,
      boolean allow,
      List<CallerPattern> callers,
      List<RoutePattern> routes,
      List<RoutePattern> caseFoldedRoutes) {

    Rule(String path, boolean allow, List<CallerPattern> callers, List<RoutePattern> routes) {
      this(path, allow, callers, routes, routes.stream().map(RoutePattern::foldCase).toList());
    }

    boolean appliesTo(GuardedRoute route) {
      return routes.stream().anyMatch(pattern -> pattern.matches(route));
    }

    boolean appliesTo(GuardedRequest request) {
      String method = request.method();
      if (allow) {
        // Normalization never grants access.
        return matches(method, request.path());
      }
      String normalized = request.normalizedPath();
      return matches(method, request.path())
          || matches(method, normalized)
          || (!normalized.equals("/") && matches(method, normalized + '/'));
    }

    boolean appliesTo(GuardedRequest request, ProxiedPath proxied) {
      String method = request.method();
      if (proxied.ambiguous()) {
        return !allow && routes.stream().anyMatch(pattern -> pattern.matchesSomePath(method));
      }
      if (allow) {
        return appliesTo(request)
            && proxied.interpretations().stream().allMatch(variant -> matches(method, variant));
      }
      return appliesTo(request)
          || proxied.aliases().stream().anyMatch(alias -> matchesIgnoringCase(method, alias));
    }

    private boolean matchesIgnoringCase(String method, String foldedPath) {
      return caseFoldedRoutes.stream().anyMatch(pattern -> pattern.matches(method, foldedPath));
    }

    private boolean matches(String method, String requestPath) {
      return routes.stream().anyMatch(pattern -> pattern.matches(method, requestPath));
    }
  }

  private final List<Rule> rules;
  private final boolean allowByDefault;
  private final boolean authenticationRequired;

  /** Compiles the access rules in the given settings. */
  public AccessRules(IngressSecurity settings) {
    this.allowByDefault = settings.access().allowed();
    this.authenticationRequired = settings.auth().required();
    this.rules =
        settings.access().rules().stream()
            .map(
                rule ->
                    new Rule(
                        rule.path(),
                        rule.allow(),
                        rule.callers().stream().map(CallerPattern::of).toList(),
                        rule.routes().stream().map(RoutePattern::of).toList()))
            .toList();
  }

  /**
   * Returns a finding for each route pattern that matches none of the routes. Such a pattern has no
   * effect and is probably a typo.
   *
   * @param applicationRoutes whether the node serves Pekko HTTP routes. Their paths are unknown, so
   *     any path pattern may match them
   */
  public List<Finding> findings(Collection<GuardedRoute> routes, boolean applicationRoutes) {
    return findings(routes, applicationRoutes, List.of());
  }

  /** Returns the findings for a node that also has proxy routes. */
  public List<Finding> findings(
      Collection<GuardedRoute> routes,
      boolean applicationRoutes,
      List<ProxyRouteSettings> proxied) {
    List<Finding> findings = new ArrayList<>();
    for (Rule rule : rules) {
      for (RoutePattern pattern : rule.routes()) {
        boolean unverifiable =
            (applicationRoutes && pattern.mayMatchRequests())
                || proxied.stream().anyMatch(pattern::mayMatch);
        if (!unverifiable && routes.stream().noneMatch(pattern::matches)) {
          findings.add(
              Finding.error(
                  rule.path(),
                  "",
                  "'" + pattern.text() + "' matches no route that this node exposes",
                  "Use the method and path template as declared, or the form service/operation"));
        }
      }
    }
    return findings;
  }

  /**
   * Returns the access rules that apply to a route. Callers should compute the result once per
   * route and cache it.
   */
  public RouteAccess of(GuardedRoute route) {
    return matching(rule -> rule.appliesTo(route));
  }

  /** Returns the access rules that apply to a request to the application's Pekko HTTP routes. */
  public RouteAccess of(GuardedRequest request) {
    return matching(rule -> rule.appliesTo(request));
  }

  /**
   * Returns the access rules that match either the path of a request or the operation that it
   * calls.
   *
   * @param service the called service, or an empty string if the request calls none
   */
  public RouteAccess of(GuardedRequest request, String service, String operation) {
    return matching(
        rule ->
            rule.appliesTo(request)
                || (!service.isEmpty()
                    && rule.routes().stream()
                        .anyMatch(pattern -> pattern.matchesOperation(service, operation))));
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
            steps(rule -> rule.appliesTo(alias)),
            true,
            false,
            routes.stream().map(this::of).toList());
  }

  /**
   * Returns the access rules for a request that is proxied to an external service.
   *
   * @param target the path and query in the encoding that the service receives
   */
  public RouteAccess ofProxied(
      HttpRequest request, String target, String service, String operation) {
    if (rules.isEmpty()) {
      return new RouteAccess(List.of(), allowByDefault, authenticationRequired);
    }
    GuardedRequest guarded = GuardedRequest.of(request);
    ProxiedPath path = ProxiedPath.of(target);
    // The operation of an HTTP request is its method, and a rule for GET also covers HEAD.
    String implied = guarded.method().equals("HEAD") ? "GET" : operation;
    return matching(
        rule ->
            rule.appliesTo(guarded, path)
                || rule.routes().stream()
                    .anyMatch(
                        pattern ->
                            pattern.matchesOperation(service, operation)
                                || pattern.matchesOperation(service, implied)));
  }

  private RouteAccess matching(Predicate<Rule> applies) {
    return new RouteAccess(steps(applies), allowByDefault, authenticationRequired);
  }

  private List<RouteAccess.Step> steps(Predicate<Rule> applies) {
    return rules.stream()
        .filter(applies)
        .map(rule -> new RouteAccess.Step(rule.allow(), rule.callers()))
        .toList();
  }
}
