package io.actormesh.runtime.policy;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.throttle.Rate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A rate limit shared by all nodes.
 *
 * @param name the name of the quota in error messages and metrics, unique within its service
 * @param when the conditions that a call must match
 * @param routes the ingress routes, such as {@code GET /orders/{id}}, whose operations are limited
 *     on every entrance of the ingress; an empty set matches all calls
 * @param key the attribute that groups calls, with the quota applying to each group separately; if
 *     empty, all calls share the quota
 * @param rate the number of calls per second and the burst size
 */
public record QuotaRule(
    String name, CallMatch when, Set<String> routes, Optional<CallAttribute> key, Rate rate) {

  public QuotaRule {
    routes = Set.copyOf(routes);
  }

  /**
   * Returns whether this quota applies to the given call. The route is {@code null} if the call did
   * not arrive through an ingress.
   */
  public boolean matches(RoutedCall call, @Nullable String route, List<String> operationRoutes) {
    return CallMatches.matchesRoute(route, operationRoutes, routes) && when.matches(call);
  }

  /** Returns the call attributes that this quota reads. */
  Stream<CallAttribute> attributes() {
    return Stream.concat(key.stream(), when.values().keySet().stream());
  }
}
