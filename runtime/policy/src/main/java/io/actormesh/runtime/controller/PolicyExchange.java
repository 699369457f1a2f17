package io.actormesh.runtime.controller;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Exchanges policies with peers through direct messages, because a node that has not joined has no
 * Distributed Data. Only a node that started without a majority sends requests, and each request
 * updates both sides. Every node responds as soon as it has loaded its files, so starting nodes
 * cannot deadlock. Accessed only by the {@link PolicyKeeper} actor.
 */
final class PolicyExchange {

  private final Map<String, StoredPolicy> policies;
  private final Supplier<RegistrySnapshot> mesh;
  private final BiConsumer<String, PolicyKeeper.Command> sender;

  /** The peers whose policies this node has received completely. */
  private final Set<NodeId> read = new HashSet<>();

  /**
   * Creates an exchange.
   *
   * @param policies a live view of this node's policies
   * @param sender sends a message to the keeper at a cluster address
   */
  PolicyExchange(
      Map<String, StoredPolicy> policies,
      Supplier<RegistrySnapshot> mesh,
      BiConsumer<String, PolicyKeeper.Command> sender) {
    this.policies = policies;
    this.mesh = mesh;
    this.sender = sender;
  }

  /** Sends this node's digest to every reachable peer. */
  void request() {
    PolicyMessage.Digest digest = digest(true);
    reachablePeers().forEach(peer -> sender.accept(peer.address(), digest));
  }

  void onDigest(PolicyMessage.Digest digest) {
    policies.values().stream()
        .filter(policy -> isMissingFrom(digest, policy.name(), policy.order()))
        .forEach(policy -> sender.accept(digest.address(), new PolicyMessage.Revision(policy)));
    PolicyMessage.Digest own = digest(false);
    if (digest.request()) {
      sender.accept(digest.address(), own);
    }
    // A response alone is not sufficient, because a revision that preceded it may have been lost.
    if (digest.orders().entrySet().stream()
        .noneMatch(entry -> isMissingFrom(own, entry.getKey(), entry.getValue()))) {
      read.add(new NodeId(digest.address(), digest.incarnation()));
    }
    read.retainAll(mesh.get().entries().keySet());
  }

  /** Returns the addresses of the reachable peers whose policies have not arrived yet. */
  List<String> pendingPeers() {
    return reachablePeers().filter(peer -> !read.contains(peer)).map(NodeId::address).toList();
  }

  private static boolean isMissingFrom(PolicyMessage.Digest digest, String policy, long order) {
    return digest.orders().getOrDefault(policy, Long.MIN_VALUE) < order;
  }

  private Stream<NodeId> reachablePeers() {
    RegistrySnapshot snapshot = mesh.get();
    return snapshot.entries().keySet().stream()
        .filter(node -> !node.address().equals(snapshot.self().address()))
        .filter(node -> !snapshot.unreachable().contains(node));
  }

  private PolicyMessage.Digest digest(boolean request) {
    NodeId self = mesh.get().self();
    Map<String, Long> orders =
        policies.values().stream()
            .collect(Collectors.toMap(StoredPolicy::name, StoredPolicy::order));
    return new PolicyMessage.Digest(self.address(), self.incarnation(), orders, request);
  }
}
