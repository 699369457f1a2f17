package io.actormesh.runtime.controller;

import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.router.traffic.Groups;
import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.router.traffic.Selector;
import io.actormesh.router.traffic.TrafficRule;
import io.actormesh.runtime.policy.HostOnlySettings;
import io.actormesh.runtime.policy.Prospect;
import io.actormesh.runtime.policy.ServicePolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Warns about valid policy settings that are probably mistakes, such as rules that match nothing
 * and harmful values.
 *
 * <p>A change also gets a warning if a rule names an unknown caller or is hidden by an earlier
 * rule, if it declares an operation idempotent although the contract does not, if most endpoints
 * could be ejected at the same time, or if it has no effect.
 */
final class PolicyWarnings {

  /**
   * The panic threshold. If more than this fraction of a service's endpoints is ejected, the
   * remaining endpoints are likely to be overloaded.
   */
  private static final double PANIC_THRESHOLD = 0.5;

  private final RegistrySnapshot mesh;
  private final Groups groups;

  PolicyWarnings(RegistrySnapshot mesh, Groups groups) {
    this.mesh = mesh;
    this.groups = groups;
  }

  /** Returns the warnings about a policy, each prefixed with the service name. */
  List<String> of(Prospect prospect) {
    ServicePolicy policy = prospect.policy();
    return Stream.of(
            UnreachableRuleWarnings.of(policy),
            prospect.external() ? Stream.<String>empty() : emptyGroupWarnings(policy),
            new UnknownCallerWarnings(mesh, groups).of(policy),
            HostOnlySettings.warnings(prospect),
            ejectionWarnings(policy),
            prospect.external() ? Stream.<String>empty() : idempotencyWarnings(prospect))
        .flatMap(warnings -> warnings)
        .map(warning -> policy.service() + ": " + warning)
        .toList();
  }

  private Stream<String> emptyGroupWarnings(ServicePolicy policy) {
    List<TrafficRule> routes = policy.traffic().routes();
    List<MirrorRule> mirrors = policy.traffic().mirrors();
    return Stream.concat(
        IntStream.range(0, routes.size())
            .boxed()
            .flatMap(
                i ->
                    routes.get(i).split().entrySet().stream()
                        .filter(group -> group.getValue() > 0)
                        .flatMap(
                            group -> warnIfEmpty("routes[" + i + "]", policy, group.getKey()))),
        IntStream.range(0, mirrors.size())
            .boxed()
            .flatMap(i -> warnIfEmpty("mirror[" + i + "]", policy, mirrors.get(i).to())));
  }

  private Stream<String> warnIfEmpty(String rule, ServicePolicy policy, String group) {
    Selector selector = groups.find(group).orElse(Selector.ALL);
    boolean found =
        mesh.instances(policy.service()).stream().anyMatch(each -> belongs(selector, each));
    return found
        ? Stream.empty()
        : Stream.of(rule + " currently matches no endpoint: no endpoint belongs to group " + group);
  }

  private static boolean belongs(Selector selector, ServiceInstance instance) {
    NodeDescriptor node = instance.node().node();
    Map<String, String> labels = new HashMap<>(node.labels());
    labels.putAll(instance.instance().labels());
    return selector.matches(node.zone(), node.version(), labels);
  }

  private Stream<String> ejectionWarnings(ServicePolicy policy) {
    double share = policy.ejection().maxShare();
    int endpoints = mesh.instances(policy.service()).size();
    boolean excessive = policy.ejection().enabled() && share > PANIC_THRESHOLD && endpoints > 1;
    return excessive
        ? Stream.of(
            "ejection.max-share allows up to "
                + (int) (share * endpoints)
                + " of "
                + endpoints
                + " endpoints to be ejected at the same time, which can overload the remaining"
                + " endpoints")
        : Stream.empty();
  }

  private static Stream<String> idempotencyWarnings(Prospect prospect) {
    return prospect.policy().operations().entrySet().stream()
        .filter(operation -> operation.getValue().idempotent())
        .map(Map.Entry::getKey)
        .filter(operation -> !prospect.idempotent().contains(operation))
        .sorted()
        .map(
            operation ->
                "calls to "
                    + operation
                    + " are retried even if they may already have run: the policy sets idempotent,"
                    + " but the contract does not declare the operation idempotent");
  }
}
