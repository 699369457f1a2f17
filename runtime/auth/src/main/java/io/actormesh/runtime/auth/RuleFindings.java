package io.actormesh.runtime.auth;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.config.NearestKey;
import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.remote.ClusterProtocol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the access rules of the ingress that match nothing, or that cannot take effect. */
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

  /**
   * The destinations of a node's requests, other than its declared routes.
   *
   * @param applicationRoutes whether the node serves Pekko HTTP routes. Their paths are unknown, so
   *     any path pattern may match them
   * @param callable the operations that plain handlers and Pekko HTTP routes can call, as {@code
   *     service/operation}, or as {@code service/*} if the node does not know the contract
   * @param partial whether the node has only some of the routes for which the rules were written
   */
  public record Destinations(
      boolean applicationRoutes,
      List<ProxyRouteSettings> proxied,
      List<String> callable,
      boolean partial) {}

  private static final int MAX_TYPO_DISTANCE = 2;

  private static final String MOVE_DENY =
      "Move the deny rule before the allow rule. The first rule that matches decides";

  private final List<IngressSecurity.Rule> rules;
  private final Collection<GuardedRoute> routes;
  private final Destinations others;
  private final RuleBook book;
  private final List<Finding> findings = new ArrayList<>();

  /** A declared route for each pattern that can match one. */
  private final Map<PatternRules, RouteRules> matchedRoutes = new HashMap<>();

  /** The patterns that match every request to a route that each pattern can match. */
  private final Map<PatternRules, Set<PatternRules>> overlapping = new HashMap<>();

  private RuleFindings(
      IngressSecurity settings,
      Map<GuardedRoute, List<PathParameter>> routes,
      Destinations others) {
    this.rules = settings.access().rules();
    this.routes = routes.keySet();
    this.others = others;
    this.book = new RuleBook(rules, routes);
    for (GuardedRoute route : this.routes) {
      RouteRules resolved = book.ofRoute(route);
      resolved.fixed.forEach(group -> matchedRoutes.putIfAbsent(group, resolved));
      Stream.concat(resolved.fixed.stream(), resolved.conditional.stream())
          .filter(group -> !group.denied.isEmpty())
          .forEach(
              group ->
                  overlapping
                      .computeIfAbsent(group, any -> new HashSet<>())
                      .addAll(resolved.fixed));
      for (PatternRules group : resolved.conditional) {
        matchedRoutes.merge(group, resolved, (first, next) -> first.isComparable() ? next : first);
      }
    }
  }

  private static GuardedRoute builtIn(String method, String template) {
    return new GuardedRoute(method, template, "", "");
  }

  /** Returns the errors in the rules for a node with the given routes. */
  public static List<Finding> check(
      IngressSecurity settings,
      Map<GuardedRoute, List<PathParameter>> routes,
      Destinations others) {
    RuleFindings check = new RuleFindings(settings, routes, others);
    for (int position = 0; position < check.rules.size(); position++) {
      check.checkRule(position);
    }
    return check.findings;
  }

  private void checkRule(int position) {
    IngressSecurity.Rule rule = rules.get(position);
    for (String text : rule.routes()) {
      PatternRules group = book.ofPattern(text);
      if (!matchedRoutes.containsKey(group) && !mayMatchOthers(group.pattern)) {
        addUnmatched(rule, text);
        continue;
      }
      if (!matchedRoutes.containsKey(group) && others.applicationRoutes()) {
        checkMisspelled(rule, text);
      }
      checkComparable(rule, group);
      if (!rule.allow()) {
        checkSeparateRoutes(rule, group.pattern);
        checkShadowed(position, group);
      }
    }
  }

  private void addUnmatched(IngressSecurity.Rule rule, String pattern) {
    String problem = "'" + pattern + "' matches no route that this node exposes";
    String fix =
        "Use the method and path of a route with valid values for its parameters, or the form service/operation. If only a handler calls the service, add an entry for it to actormesh.services";
    findings.add(
        others.partial()
            ? Finding.warning(rule.path(), "", problem, fix)
            : Finding.error(rule.path(), "", problem, fix));
  }

  /**
   * Warns of a probable typo. It is not an error, because a Pekko HTTP route may have that path.
   */
  private void checkMisspelled(IngressSecurity.Rule rule, String pattern) {
    routes.stream()
        .map(route -> pattern.startsWith("/") ? route.template() : route.label())
        .filter(name -> Math.abs(name.length() - pattern.length()) <= MAX_TYPO_DISTANCE)
        .filter(name -> NearestKey.distance(name, pattern) <= MAX_TYPO_DISTANCE)
        .findFirst()
        .ifPresent(
            name ->
                findings.add(
                    Finding.warning(
                        rule.path(),
                        "",
                        "'"
                            + pattern
                            + "' matches no declared route, so it applies only to Pekko HTTP routes",
                        "Did you mean '" + name + "'?")));
  }

  private boolean mayMatchOthers(RoutePattern pattern) {
    return (others.applicationRoutes() && pattern.mayMatchRequests())
        || others.proxied().stream().anyMatch(pattern::mayMatch)
        || others.callable().stream().anyMatch(pattern::mayMatchCall)
        || BUILT_IN.stream()
            .anyMatch(
                route -> pattern.matchesDeclaration(route) || pattern.dependsOnRequest(route));
  }

  private void checkComparable(IngressSecurity.Rule rule, PatternRules group) {
    RouteRules route = matchedRoutes.get(group);
    if (route != null && !route.isComparable() && !route.fixed.contains(group)) {
      add(
          rule,
          String.format(
              Locale.ROOT,
              "'%s' selects values of a parameter of %s, but a parameter's type has no text form",
              group.pattern.text(),
              route.route.label()),
          "Add a @JsonValue method to the type, or name the whole route in the rule");
    }
  }

  /** Rejects a template that appears to cover a separate route about which no rule decides. */
  private void checkSeparateRoutes(IngressSecurity.Rule rule, RoutePattern pattern) {
    for (GuardedRoute route : routes) {
      if (pattern.skips(route)
          && book.ofRoute(route).fixed.stream().allMatch(other -> other.pattern.isCatchAll())) {
        add(
            rule,
            String.format(
                Locale.ROOT,
                "'%s' does not cover the separate route %s",
                pattern.text(),
                route.label()),
            String.format(
                Locale.ROOT,
                "Add '%s' to this rule to deny it, or to an allow rule to keep it open",
                route.label()));
      }
    }
  }

  /** Rejects a deny rule for callers whom an earlier rule admits to all of its routes. */
  private void checkShadowed(int position, PatternRules denied) {
    RoutePattern pattern = denied.pattern;
    Set<PatternRules> wider = book.around(pattern);
    RouteRules route = matchedRoutes.get(denied);
    if (route != null) {
      wider.addAll(route.fixed);
    }
    wider.removeIf(
        other ->
            other.allowed.isEmpty()
                || !(other.pattern.coversAsText(pattern)
                    || book.coverage.includesRoutes(other.pattern, pattern)));
    MatchedRules earlier =
        new MatchedRules(
            List.copyOf(wider), other -> shadows(other.pattern, pattern), book.coverage);
    IngressSecurity.Rule rule = rules.get(position);
    for (String caller : rule.callers()) {
      int grant =
          CallerPattern.of(caller).samples().stream()
              .mapToInt(sample -> earlier.firstGrant(sample, any -> true))
              .max()
              .orElseThrow();
      if (grant < position) {
        add(
            rule,
            String.format(
                Locale.ROOT,
                "the rule can never deny %s access to '%s', because the earlier rule %s allows it",
                caller,
                pattern.text(),
                rules.get(grant).path()),
            MOVE_DENY);
      } else {
        checkPartlyShadowed(position, denied, caller);
      }
    }
  }

  /** Rejects a deny rule that an earlier rule for a wider kind of caller defeats on some routes. */
  private void checkPartlyShadowed(int position, PatternRules denied, String caller) {
    Set<PatternRules> others = new HashSet<>(overlapping.getOrDefault(denied, Set.of()));
    others.add(denied);
    CallerPattern.Kind kind = CallerPattern.of(caller).kind();
    int grant =
        others.stream()
            .filter(other -> other.equals(denied) || !isException(other, denied.pattern, kind))
            .mapToInt(other -> other.allowed.firstWider(kind))
            .min()
            .orElseThrow();
    if (grant < position) {
      add(
          rules.get(position),
          String.format(
              Locale.ROOT,
              "the earlier rule %s can admit %s to routes of '%s', which this rule denies",
              rules.get(grant).path(),
              caller,
              denied.pattern.text()),
          MOVE_DENY);
    }
  }

  /**
   * Returns whether a pattern that includes the declared routes of a denied one defeats it. A
   * denied wildcard may match undeclared paths, and an operation whose exact route is allowed may
   * be denied for its other entrances.
   */
  private static boolean shadows(RoutePattern allowed, RoutePattern denied) {
    return allowed.coversAsText(denied)
        || (!denied.hasWildcard() && (denied.byPath() || allowed.hasWildcard()));
  }

  /**
   * Returns whether an allow rule for a part of the denied routes is deliberate. The ban of an
   * identity has no such exception, except for routes that it could call anonymously.
   */
  private boolean isException(PatternRules allow, RoutePattern denied, CallerPattern.Kind kind) {
    RoutePattern allowed = allow.pattern;
    return (kind != CallerPattern.Kind.IDENTITY || !allow.excludesClass(false))
        && (allowed.hasWildcard()
            ? denied.coversAsText(allowed)
            : book.coverage.covers(denied, allowed));
  }

  private void add(IngressSecurity.Rule rule, String problem, String fix) {
    findings.add(Finding.error(rule.path(), "", problem, fix));
  }
}
