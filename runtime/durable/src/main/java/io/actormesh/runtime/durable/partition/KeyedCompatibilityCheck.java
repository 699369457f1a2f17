package io.actormesh.runtime.durable.partition;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.config.StartRejectedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks that all nodes that host a keyed service have compatible settings. */
final class KeyedCompatibilityCheck {

  private KeyedCompatibilityCheck() {}

  /**
   * Compares this node's settings with those of the other nodes that host the service.
   *
   * @param local the partition information that this node publishes
   * @throws StartRejectedException if the nodes have different partition counts, or if any of them
   *     uses an embedded database, in which case an entity would lose its state when it moves
   */
  static void check(String service, HeldPartitions local, RegistrySnapshot snapshot) {
    failOnConflict(
        conflictingNodes(service, snapshot, remote -> remote.partitions() != local.partitions()),
        "The partition count of '" + service + "' differs from that of other nodes.",
        "Set actormesh.keyed.partitions to the same value on all nodes. To change the value, first"
            + " stop all nodes that host keyed services");
    failOnConflict(
        conflictingNodes(service, snapshot, remote -> remote.alone() || local.alone()),
        "'"
            + service
            + "' uses an embedded database but is hosted by several nodes. An entity that moves to"
            + " another node would lose its state.",
        "Set actormesh.state.url (MESH_STATE_URL) on all of these nodes to a shared database,"
            + " such as jdbc:postgresql://db:5432/shop");
  }

  private static void failOnConflict(List<String> conflictingNodes, String problem, String fix) {
    if (!conflictingNodes.isEmpty()) {
      throw new StartRejectedException(
          problem, List.of("Also hosted by " + String.join(", ", conflictingNodes), fix), null);
    }
  }

  private static List<String> conflictingNodes(
      String service, RegistrySnapshot snapshot, Predicate<HeldPartitions> conflicts) {
    return snapshot.instances(service).stream()
        .filter(instance -> !instance.nodeId().equals(snapshot.self()))
        .filter(instance -> heldPartitions(instance).filter(conflicts).isPresent())
        .map(instance -> instance.node().node().name())
        .distinct()
        .sorted()
        .toList();
  }

  private static Optional<HeldPartitions> heldPartitions(ServiceInstance instance) {
    return HeldPartitions.parse(
        instance.instance().labels().getOrDefault(HeldPartitions.LABEL, ""));
  }
}
