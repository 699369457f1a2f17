package io.actormesh.runtime.node.hosting;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.node.Placement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

/**
 * The weights and labels that this node publishes in the registry for its hosted services.
 * Thread-safe.
 */
final class HostedServiceAttributes {

  private final ConcurrentMap<String, Attributes> attributesByService = new ConcurrentHashMap<>();
  private final ConcurrentMap<String, Supplier<Map<String, String>>> partitionLabels =
      new ConcurrentHashMap<>();

  private record Attributes(int weight, Map<String, String> labels) {

    static final Attributes DEFAULT = new Attributes(1, Map.of());

    InstanceEntry applyTo(InstanceEntry instance) {
      return instance.withWeightAndLabels(weight, labels);
    }
  }

  /**
   * Sets a service's weight and labels from its placement. The node settings override the
   * placement.
   */
  void configure(String service, Placement placement, NodeSettings.Hosted settings) {
    Map<String, String> labels = new TreeMap<>(placement.labels());
    labels.putAll(settings.labels());
    attributesByService.put(
        service, new Attributes(settings.weight().orElse(placement.weight()), labels));
  }

  /** Sets the weight of a service's current and future instances. */
  void setWeight(String service, int weight) {
    attributesByService.merge(service, Attributes.DEFAULT, (old, ignored) -> old);
    attributesByService.computeIfPresent(
        service, (name, old) -> new Attributes(weight, old.labels()));
  }

  /**
   * Registers the supplier of the labels that list the partitions of a keyed service on this node.
   * The supplier is called on every update of the registry entry.
   */
  void setPartitionLabels(String service, Supplier<Map<String, String>> labels) {
    partitionLabels.put(service, labels);
  }

  private Attributes currentAttributes(String service) {
    Attributes attributes = attributesByService.getOrDefault(service, Attributes.DEFAULT);
    Supplier<Map<String, String>> supplier = partitionLabels.get(service);
    if (supplier == null) {
      return attributes;
    }
    Map<String, String> labels = new TreeMap<>(attributes.labels());
    labels.putAll(supplier.get());
    return new Attributes(attributes.weight(), labels);
  }

  /** Returns a copy of the entry with the weights and labels applied to all instances. */
  NodeEntry applyTo(NodeEntry entry) {
    NodeEntry updated = entry;
    for (ServiceEntry service : entry.services().values()) {
      Attributes attributes = currentAttributes(service.service());
      List<InstanceEntry> instances =
          service.instances().stream().map(attributes::applyTo).toList();
      if (!instances.equals(service.instances())) {
        updated =
            updated.withService(
                new ServiceEntry(service.service(), service.schema(), instances, service.single()));
      }
    }
    return updated;
  }
}
