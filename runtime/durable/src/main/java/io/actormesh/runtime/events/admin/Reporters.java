package io.actormesh.runtime.events.admin;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.runtime.events.Consumers;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Selects the reporter of each service with stored state: the one host that reports the backlog of
 * the service's consumers. Nodes with the same registry snapshot select the same reporters.
 */
final class Reporters {

  private Reporters() {}

  /** Returns the reporters by service. Only the hosts that can run consumers publish the label. */
  static Map<String, NodeEntry> byService(RegistrySnapshot registry) {

    Map<String, NodeEntry> reporters = new TreeMap<>();
    for (String service : registry.services()) {
      hosts(registry, service).findFirst().ifPresent(host -> reporters.put(service, host.node()));
    }
    return reporters;
  }

  /** Returns the hosts of a service that run a consumer, starting with the first choice. */
  static List<NodeEntry> running(RegistrySnapshot registry, String service, String consumer) {
    return hosts(registry, service)
        .filter(
            host ->
                ("," + host.instance().labels().get(Consumers.LABEL) + ",")
                    .contains("," + consumer + ","))
        .map(ServiceInstance::node)
        .distinct()
        .toList();
  }

  private static Stream<ServiceInstance> hosts(RegistrySnapshot registry, String service) {
    return registry.instances(service).stream()
        .filter(each -> each.instance().labels().containsKey(Consumers.LABEL))
        .sorted(
            Comparator.comparing((ServiceInstance each) -> !each.selectable())
                .thenComparing(each -> registry.unreachable().contains(each.nodeId()))
                .thenComparing(ServiceInstance::nodeId));
  }
}
