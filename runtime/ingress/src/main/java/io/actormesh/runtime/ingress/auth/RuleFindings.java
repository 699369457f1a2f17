package io.actormesh.runtime.ingress.auth;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.remote.ClusterProtocol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the access rules of the ingress that cover less than they appear to. */
public final class RuleFindings {

  /** The routes that the ingress and its extensions serve in addition to those of the contracts. */
  private static final List<GuardedRoute> BUILT_IN =
      List.of(
          builtIn("GET", "/openapi.json"),
          builtIn("GET", "/docs"),
          builtIn("GET", "/docs/{file}"),
          builtIn("GET", "/grpc/{package}/v1/{file}.proto"),
          builtIn("POST", "/grpc.health.v1.Health/Check"),
          builtIn("POST", "/grpc.health.v1.Health/Watch"),
          builtIn("POST", "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo"),
          builtIn("POST", "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo"),
          builtIn("POST", ClusterProtocol.CALL_PATH),
          builtIn("POST", ClusterProtocol.STREAM_PATH));

  private final IngressSecurity settings;
  private final Collection<GuardedRoute> routes;
  private final List<RouteRule> rules;
  private final boolean applicationRoutes;

  /**
   * Creates the check.
   *
   * @param applicationRoutes whether the node serves Pekko HTTP routes. Their paths are unknown, so
   *     any path pattern may match them
   */
  public RuleFindings(
      IngressSecurity settings, Collection<GuardedRoute> routes, boolean applicationRoutes) {
    this.settings = settings;
    this.routes = routes;
    this.rules = RouteRule.compile(settings, routes);
    this.applicationRoutes = applicationRoutes;
  }

  private static GuardedRoute builtIn(String method, String template) {
    return new GuardedRoute(method, template, "", "");
  }

  /** Returns an error for each pattern that can match no request, which is probably a typo. */
  public List<Finding> errors(List<ProxyRouteSettings> proxied) {
    List<Finding> findings = new ArrayList<>();
    for (RouteRule rule : rules) {
      for (RoutePattern pattern : rule.patterns()) {
        boolean mayMatch =
            (applicationRoutes && pattern.mayMatchRequests())
                || proxied.stream().anyMatch(pattern::mayMatch)
                || Stream.concat(routes.stream(), BUILT_IN.stream())
                    .anyMatch(
                        route ->
                            pattern.matchesDeclaration(route) || pattern.dependsOnRequest(route));
        if (!mayMatch) {
          findings.add(
              Finding.error(
                  rule.key(),
                  "",
                  "'" + pattern.text() + "' matches no route that this node exposes",
                  "Use the method and path of a route, or the form service/operation"));
        }
      }
    }
    return findings;
  }

  /**
   * Returns a sentence for each way in which a request is exempt from a rule or from the default.
   *
   * @param exported the services that other clusters can call
   * @param external the names of the external services
   * @param guarded tests whether a service has deny rules of its own, which cover all its callers
   */
  public List<String> exemptions(
      Set<String> exported, Set<String> external, Predicate<String> guarded) {
    List<RoutePattern> denied =
        rules.stream()
            .filter(rule -> !rule.allow())
            .flatMap(rule -> rule.patterns().stream())
            .toList();
    Set<String> sentences = new LinkedHashSet<>();
    if (denied.stream().anyMatch(RoutePattern::isCatchAll)) {
      sentences.add(
          "An ingress rule that denies all routes does not cover gRPC health checks or calls from"
              + " other clusters. To deny them, name their paths in a rule.");
    } else if (!settings.access().allowed()) {
      sentences.add(
          "ingress.access.default does not cover the API descriptions, gRPC health checks or calls"
              + " from other clusters. To deny them, name their paths in a rule.");
    }
    for (RoutePattern pattern : denied) {
      String service = pattern.text().split("/", 2)[0];
      if (applicationRoutes && external.contains(service) && !guarded.test(service)) {
        sentences.add(uncoveredCalls(service));
      }
      for (GuardedRoute route : routes) {
        if (pattern.skips(route)
            && denied.stream().noneMatch(other -> other.matchesDeclaration(route))) {
          sentences.add(
              "The ingress rule for '"
                  + pattern.text()
                  + "' does not cover the separate route "
                  + route.method()
                  + " "
                  + route.template()
                  + ". To deny that route, add it to the rule.");
        } else if (!pattern.byPath()
            && !pattern.isCatchAll()
            && pattern.matchesDeclaration(route)
            && !guarded.test(route.service())
            && (applicationRoutes || exported.contains(route.service()))) {
          sentences.add(uncoveredCalls(route.service()));
        }
      }
    }
    return List.copyOf(sentences);
  }

  private static String uncoveredCalls(String service) {
    return "The ingress rules for "
        + service
        + " do not cover calls from Pekko HTTP routes, other clusters or the clients of plain handlers. To deny those calls, use"
        + " services."
        + service
        + ".access.rules.";
  }
}
