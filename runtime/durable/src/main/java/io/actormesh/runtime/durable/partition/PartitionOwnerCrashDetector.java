package io.actormesh.runtime.durable.partition;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.router.keyed.MovingPartitions;
import java.util.HashSet;
import java.util.Set;

/**
 * Detects that a node was removed from the cluster while it owned partitions of a keyed service.
 * Such a removal indicates a crash, because a draining node hands off its partitions before it
 * leaves.
 */
final class PartitionOwnerCrashDetector {

  private final String service;
  private final Runnable onCrash;
  private Set<NodeId> owners = Set.of();

  PartitionOwnerCrashDetector(String service, Runnable onCrash) {
    this.service = service;
    this.onCrash = onCrash;
  }

  synchronized void update(RegistrySnapshot snapshot) {
    Set<NodeId> currentOwners = new HashSet<>();
    for (ServiceInstance instance : snapshot.instances(service)) {
      String label = instance.instance().labels().getOrDefault(HeldPartitions.LABEL, "");
      if (HeldPartitions.parse(label).filter(held -> !held.held().isEmpty()).isPresent()
          || !MovingPartitions.of(instance.instance().labels()).incoming().isEmpty()) {
        currentOwners.add(instance.nodeId());
      }
    }
    boolean ownerRemoved = owners.stream().anyMatch(node -> !snapshot.entries().containsKey(node));
    owners = currentOwners;
    if (ownerRemoved) {
      onCrash.run();
    }
  }
}
