package io.actormesh.runtime.policy;

import io.actormesh.router.traffic.CallMatch;
import io.actormesh.router.traffic.ClusterTarget;
import io.actormesh.router.traffic.TrafficRule;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.NearestKey;
import io.actormesh.runtime.config.StrictConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The validation of the policy settings that send calls to other clusters. */
final class ClusterRules {

  private static final String FAILOVER = TrafficKeys.FAILOVER.path();

  private ClusterRules() {}

  /**
   * Reports the clusters that a section names but that this node cannot call.
   *
   * @param known the remote clusters that have addresses
   */
  static void checkNames(StrictConfig section, SettingsLayer layer, Set<String> known) {
    if (layer.has(TrafficKeys.FAILOVER) && section.isValid(FAILOVER)) {
      layer.get(TrafficKeys.FAILOVER).forEach(name -> checkName(section, FAILOVER, name, known));
    }
    if (!layer.has(TrafficKeys.ROUTES) || !section.isValid(TrafficRules.KEY)) {
      return;
    }
    List<TrafficRule> rules = layer.get(TrafficKeys.ROUTES);
    List<StrictConfig> sections = section.sections(TrafficRules.KEY);
    // If invalid rules were dropped during reading, the indexes do not match.
    for (int i = 0; rules.size() == sections.size() && i < rules.size(); i++) {
      StrictConfig rule = sections.get(i);
      String key = rule.has("to") ? "to" : "split";
      clusters(rules.get(i)).forEach(name -> checkName(rule, key, name, known));
    }
  }

  /** Returns the clusters that a policy names but that this node cannot call. */
  static List<Finding> unknownClusters(ServicePolicy policy, Set<String> known) {
    TrafficPolicy traffic = policy.traffic();
    return Stream.concat(
            traffic.failoverClusters().stream(),
            traffic.routes().stream().flatMap(rule -> clusters(rule).stream()))
        .filter(name -> !known.contains(name))
        .map(
            name ->
                Finding.error(
                    "actormesh.services." + policy.service(),
                    "published",
                    unknown(name),
                    fix(name, known)))
        .toList();
  }

  private static void checkName(StrictConfig section, String key, String name, Set<String> known) {
    if (!known.contains(name)) {
      section.reject(key, unknown(name), fix(name, known));
    }
  }

  private static String unknown(String name) {
    return "unknown remote cluster " + name;
  }

  private static String fix(String name, Set<String> known) {
    return NearestKey.of(name, known)
        .map(suggestion -> "Did you mean " + suggestion + "?")
        .orElse("Set actormesh.remote-clusters." + name + ".addresses on every node");
  }

  /**
   * Checks that the calls that a service's own section sends to other clusters can be served there.
   * Settings in the default section apply only to the calls that can.
   *
   * @param stateful whether the service is keyed, a singleton or external
   * @param localOperations the operations that have actor references
   */
  static List<Finding> checkService(
      StrictConfig section, TrafficPolicy traffic, boolean stateful, Set<String> localOperations) {
    List<Finding> findings = new ArrayList<>();
    if (section.has(FAILOVER) && !traffic.failoverClusters().isEmpty()) {
      check(section, FAILOVER, stateful, localOperations, false).ifPresent(findings::add);
    }
    for (int i = 0; section.has(TrafficRules.KEY) && i < traffic.routes().size(); i++) {
      TrafficRule rule = traffic.routes().get(i);
      if (!clusters(rule).isEmpty()) {
        Set<String> named = CallMatches.operations(rule.when());
        boolean explicit = !named.isEmpty() && !named.contains(CallMatch.PRESENT);
        Set<String> affected = new TreeSet<>(localOperations);
        if (explicit) {
          affected.retainAll(named);
        }
        check(section, TrafficRules.KEY + "[" + i + "]", stateful, affected, explicit)
            .ifPresent(findings::add);
      }
    }
    return findings;
  }

  /** Returns an error if the setting can have no effect, or a warning if it omits operations. */
  private static Optional<Finding> check(
      StrictConfig section,
      String key,
      boolean stateful,
      Set<String> operations,
      boolean explicit) {
    String path = section.path(key);
    String origin = section.originWithin(key);
    if (stateful) {
      return Optional.of(
          Finding.error(
              path,
              origin,
              "a keyed, singleton or external service cannot be called in another cluster"
                  + " (expected: a stateless service)",
              "Remove the remote cluster from this setting"));
    }
    if (operations.isEmpty()) {
      return Optional.empty();
    }
    String problem =
        "the operations "
            + new TreeSet<>(operations)
            + " have actor references or files, so they are never sent to another cluster";
    return Optional.of(
        explicit
            ? Finding.error(path, origin, problem, "Remove these operations from the rule")
            : Finding.warning(path, origin, problem, "Keep local instances for these operations"));
  }

  private static List<String> clusters(TrafficRule rule) {
    return rule.split().keySet().stream()
        .map(ClusterTarget::remoteCluster)
        .flatMap(Optional::stream)
        .toList();
  }
}
