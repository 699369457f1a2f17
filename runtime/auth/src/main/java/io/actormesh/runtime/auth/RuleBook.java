package io.actormesh.runtime.auth;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.policy.OperationNames;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The ingress's access rules, grouped by route pattern and indexed. Thread-safe. */
final class RuleBook {

  final PatternCoverage coverage;

  private final Map<String, PatternRules> byText = new LinkedHashMap<>();
  private final GlobIndex<PatternRules> byPath = new GlobIndex<>();
  private final GlobIndex<PatternRules> byOperation = new GlobIndex<>();

  /** One restrictive path pattern for each distinct method. */
  private final Map<String, RoutePattern> restrictedMethods = new HashMap<>();

  /** The declared routes, and the built-in routes that have been looked up. */
  private final Map<GuardedRoute, RouteRules> byRoute = new ConcurrentHashMap<>();

  RuleBook(List<IngressSecurity.Rule> rules, Map<GuardedRoute, List<PathParameter>> routes) {
    this.coverage = new PatternCoverage(routes.keySet());
    for (int position = 0; position < rules.size(); position++) {
      IngressSecurity.Rule rule = rules.get(position);
      for (String text : rule.routes()) {
        PatternRules group =
            byText.computeIfAbsent(
                text, any -> new PatternRules(new RoutePattern(text, routes.keySet())));
        for (String caller : rule.callers()) {
          (rule.allow() ? group.allowed : group.denied).add(CallerPattern.of(caller), position);
        }
      }
    }
    for (PatternRules group : byText.values()) {
      RoutePattern pattern = group.pattern;
      (pattern.byPath() ? byPath : byOperation).add(pattern.indexKey(), group);
      if (pattern.byPath() && group.isRestrictive()) {
        restrictedMethods.putIfAbsent(pattern.method(), pattern);
      }
    }
    routes.forEach(
        (route, parameters) ->
            byRoute.put(route, new RouteRules(route, parameters, byText.values(), coverage)));
  }

  boolean isEmpty() {
    return byText.isEmpty();
  }

  /** Returns the rules for a pattern that one of the rules has. */
  PatternRules ofPattern(String text) {
    return requireNonNull(byText.get(text));
  }

  RouteRules ofRoute(GuardedRoute route) {
    RouteRules known = byRoute.get(route);
    return known != null
        ? known
        : byRoute.computeIfAbsent(
            route, any -> new RouteRules(route, List.of(), byText.values(), coverage));
  }

  /** Returns the rules that match a request, among the selected ones. */
  MatchedRules match(GuardedRequest request, Predicate<PatternRules> selected) {
    Set<PatternRules> found = new LinkedHashSet<>();
    ProxiedPath proxied = request.proxied();
    for (String path : request.spellings()) {
      byPath.find(ProxiedPath.foldCase(path), found);
    }
    if (request.route() == null) {
      findOperation(request.service(), request.operation(), found);
    }
    found.removeIf(rules -> !rules.pattern.restricts(request));
    List<PatternRules> fixed = request.route() == null ? List.of() : ofRoute(request.route()).fixed;
    found.addAll(fixed);
    found.removeIf(selected.negate());
    return new MatchedRules(
        List.copyOf(found),
        rules -> fixed.contains(rules) || rules.pattern.grants(request),
        proxied == null ? coverage : coverage.below(proxied.prefix()));
  }

  /** Returns the rules that name an operation as {@code service/operation}. */
  MatchedRules match(String service, String operation, boolean external) {
    Set<PatternRules> found = new LinkedHashSet<>();
    findOperation(service, operation, found);
    found.removeIf(rules -> !rules.pattern.matchesOperation(service, operation, external));
    return new MatchedRules(List.copyOf(found), rules -> true, coverage);
  }

  private void findOperation(String service, String operation, Set<PatternRules> found) {
    for (String name : OperationNames.ofExternal(operation)) {
      byOperation.find(OperationNames.fold(service) + "/" + name, found);
    }
  }

  /** Returns whether a rule restricts any path for a method. */
  boolean restrictsPaths(String method) {
    return restrictedMethods.values().stream().anyMatch(pattern -> pattern.matchesMethod(method));
  }

  /** Returns a superset of the patterns that cover the given one as text. */
  Set<PatternRules> around(RoutePattern pattern) {
    Set<PatternRules> found = new LinkedHashSet<>();
    String sample = PathGlob.sample(pattern.indexKey());
    byPath.find(sample, found);
    byPath.find("/" + sample, found);
    byOperation.find(sample, found);
    return found;
  }
}
