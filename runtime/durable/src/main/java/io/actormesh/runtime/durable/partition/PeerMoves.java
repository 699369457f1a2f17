package io.actormesh.runtime.durable.partition;

import io.actormesh.membership.EntryConfirmation;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.router.keyed.MovingPartitions;
import io.actormesh.router.keyed.RetainedKeys;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks which partitions of a keyed service are moving to or from other nodes, according to the
 * registry. This class is not thread-safe.
 */
final class PeerMoves {

  private final String service;
  private final Map<NodeId, MovingPartitions> byNode = new HashMap<>();
  private final BitSet held = new BitSet();

  PeerMoves(String service) {
    this.service = service;
  }

  /** Applies a registry snapshot. Must be called for every snapshot, in order. */
  void update(RegistrySnapshot snapshot) {
    byNode.keySet().removeIf(node -> !isShuttingDown(node, snapshot));
    held.clear();
    for (ServiceInstance instance : snapshot.instances(service)) {
      if (!instance.nodeId().equals(snapshot.self())) {
        Map<String, String> labels = instance.instance().labels();
        HeldPartitions.parse(labels.getOrDefault(HeldPartitions.LABEL, ""))
            .ifPresent(partitions -> held.or(partitions.held()));
        MovingPartitions moving = MovingPartitions.of(labels);
        // PeerRetentions guards the remaining entities of these partitions key by key.
        BitSet offered = (BitSet) moving.outgoing().clone();
        offered.andNot(RetainedKeys.of(labels).partitions());
        byNode.put(instance.nodeId(), new MovingPartitions(offered, moving.incoming()));
      }
    }
  }

  /**
   * Returns whether a node is draining or leaving. Such a node removes its service instance from
   * the registry while its entities may still be running. The partition moves that it last
   * published must therefore be retained until the node is removed from the cluster.
   */
  static boolean isShuttingDown(NodeId node, RegistrySnapshot snapshot) {
    return snapshot.leaving().contains(node)
        || snapshot.entry(node).filter(entry -> entry.state() == NodeState.DRAINING).isPresent();
  }

  /**
   * Returns whether every node that could receive a partition has confirmed this node's registry
   * update.
   */
  static boolean confirmedByAll(
      String service, EntryConfirmation confirmation, RegistrySnapshot snapshot) {
    // A cluster member without a registry entry is missed by the iteration below, so also require
    // that no member is unconfirmed or unreachable.
    return confirmation.isComplete()
        && snapshot.unreachable().isEmpty()
        && snapshot.entries().values().stream()
            .filter(
                entry ->
                    !snapshot.leaving().contains(entry.id())
                        || entry.services().containsKey(service))
            .allMatch(entry -> confirmation.confirmedBy().contains(entry.id()));
  }

  /**
   * Returns whether another node serves a partition. The shard coordinator can have forgotten that
   * allocation if a majority of the service's hosts crashed right after it.
   */
  boolean isHeld(int partition) {
    return held.get(partition);
  }

  boolean isOutgoing(int partition) {
    return byNode.values().stream().anyMatch(moving -> moving.outgoing().get(partition));
  }

  boolean isIncoming(int partition) {
    return byNode.values().stream().anyMatch(moving -> moving.incoming().get(partition));
  }
}
