package io.actormesh.runtime.auth;

import io.actormesh.runtime.config.IngressSecurity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The ingress's access rules for every kind of request. They are resolved to routes and operations
 * once, so the cost of a decision does not depend on their number. Thread-safe.
 */
public final class AccessRules {

  private static final RouteAccess NOBODY = caller -> false;

  private final RuleBook book;
  private final Fallback fallback;

  /** The operations that have routes, by service and name. */
  private final Map<String, Map<String, OperationEntrances>> operations = new HashMap<>();

  /**
   * Resolves the rules.
   *
   * @param routes the routes of the contracts and the plain handlers, with their path parameters
   */
  public AccessRules(IngressSecurity settings, Map<GuardedRoute, List<PathParameter>> routes) {
    this.book = new RuleBook(settings.access().rules(), routes);
    this.fallback = new Fallback(settings.access().allowed());
    routes.keySet().stream()
        .filter(route -> !route.service().isEmpty())
        .collect(
            Collectors.groupingBy(
                route -> List.of(route.service(), route.operation()),
                Collectors.mapping(book::ofRoute, Collectors.toUnmodifiableList())))
        .forEach(
            (name, rules) ->
                operations
                    .computeIfAbsent(name.get(0), service -> new HashMap<>())
                    .put(name.get(1), new OperationEntrances(rules, fallback)));
  }

  /** Returns whether there are no rules, so that only the default applies. */
  public boolean isEmpty() {
    return book.isEmpty();
  }

  /** Returns the access of a request to anything but a contract's route. */
  public RouteAccess of(GuardedRequest request) {
    ProxiedPath proxied = request.proxied();
    if (proxied != null && proxied.ambiguous() && book.restrictsPaths(request.method())) {
      return NOBODY;
    }
    MatchedRules matched = book.match(request, rules -> true);
    return caller -> fallback.allows(matched, caller);
  }

  /**
   * Returns the access of a request to a contract's route, as far as its head determines it.
   *
   * @param values the decoded values of the path parameters, in order
   */
  public RouteAccess of(GuardedRoute route, String method, List<String> values) {
    OperationEntrances rules = find(route.service(), route.operation());
    return rules == null ? NOBODY : rules.ofRequest(route, method, values);
  }

  /** Returns the access of a call that the ingress makes. Its operation must have a route. */
  public RouteAccess of(GuardedCall call) {
    OperationEntrances rules = find(call.service(), call.operation());
    return rules == null ? NOBODY : rules.ofCall(call);
  }

  /**
   * Returns the access of a request that is exempt from the default, or null if no rule can deny
   * it.
   */
  public @Nullable RouteAccess ofPublic(GuardedRequest request) {
    return restrictions(book.match(request, rules -> true));
  }

  /**
   * Returns the access of a health check or a call from another cluster, like {@link #ofPublic}.
   * These clients have no API key or token, so a rule for all routes counts as a default.
   */
  public @Nullable RouteAccess ofInfrastructure(GuardedRequest request) {
    return restrictions(book.match(request, rules -> !rules.pattern.isCatchAll()));
  }

  private static @Nullable RouteAccess restrictions(MatchedRules matched) {
    return matched.anyMatch(PatternRules::isRestrictive)
        ? caller -> !matched.restricts(caller)
        : null;
  }

  /**
   * Returns the access of another way to call an operation, such as its gRPC method. A caller must
   * be allowed on every HTTP route of the operation, and is denied if there is none. A rule that
   * matches only the alias's own path can restrict access, but not grant it.
   */
  public RouteAccess ofAlias(GuardedRoute alias) {
    OperationEntrances rules = find(alias.service(), alias.operation());
    if (rules == null) {
      return NOBODY;
    }
    MatchedRules own = book.ofRoute(alias).forAnyRequest();
    RouteAccess routes = rules.ofAlias();
    return caller -> !own.restricts(caller) && routes.allows(caller);
  }

  /**
   * Returns whether a rule forbids a call that a plain handler or a Pekko HTTP route makes for a
   * client. The default does not apply, because the handler's own route has admitted the client.
   *
   * @param external whether the call goes to an external service
   */
  public boolean restrictsHandler(GuardedCall call, boolean external, AuthenticatedCaller caller) {
    OperationEntrances rules = external ? null : find(call.service(), call.operation());
    return rules == null
        ? book.match(call.service(), call.operation(), external)
            .restricts(caller, OperationEntrances::namesCalls)
        : rules.restrictsHandler(call, caller);
  }

  private @Nullable OperationEntrances find(String service, String operation) {
    return operations.getOrDefault(service, Map.of()).get(operation);
  }
}
