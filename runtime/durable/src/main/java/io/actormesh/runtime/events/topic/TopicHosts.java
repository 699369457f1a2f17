package io.actormesh.runtime.events.topic;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.runtime.events.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The nodes that host a topic, with the retention that each declares. A node publishes its
 * retention as a label of its instance.
 *
 * @param hosts the hosts, in the same order on all nodes
 */
public record TopicHosts(Topic<?> topic, NodeId self, List<Host> hosts) {

  private static final String RETENTION_LABEL = "actormesh.topic-retention";

  /** A node that hosts the topic. */
  record Host(NodeId id, String name, Duration retention) {}

  /** Returns the label that marks a service as a topic. */
  public static Map<String, String> labels(Topic<?> topic) {
    return Map.of(RETENTION_LABEL, topic.retention().toString());
  }

  static TopicHosts of(Topic<?> topic, RegistrySnapshot registry) {
    List<Host> hosts = new ArrayList<>();
    for (NodeEntry node : registry.entries().values()) {
      ServiceEntry service = node.services().get(topic.name());
      if (service != null && !service.instances().isEmpty()) {
        String label = service.instances().get(0).labels().get(RETENTION_LABEL);
        if (label != null) {
          hosts.add(new Host(node.id(), node.node().name(), Duration.parse(label)));
        }
      }
    }
    return new TopicHosts(topic, registry.self(), hosts);
  }

  /** Returns whether this node deletes the expired messages. Concurrent deletions are harmless. */
  boolean selfEnforcesRetention() {
    return !hosts.isEmpty() && hosts.get(0).id().equals(self);
  }

  /** Returns the longest retention that a host declares. */
  Duration retention() {
    return hosts.stream()
        .map(Host::retention)
        .max(Comparator.naturalOrder())
        .orElse(topic.retention());
  }

  /** Returns a warning if the hosts declare different retentions. */
  Optional<String> disagreement() {
    if (hosts.stream().allMatch(host -> host.retention().equals(topic.retention()))) {
      return Optional.empty();
    }
    return Optional.of(
        "The hosts of the topic '"
            + topic.name()
            + "' declare different retentions ("
            + hosts.stream()
                .map(host -> host.name() + ": " + host.retention())
                .collect(Collectors.joining(", "))
            + "), so the longest applies. Pass the same value to Topic.withRetention on all"
            + " hosts.");
  }
}
