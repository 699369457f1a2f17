package io.actormesh.runtime.durable.store;

import io.actormesh.membership.Member;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.durable.partition.KeyedServices;
import io.actormesh.runtime.durable.store.StoreRequest.Reply;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;

/** The {@link StorePeers} of a cluster member. This class is thread-safe. */
final class ClusterStorePeers implements StorePeers {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ActorSystem<?> system;
  private final Membership membership;
  private final PeerActors<StoreRequest> servers;
  private final String marker;
  private final ReplicatedStoreRecords records;

  ClusterStorePeers(
      ActorSystem<?> system,
      Membership membership,
      PeerActors<StoreRequest> servers,
      String marker) {
    this.system = system;
    this.membership = membership;
    this.servers = servers;
    this.marker = marker;
    this.records = new ReplicatedStoreRecords(system);
  }

  @Override
  public List<NodeId> hosts(String service) {
    return others(KeyedServices.role(service))
        .filter(member -> member.roles().contains(StoreVerifier.ROLE))
        .map(Member::id)
        .sorted(Comparator.comparingInt(ranks()))
        .toList();
  }

  @Override
  public boolean isReady(NodeId node) {
    return membership
        .registry()
        .snapshot()
        .entry(node)
        .filter(entry -> entry.state() == NodeState.READY)
        .isPresent();
  }

  /** Returns whether a member runs or starts services, rather than waiting for its database. */
  boolean runsServices(Member member) {
    RegistrySnapshot snapshot = membership.registry().snapshot();
    return snapshot.isStarting(member.id())
        ? !member.roles().contains(StoreVerifier.ROLE)
        : snapshot.candidateNodes().contains(member.id());
  }

  /**
   * Returns whether another member depends on this node to run a cluster singleton, or soon will.
   * Pekko assigns singletons and shard coordinators to the oldest member with their role, even if
   * that member has not started them.
   *
   * @param dependent selects the members that need their singletons
   */
  boolean isNextSingletonHost(Predicate<Member> dependent) {
    RegistrySnapshot snapshot = membership.registry().snapshot();
    ToIntFunction<NodeId> ranks = ranks();
    int self = ranks.applyAsInt(snapshot.self());
    Set<String> roles = membership.view().selfMember().map(Member::roles).orElse(Set.of());
    for (String role : roles) {
      boolean olderStays =
          others(role)
              .map(Member::id)
              .filter(node -> snapshot.candidateNodes().contains(node) || snapshot.isStarting(node))
              .anyMatch(node -> ranks.applyAsInt(node) < self);
      if (others(role).anyMatch(dependent) && !olderStays) {
        return true;
      }
    }
    return false;
  }

  private Stream<Member> others(String role) {
    var view = membership.view();
    return view.members().stream()
        .filter(member -> !member.id().equals(view.self()) && member.roles().contains(role));
  }

  /** Returns the position of each member in the order of joining. */
  private ToIntFunction<NodeId> ranks() {
    List<Long> oldestFirst =
        StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
            .sorted(org.apache.pekko.cluster.Member.ageOrdering())
            .map(member -> member.uniqueAddress().longUid())
            .toList();
    return node -> {
      int rank = oldestFirst.indexOf(node.incarnation());
      return rank < 0 ? Integer.MAX_VALUE : rank;
    };
  }

  @Override
  public Map<NodeId, Reply> statuses(List<NodeId> nodes) {
    Map<NodeId, CompletableFuture<Optional<Reply>>> pending = new HashMap<>();
    nodes.forEach(node -> pending.put(node, send(node, "")));
    Map<NodeId, Reply> replies = new HashMap<>();
    pending.forEach((node, reply) -> await(reply).ifPresent(value -> replies.put(node, value)));
    return replies;
  }

  @Override
  public Optional<Reply> requestMarker(NodeId node, String token) {
    return await(send(node, token));
  }

  private CompletableFuture<Optional<Reply>> send(NodeId node, String token) {
    if (membership.registry().snapshot().unreachable().contains(node)) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return servers
        .at(node.address())
        .<Reply>ask(replyTo -> new StoreRequest(marker, token, replyTo), TIMEOUT)
        .handle((reply, failure) -> Optional.ofNullable(reply))
        .toCompletableFuture();
  }

  @SuppressForbidden("the verification runs on the blocking dispatcher, and requests time out")
  private static <T> Optional<T> await(CompletableFuture<Optional<T>> reply) {
    return reply.join();
  }

  @Override
  public boolean sharesDatabase(NodeId node) {
    return membership.admission().sharesDatabaseWith(node);
  }

  @Override
  public Optional<Map<String, StoreRecord>> records() {
    return await(
        records.read().handle((all, failure) -> Optional.ofNullable(all)).toCompletableFuture());
  }

  @Override
  public void record(String service, StoreRecord record) {
    records.write(service, record);
  }

  @Override
  public String name(NodeId node) {
    return membership
        .registry()
        .snapshot()
        .entry(node)
        .map(entry -> entry.node().name())
        .orElse(node.address());
  }
}
