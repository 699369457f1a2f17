package io.actormesh.membership.lease;

import static io.actormesh.membership.quorum.Members.id;
import static io.actormesh.membership.quorum.Members.view;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.MajorityLease.LeaseStatus;
import io.actormesh.membership.lease.RemovalVotes.Vote;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Runs the lease and the early removal of three nodes on one thread, in virtual time. The member
 * views never change, as if the failure detector had not reacted yet.
 */
class LeaseProtocolTest {

  private static final Duration LATENCY = Duration.ofMillis(2);
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(3);
  private static final LeaseTerms TERMS =
      LeaseTerms.of(Duration.ofSeconds(5), Duration.ofSeconds(7));
  private static final Majority MAJORITY =
      Majority.of(ConfigFactory.parseString("active-strategy = keep-majority"));

  private final VirtualTime time = new VirtualTime();
  private final List<NodeId> downed = new ArrayList<>();
  private final List<Node> nodes = List.of(new Node("1 2 3"), new Node("2 1 3"), new Node("3 1 2"));
  private final Node third = nodes.get(2);

  @BeforeEach
  void runUntilThePromisesAreShort() {
    time.advance(Duration.ofSeconds(30));
    assertThat(nodes).allMatch(node -> node.lease.isHeld());
  }

  @Test
  void isolatedNodeLosesItsLeaseAndRegainsItAfterHealing() {
    third.isolated = true;
    time.advance(Duration.ofSeconds(10));

    assertThat(nodes).filteredOn(node -> !node.lease.isHeld()).containsExactly(third);
    assertThat(third.status).isEqualTo(new LeaseStatus.Lost(Duration.ZERO));

    third.isolated = false;
    time.advance(Duration.ofSeconds(5));

    assertThat(nodes).allMatch(node -> node.lease.isHeld());
    assertThat(downed).isEmpty();
  }

  @Test
  void nodeWhosePortRefusesConnectionsIsDownedOnlyAfterItHasStopped() {
    third.isolated = true;
    third.refusesConnections = true;
    long startMillis = time.nowMillis();

    while (downed.isEmpty()) {
      assertThat(time.nowMillis() - startMillis).isLessThan(7_000);
      time.runNext();
    }

    assertThat(downed).containsExactly(id("3"));
    assertThat(third.status).isEqualTo(new LeaseStatus.Lost(Duration.ZERO));
    third.isolated = false;
    time.advance(Duration.ofSeconds(30));
    assertThat(nodes).filteredOn(node -> !node.lease.isHeld()).containsExactly(third);
  }

  @Test
  void voterThatDoesNotRespondPreventsTheRemoval() {
    third.isolated = true;
    third.refusesConnections = true;
    nodes.get(1).isolated = true;

    time.advance(Duration.ofSeconds(30));

    assertThat(downed).isEmpty();
  }

  private final class Node implements LeasePeers {
    final NodeId id;
    final EarlyRemoval removal;
    final MajorityLease lease;
    LeaseStatus status = new LeaseStatus.Held();
    boolean isolated;
    boolean refusesConnections;

    Node(String members) {
      MembershipView view = view(members);
      id = view.self();
      removal = new EarlyRemoval(this, time, () -> view, MAJORITY);
      lease = new MajorityLease(this, time, () -> view, MAJORITY, TERMS, true, time::nowMillis);
      lease.subscribe(next -> status = next);
    }

    @Override
    public CompletionStage<Boolean> requestConfirmation(
        NodeId member, long holdMillis, boolean witness) {
      return request(
          member,
          CONFIRMATION_TIMEOUT,
          peer -> CompletableFuture.completedFuture(peer.confirm(id, holdMillis, witness)));
    }

    @Override
    public CompletionStage<Vote> requestVote(
        NodeId voter, NodeId member, boolean revoke, Duration timeout) {
      return request(voter, timeout, peer -> peer.vote(member, revoke));
    }

    @Override
    public CompletionStage<Boolean> isPortRefused(NodeId member) {
      return CompletableFuture.completedFuture(node(member).refusesConnections);
    }

    @Override
    public void down(NodeId member) {
      downed.add(member);
    }

    private <T> CompletionStage<T> request(
        NodeId target, Duration timeout, Function<EarlyRemoval, CompletionStage<T>> handler) {
      Node peer = node(target);
      CompletableFuture<T> reply =
          transmit(peer, peer.removal)
              .thenCompose(handler)
              .thenCompose(value -> transmit(peer, value));
      return time.orTimeout(reply, timeout);
    }

    /** Returns a future that completes after the latency, or never if the message is lost. */
    private <T> CompletableFuture<T> transmit(Node peer, T message) {
      CompletableFuture<T> received = new CompletableFuture<>();
      if (peer.id.equals(id) || (!isolated && !peer.isolated)) {
        time.schedule(LATENCY, () -> received.complete(message));
      }
      return received;
    }
  }

  private Node node(NodeId id) {
    return nodes.stream().filter(node -> node.id.equals(id)).findFirst().orElseThrow();
  }
}
