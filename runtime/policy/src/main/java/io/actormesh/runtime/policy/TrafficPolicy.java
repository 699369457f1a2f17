package io.actormesh.runtime.policy;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.router.traffic.FaultRule;
import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.router.traffic.RuleList;
import io.actormesh.router.traffic.TrafficRule;
import io.actormesh.runtime.call.Priority;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The traffic rules of a service: routes, mirrors, faults and priorities. In each list, the first
 * rule that matches a call applies.
 *
 * @param routes the rules that send matching calls to specific endpoints
 * @param faults the rules that inject faults into matching calls
 * @param mirrors the rules that send a copy of matching calls to other endpoints
 * @param priorities the rules that set the priority of matching calls
 * @param session the session affinity policy for clients of the ingress
 * @param failoverClusters the remote clusters that receive calls if no local endpoint is usable, in
 *     order of preference
 */
public record TrafficPolicy(
    List<TrafficRule> routes,
    List<FaultRule> faults,
    List<MirrorRule> mirrors,
    List<PriorityRule> priorities,
    SessionPolicy session,
    List<String> failoverClusters) {

  /** A policy without rules or session affinity. */
  public static final TrafficPolicy NONE =
      new TrafficPolicy(List.of(), List.of(), List.of(), List.of(), SessionPolicy.NONE, List.of());

  public TrafficPolicy {
    routes = List.copyOf(routes);
    faults = new RuleList<>(faults, FaultRule::when);
    mirrors = new RuleList<>(mirrors, MirrorRule::when);
    priorities = new RuleList<>(priorities, PriorityRule::when);
    failoverClusters = List.copyOf(failoverClusters);
  }

  /**
   * Returns the priority of the first rule that matches a call, or {@code null} if no rule matches.
   */
  public @Nullable Priority priority(RoutedCall call) {
    PriorityRule rule = firstMatch(priorities, call);
    return rule == null ? null : rule.priority();
  }

  /** Returns the first fault rule that matches a call, or {@code null}. */
  public @Nullable FaultRule fault(RoutedCall call) {
    return firstMatch(faults, call);
  }

  /** Returns the first mirror rule that matches a call, or {@code null}. */
  public @Nullable MirrorRule mirror(RoutedCall call) {
    return firstMatch(mirrors, call);
  }

  private static <T> @Nullable T firstMatch(List<T> indexed, RoutedCall call) {
    return ((RuleList<T>) indexed).firstMatch(call);
  }

  /** Returns the call attributes that the rules read. */
  Stream<CallAttribute> attributes() {
    return Stream.of(
            routes.stream().flatMap(rule -> rule.key().stream()),
            routes.stream().flatMap(rule -> attributes(rule.when())),
            faults.stream().flatMap(rule -> attributes(rule.when())),
            mirrors.stream().flatMap(rule -> attributes(rule.when())),
            priorities.stream().flatMap(rule -> attributes(rule.when())))
        .flatMap(each -> each);
  }

  private static Stream<CallAttribute> attributes(CallMatch when) {
    return when.values().keySet().stream();
  }
}
