package io.actormesh.runtime.durable.store;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/** The other members that may hold knowledge of the database. This class is thread-safe. */
final class HistoryPeers {

  /** A peer's verdict on a restarted server, ordered by severity. The most severe one applies. */
  enum Confirmation {
    INTACT,
    NO_REPLY,
    /** A peer has lost commits, or has not reached the restarted server. */
    DOUBTFUL;

    static Confirmation of(HistoryRequest.@Nullable Reply reply, DatabaseHistory restarted) {
      if (reply == null) {
        return NO_REPLY;
      }
      DatabaseHistory theirs = reply.history();
      boolean unaffected = theirs != null && !theirs.database().equals(restarted.database());
      boolean current = theirs == null || theirs.isSameAs(restarted);
      return unaffected || (current && reply.discarded()) ? INTACT : DOUBTFUL;
    }
  }

  static final String ACTOR_NAME = "actormesh-history";

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Membership membership;
  private final HistoryGate gate;
  private final PeerActors<HistoryRequest> servers;

  HistoryPeers(ActorSystem<?> system, Membership membership, HistoryGate gate) {
    this.membership = membership;
    this.gate = gate;
    this.servers = new PeerActors<>(system, ACTOR_NAME);
  }

  /** Sends a request to all peers, and returns one clause for each that has not agreed. */
  CompletionStage<List<String>> request(@Nullable DatabaseHistory history) {
    CompletionStage<List<String>> obstacles = CompletableFuture.completedFuture(List.of());
    for (Member member : membership.view().members()) {
      if (mustAgree(member)) {
        obstacles =
            obstacles.thenCombine(
                request(member.id(), history),
                (all, next) -> Stream.concat(all.stream(), next.stream()).toList());
      }
    }
    return obstacles;
  }

  /** Asks the reachable peers whether a restarted server still has their commits. */
  CompletionStage<Confirmation> confirm(DatabaseHistory restarted) {
    CompletionStage<Confirmation> all = CompletableFuture.completedFuture(Confirmation.INTACT);
    for (Member member : membership.view().members()) {
      // A crashed node must not extend the outage until its removal.
      if (mustAgree(member) && member.reachable()) {
        all =
            all.thenCombine(
                ask(member.id(), null)
                    .handle((reply, failure) -> Confirmation.of(reply, restarted)),
                BinaryOperator.maxBy(Comparator.<Confirmation>naturalOrder()));
      }
    }
    return all;
  }

  private CompletionStage<HistoryRequest.Reply> ask(
      NodeId peer, @Nullable DatabaseHistory history) {
    return servers.at(peer.address()).ask(replyTo -> new HistoryRequest(history, replyTo), TIMEOUT);
  }

  private CompletionStage<Optional<String>> request(
      NodeId peer, @Nullable DatabaseHistory history) {
    return ask(peer, history)
        .handle(
            (reply, failure) ->
                onReply(reply, history).map(obstacle -> "node " + name(peer) + " " + obstacle));
  }

  /** Skips unreachable members if nobody can remove them. This node then only reads views. */
  private boolean mustAgree(Member member) {
    return member.roles().contains(HistoryChanges.ROLE)
        && !member.id().equals(membership.self())
        && member.status() != MemberStatus.DOWN
        && (member.reachable() || !membership.lacksMajority());
  }

  private Optional<String> onReply(
      HistoryRequest.@Nullable Reply reply, @Nullable DatabaseHistory own) {
    if (reply == null) {
      return Optional.of("does not respond");
    }
    DatabaseHistory theirs = reply.history();
    if (theirs != null && !theirs.database().isEmpty()) {
      gate.learn(theirs);
    }
    if (reply.discarded()) {
      return Optional.empty();
    }
    return Optional.of(
        theirs == null || theirs.isSameAs(own)
            ? "is still stopping its entities"
            : "uses another copy, on the server " + theirs.server());
  }

  private String name(NodeId peer) {
    return membership
        .registry()
        .snapshot()
        .entry(peer)
        .map(entry -> entry.node().name())
        .orElse(peer.address());
  }
}
