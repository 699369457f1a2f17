package io.actormesh.runtime.controller;

import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.router.CallAttribute;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.router.traffic.Groups;
import io.actormesh.router.traffic.Selector;
import io.actormesh.runtime.policy.AccessRule;
import io.actormesh.runtime.policy.CallerPattern;
import io.actormesh.runtime.policy.CallerPattern.Kind;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.policy.TrafficPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Warns about rules that refer to callers that do not exist in the mesh. */
final class UnknownCallerWarnings {

  /** The prefix of the caller names of ingresses, which are not services. */
  private static final String INGRESS_PREFIX = "ingress@";

  private final RegistrySnapshot mesh;
  private final Groups groups;

  UnknownCallerWarnings(RegistrySnapshot mesh, Groups groups) {
    this.mesh = mesh;
    this.groups = groups;
  }

  Stream<String> of(ServicePolicy policy) {
    TrafficPolicy traffic = policy.traffic();
    return Stream.of(
            findUnknown("routes", traffic.routes(), rule -> callers(rule.when())),
            findUnknown("faults", traffic.faults(), rule -> callers(rule.when())),
            findUnknown("mirror", traffic.mirrors(), rule -> callers(rule.when())),
            findUnknown("priorities", traffic.priorities(), rule -> callers(rule.when())),
            findUnknown(
                "throttle.limits", policy.throttle().limits(), rule -> callers(rule.when())),
            findUnknown("access.rules", policy.access().rules(), AccessRule::callers))
        .flatMap(List::stream);
  }

  /** Returns the callers and groups that a rule's {@code when} conditions refer to. */
  private static List<CallerPattern> callers(CallMatch match) {
    List<CallerPattern> callers = new ArrayList<>();
    match.groups().stream()
        .sorted()
        .forEach(group -> callers.add(new CallerPattern(Kind.GROUP, group)));
    match.values().entrySet().stream()
        .filter(each -> each.getKey().kind() == CallAttribute.Kind.CALLER)
        .flatMap(each -> serviceNames(each.getValue()))
        .forEach(name -> callers.add(new CallerPattern(Kind.SERVICE, name)));
    return callers;
  }

  private static Stream<String> serviceNames(Set<String> callers) {
    return callers.stream()
        .filter(name -> !name.isEmpty() && !name.equals(CallMatch.PRESENT))
        .filter(name -> !name.startsWith(INGRESS_PREFIX))
        .sorted();
  }

  private <R> List<String> findUnknown(
      String key, List<R> rules, Function<R, List<CallerPattern>> callers) {
    List<String> warnings = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      for (CallerPattern caller : callers.apply(rules.get(i))) {
        if (!exists(caller)) {
          warnings.add(
              key
                  + "["
                  + i
                  + "] refers to "
                  + caller
                  + ", which currently matches no caller in the mesh");
        }
      }
    }
    return warnings;
  }

  private boolean exists(CallerPattern caller) {
    Stream<NodeDescriptor> nodes = mesh.entries().values().stream().map(NodeEntry::node);
    return switch (caller.kind()) {
      case SERVICE ->
          mesh.services().stream().anyMatch(caller::covers)
              || nodes.anyMatch(node -> caller.covers(node.name()));
      case NODE -> nodes.anyMatch(node -> caller.covers(node.name()));
      case GROUP -> {
        Selector selector = groups.find(caller.value()).orElse(Selector.ALL);
        yield nodes.anyMatch(node -> selector.matches(node.zone(), node.version(), node.labels()));
      }
      default -> true;
    };
  }
}
