package io.actormesh.runtime.events.admin;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.runtime.events.Consumers;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * Selects the reporter of each service with stored state: the one host that reports the backlog of
 * the service's consumers. Nodes with the same registry snapshot select the same reporters.
 */
final class Reporters {

  private Reporters() {}

  /** Returns the reporters by service. Only the hosts that can run consumers publish the label. */
  static Map<String, NodeEntry> byService(RegistrySnapshot registry) {
    Comparator<ServiceInstance> preference =
        Comparator.comparing((ServiceInstance each) -> !each.selectable())
            .thenComparing(each -> registry.unreachable().contains(each.nodeId()))
            .thenComparing(ServiceInstance::nodeId);
    Map<String, NodeEntry> reporters = new TreeMap<>();
    for (String service : registry.services()) {
      registry.instances(service).stream()
          .filter(each -> each.instance().labels().containsKey(Consumers.LABEL))
          .min(preference)
          .ifPresent(instance -> reporters.put(service, instance.node()));
    }
    return reporters;
  }
}
