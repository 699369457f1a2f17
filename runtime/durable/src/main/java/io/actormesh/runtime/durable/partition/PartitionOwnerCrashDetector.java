package io.actormesh.runtime.durable.partition;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.router.keyed.MovingPartitions;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Detects that a node was removed from the cluster while it owned partitions of a keyed service.
 * Such a removal indicates a crash, because a draining node hands off its partitions before it
 * leaves.
 */
final class PartitionOwnerCrashDetector {

  private final String service;
  private final Supplier<MembershipView> members;
  private final Runnable onCrash;

  @GuardedBy("this") private Set<NodeId> owners = Set.of();

  PartitionOwnerCrashDetector(String service, Supplier<MembershipView> members, Runnable onCrash) {
    this.members = members;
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
    boolean ownerRemoved = false;
    for (NodeId owner : owners) {
      if (snapshot.entry(owner).isEmpty()) {
        // The registry already omits a dead member when a guest takes its address.
        if (members
            .get()
            .member(owner)
            .filter(member -> member.status() != MemberStatus.DOWN)
            .isPresent()) {
          currentOwners.add(owner);
        } else {
          ownerRemoved = true;
        }
      }
    }
    owners = currentOwners;
    if (ownerRemoved) {
      onCrash.run();
    }
  }
}
