package io.actormesh.runtime.events.consumer;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.runtime.events.Consumers;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hosts of a source service, divided by whether they run a consumer. Each host publishes the
 * names of its consumers in a label of the service's instance.
 */
record ConsumerHosts(List<String> runningOn, List<String> missingOn) {

  /** The label that announces support for lanes. Peers send no nudge to a host without it. */
  private static final String LANES = "actormesh.consumers.lanes";

  static boolean supportsLanes(ServiceInstance host) {
    return host.instance().labels().containsKey(LANES);
  }

  static Map<String, String> labels(Stream<String> consumers) {
    String names = consumers.sorted().collect(Collectors.joining(","));
    return names.isEmpty()
        ? Map.of(Consumers.LABEL, names)
        : Map.of(Consumers.LABEL, names, LANES, "true");
  }

  static ConsumerHosts of(RegistrySnapshot registry, String service, String consumer) {
    List<ServiceInstance> hosts = registry.instances(service);
    return new ConsumerHosts(
        names(hosts.stream().filter(host -> runs(host, consumer))),
        names(hosts.stream().filter(host -> !runs(host, consumer))));
  }

  private static boolean runs(ServiceInstance host, String consumer) {
    String names = host.instance().labels().getOrDefault(Consumers.LABEL, "");
    return ("," + names + ",").contains("," + consumer + ",");
  }

  private static List<String> names(Stream<ServiceInstance> hosts) {
    return hosts.map(host -> host.node().node().name()).distinct().sorted().toList();
  }
}
