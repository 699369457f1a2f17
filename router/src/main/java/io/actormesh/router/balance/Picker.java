package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import java.util.List;
import java.util.Optional;

/**
 * A strategy that picks the endpoint for an attempt. Implementations are thread-safe and do not
 * allocate when picking.
 */
@FunctionalInterface
public interface Picker {

  /**
   * Picks an endpoint that accepts new calls and has not been tried for this call. A sampling
   * algorithm may return empty even though such an endpoint exists, in which case a fallback scans
   * all endpoints.
   *
   * @return the {@link Endpoint#picked()} value of the chosen endpoint, or empty
   */
  Optional<Endpoint> pick(RoutedCall call);

  /**
   * Picks an untried endpoint from the traffic group to which {@code peer} belongs. Unlike {@link
   * #pick}, this method never falls back to another group.
   */
  default Optional<Endpoint> pickInGroupOf(Endpoint peer, RoutedCall call) {
    return pick(call);
  }

  /**
   * Returns whether the endpoint belongs to the group that the traffic rules select for the call,
   * ignoring fallback groups. If the rules split traffic at random, the result may differ between
   * invocations.
   */
  default boolean admits(Endpoint endpoint, RoutedCall call) {
    return true;
  }

  /** Returns a human-readable reason why an endpoint is not {@linkplain #admits admitted}. */
  default String exclusion() {
    return "excluded by a routing rule";
  }

  /**
   * Returns whether the endpoint is one of this picker's endpoints but is outside the caller's
   * current subset.
   */
  default boolean isOutsideSubset(Endpoint endpoint, RoutedCall call) {
    return false;
  }

  /** Returns whether the call could be routed to the endpoint, including through a fallback. */
  default boolean canReach(Endpoint endpoint, RoutedCall call) {
    return true;
  }

  /**
   * Returns a human-readable description of the endpoints to which the call is restricted, or an
   * empty string if there is no restriction.
   */
  default String restriction(RoutedCall call) {
    return "";
  }

  /**
   * Returns a human-readable description of the traffic rule that matches the call, including the
   * rule's target groups, or an empty string if no rule matches.
   */
  default String rule(RoutedCall call) {
    return "";
  }

  /**
   * Returns the score by which the algorithm compares the endpoint with others. A lower score is
   * better.
   *
   * @return the score, or {@link Double#NaN} if the algorithm does not score endpoints
   */
  default double score(Endpoint endpoint, RoutedCall call) {
    return Double.NaN;
  }

  /**
   * Returns the cost by which the endpoint is compared with endpoints in other localities. Unlike
   * {@link #score}, the cost must not depend on the service's average load, because an overloaded
   * locality raises that average and would make idle localities appear overloaded too. A picker
   * that wraps the picker of one locality must forward this method.
   *
   * @return the cost, or {@link Double#NaN} if the algorithm does not score endpoints
   */
  default double localityCost(Endpoint endpoint, RoutedCall call) {
    return score(endpoint, call);
  }

  /** Returns the remote clusters that the call's traffic rule names as targets. */
  default List<String> remoteClusters(RoutedCall call) {
    return List.of();
  }

  /** Returns whether the call's traffic rule permits failover to another cluster. */
  default boolean allowsFailover(RoutedCall call) {
    return true;
  }
}
