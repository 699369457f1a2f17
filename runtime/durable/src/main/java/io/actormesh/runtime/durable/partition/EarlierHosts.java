package io.actormesh.runtime.durable.partition;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The members that could host a keyed service before this node joined. They may have retained keys
 * without this node's confirmation, so this node serves no partition until it has seen their labels
 * or they have been removed. This class is thread-safe.
 */
final class EarlierHosts {

  private final String service;
  private final Set<NodeId> unknown = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> known = new CompletableFuture<>();

  EarlierHosts(String service, MembershipView view) {
    this.service = service;
    view.members().stream()
        .filter(member -> member.roles().contains(KeyedServices.role(service)))
        .filter(member -> member.status() != MemberStatus.JOINING)
        .map(Member::id)
        .filter(node -> !node.equals(view.self()))
        .forEach(unknown::add);
  }

  /** Applies a snapshot whose retained keys this node already respects. */
  void onSnapshot(RegistrySnapshot snapshot) {
    removeIf(node -> showsLabels(node, snapshot));
  }

  void onView(MembershipView view) {
    removeIf(node -> view.member(node).isEmpty());
  }

  private void removeIf(Predicate<NodeId> isKnown) {
    unknown.removeIf(isKnown);
    if (unknown.isEmpty()) {
      known.complete(null);
    }
  }

  /**
   * Returns whether the snapshot shows the keys that a node retains. A node that is shutting down
   * withdraws its labels although its entities may still be running.
   */
  private boolean showsLabels(NodeId node, RegistrySnapshot snapshot) {
    return snapshot
        .entry(node)
        .filter(
            entry ->
                entry.services().containsKey(service) || !PeerMoves.isShuttingDown(node, snapshot))
        .isPresent();
  }

  CompletionStage<Void> whenKnown() {
    return known;
  }
}
