package io.actormesh.router.traffic;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.Picker;
import io.actormesh.router.traffic.CompiledRule.Group;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A picker that applies traffic rules. Each endpoint group has a dedicated picker, which the
 * service's balancer creates once per endpoint set. Thread-safe.
 */
public final class TrafficPicker implements Picker {

  private final CompiledRule[] compiledRules;
  private final CallMatchIndex index;
  private final Picker defaultPicker;

  private TrafficPicker(List<CompiledRule> compiledRules, Picker defaultPicker) {
    this.compiledRules = compiledRules.toArray(CompiledRule[]::new);
    this.index = new CallMatchIndex(compiledRules, rule -> rule.when, rule -> Set.of());
    this.defaultPicker = defaultPicker;
  }

  /**
   * Creates a picker whose rules may also send calls to other clusters.
   *
   * @param remotePickers returns the picker for a remote cluster; null if the service's calls must
   *     stay in this cluster
   */
  public static Picker of(
      List<TrafficRule> mirrorRules,
      List<TrafficRule> rules,
      Groups groups,
      EndpointSet endpoints,
      Function<EndpointSet, Picker> pickerFactory,
      @Nullable Function<String, Picker> remotePickers,
      RandomGenerator random) {
    Picker defaultPicker = pickerFactory.apply(endpoints);
    if (rules.isEmpty() && mirrorRules.isEmpty()) {
      return defaultPicker;
    }
    Map<Selector, Picker> pickersBySelector = new HashMap<>();
    List<CompiledRule> compiledRules = new ArrayList<>();
    List<TrafficRule> allRules = new ArrayList<>(mirrorRules);
    allRules.addAll(rules);
    for (TrafficRule rule : allRules) {
      List<Group> ruleGroups = new ArrayList<>();
      for (String name : rule.split().keySet()) {
        String cluster = ClusterTarget.remoteCluster(name).orElse(null);
        if (cluster != null) {
          ruleGroups.add(
              remotePickers == null ? Group.UNKNOWN : Group.remote(remotePickers.apply(cluster)));
          continue;
        }
        Selector selector =
            name.equals(ClusterTarget.LOCAL) ? Selector.ALL : groups.find(name).orElse(null);
        ruleGroups.add(
            selector == null
                ? Group.UNKNOWN
                : new Group(
                    selector,
                    pickersBySelector.computeIfAbsent(
                        selector, key -> pickerFactory.apply(subset(endpoints, key)))));
      }
      String description = describe(compiledRules.size() - mirrorRules.size(), rule);
      compiledRules.add(
          new CompiledRule(
              rule, description, ruleGroups, defaultPicker, remotePickers != null, random));
    }
    return new TrafficPicker(compiledRules, defaultPicker);
  }

  private static String describe(int number, TrafficRule rule) {
    String groups = rule.split().keySet().toString();
    return rule.fallback() == TrafficRule.Fallback.ANY
        ? "routes[" + number + "] sends the call to " + groups + ", with fallback to any endpoint."
        : "routes[" + number + "] restricts the call to " + groups + ".";
  }

  private static EndpointSet subset(EndpointSet endpoints, Selector selector) {
    return endpoints.filter(endpoint -> selector.matches(endpoint.info()));
  }

  @Override
  public Optional<Endpoint> pick(RoutedCall call) {
    CompiledRule matched = findRule(call);
    return matched == null ? defaultPicker.pick(call) : matched.pick(call);
  }

  @Override
  public Optional<Endpoint> pickInGroupOf(Endpoint peer, RoutedCall call) {
    CompiledRule matched = findRule(call);
    return matched == null ? defaultPicker.pick(call) : matched.pickInGroupOf(peer, call);
  }

  @Override
  public boolean admits(Endpoint endpoint, RoutedCall call) {
    CompiledRule matched = findRule(call);
    return matched == null || matched.admits(endpoint, call);
  }

  @Override
  public boolean isOutsideSubset(Endpoint endpoint, RoutedCall call) {
    CompiledRule matched = findRule(call);
    return matched == null
        ? defaultPicker.isOutsideSubset(endpoint, call)
        : matched.isOutsideSubset(endpoint, call);
  }

  @Override
  public boolean canReach(Endpoint endpoint, RoutedCall call) {
    CompiledRule matched = findRule(call);
    return matched == null || matched.reaches(endpoint, call);
  }

  @Override
  public String restriction(RoutedCall call) {
    CompiledRule matched = findRule(call);
    return matched == null || matched.fallback == TrafficRule.Fallback.ANY
        ? ""
        : matched.description;
  }

  @Override
  public String rule(RoutedCall call) {
    CompiledRule matched = findRule(call);
    return matched == null ? "" : matched.description;
  }

  @Override
  public List<String> remoteClusters(RoutedCall call) {
    CompiledRule matched = findRule(call);
    return matched == null ? List.of() : matched.remoteClusters;
  }

  @Override
  public boolean allowsFailover(RoutedCall call) {
    CompiledRule matched = findRule(call);
    return matched == null || matched.fallback != TrafficRule.Fallback.NONE;
  }

  @Override
  public double score(Endpoint endpoint, RoutedCall call) {
    return defaultPicker.score(endpoint, call);
  }

  private @Nullable CompiledRule findRule(RoutedCall call) {
    for (int i = -1; (i = index.next(i + 1, call, null, List.of())) != CallMatchIndex.END; ) {
      if (compiledRules[i].appliesTo(call)) {
        return compiledRules[i];
      }
    }
    return null;
  }
}
