package io.actormesh.runtime.durable.partition;

import static io.actormesh.runtime.durable.partition.HandOffCluster.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.durable.partition.HandOffCluster.Node;
import io.actormesh.runtime.keyed.Retainer;
import io.actormesh.test.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PartitionHandOffTest {

  private final HandOffCluster cluster = new HandOffCluster();
  private final Node oldOwner = cluster.nodes.get(0);
  private final Node newOwner = cluster.nodes.get(1);

  private void offerFromOldOwner() {
    oldOwner.handOff.onAllocated(PARTITION);
    oldOwner.handOff.offer(PARTITION);
    oldOwner.onChanged();
    cluster.deliverAll();
    oldOwner.handOff.open(PARTITION);
  }

  @Test
  void oldOwnerServesUntilClaimedAndNewOwnerStartsAfterEntitiesStop() {
    offerFromOldOwner();
    newOwner.handOff.onAllocated(PARTITION);
    assertThat(cluster.nodes).filteredOn(node -> node.serving).containsExactly(oldOwner);

    cluster.deliverAll();
    cluster.deliverAll();
    assertThat(cluster.nodes).noneMatch(node -> node.serving);

    oldOwner.stopEntities();
    cluster.deliverAll();
    assertThat(cluster.nodes).filteredOn(node -> node.serving).containsExactly(newOwner);
    assertThat(cluster.nodes).allMatch(node -> node.handOff.moving().isEmpty());
  }

  @Test
  void partitionStaysWithItsOwnerIfTheCoordinatorHasForgottenTheAllocation() {
    oldOwner.handOff.onAllocated(PARTITION);
    cluster.deliverAll();

    newOwner.handOff.onAllocated(PARTITION);
    cluster.deliverAll();

    assertThat(cluster.nodes).filteredOn(node -> node.serving).containsExactly(oldOwner);
  }

  @Test
  void partitionReallocatedToSameNodeKeepsItsEntities() {
    offerFromOldOwner();

    oldOwner.handOff.onAllocated(PARTITION);
    oldOwner.fireTimers();

    assertThat(oldOwner.serving).isTrue();
    assertThat(oldOwner.handOff.moving().isEmpty()).isTrue();
  }

  @Test
  void allocatedPartitionIsServedAfterFormerMembersHaveStopped() {
    newOwner.formerMembersStopped = new CompletableFuture<>();

    newOwner.handOff.onAllocated(PARTITION);
    cluster.deliverAll();
    assertThat(newOwner.serving).isFalse();

    newOwner.formerMembersStopped.complete(null);
    assertThat(newOwner.serving).isTrue();
    assertThat(newOwner.handOff.moving().isEmpty()).isTrue();
  }

  @Test
  void releaseAbandonsTheWaitForFormerMembers() {
    CompletableFuture<Void> abandoned = new CompletableFuture<>();
    newOwner.formerMembersStopped = abandoned;
    newOwner.handOff.onAllocated(PARTITION);
    assertThat(newOwner.handOff.release(PARTITION)).isCompleted();
    newOwner.formerMembersStopped = new CompletableFuture<>();
    newOwner.handOff.onAllocated(PARTITION);

    abandoned.complete(null);
    assertThat(newOwner.serving).isFalse();

    newOwner.formerMembersStopped.complete(null);
    assertThat(newOwner.serving).isTrue();
  }

  @Test
  void newOwnerWaitsForAnOldOwnerThatIsRemovedDuringItsOffer() {
    offerFromOldOwner();
    newOwner.handOff.onAllocated(PARTITION);

    newOwner.formerMembersStopped = new CompletableFuture<>();
    newOwner.handOff.update(RegistrySnapshot.of(2, newOwner.id, Map.of(), Set.of(), Set.of()));
    assertThat(newOwner.serving).isFalse();

    oldOwner.serving = false;
    newOwner.formerMembersStopped.complete(null);
    assertThat(newOwner.serving).isTrue();
  }

  @Test
  void unclaimedOfferExpires() {
    offerFromOldOwner();

    oldOwner.fireTimers();
    oldOwner.stopEntities();

    assertThat(oldOwner.serving).isFalse();
    assertThat(oldOwner.handOff.moving().isEmpty()).isTrue();
  }

  @Test
  void waitingNodeReleasesPartitionImmediatelyAndNeverServesIt() {
    offerFromOldOwner();
    newOwner.handOff.onAllocated(PARTITION);

    assertThat(newOwner.handOff.isServing(PARTITION)).isFalse();
    assertThat(newOwner.handOff.release(PARTITION)).isCompleted();
    oldOwner.fireTimers();
    oldOwner.stopEntities();
    cluster.deliverAll();

    assertThat(newOwner.serving).isFalse();
  }

  @Test
  void partitionMovesWithoutItsStuckEntityWhoseKeyFollowsWhenItStops() {
    offerFromOldOwner();
    newOwner.handOff.onAllocated(PARTITION);
    cluster.deliverAll();

    oldOwner.stopHealthyEntities();
    cluster.deliverAll();
    assertThat(newOwner.serving).isTrue();
    assertThat(newOwner.retainers)
        .extracting(Retainer::node)
        .containsExactly(oldOwner.id.address());
    assertThat(oldOwner.handOff.moving().outgoing().stream())
        .as("the label of the whole partition")
        .containsExactly(PARTITION);

    oldOwner.stopEntities();
    cluster.deliverAll();
    assertThat(newOwner.retainers).isEmpty();
    assertThat(oldOwner.handOff.labels()).isEmpty();
  }

  @Test
  void releaseWithoutOfferWaitsUntilAllNodesKnowTheRetainedKeys() {
    oldOwner.handOff.onAllocated(PARTITION);
    var released = oldOwner.handOff.release(PARTITION);
    oldOwner.stopHealthyEntities();

    newOwner.receive(oldOwner.announced());
    oldOwner.fireTimers();
    oldOwner.fireTimers();
    assertThat(released).isNotDone();

    for (int round = 0; round < 3; round++) {
      cluster.deliverAll();
      oldOwner.fireTimers();
    }
    assertThat(released).isCompleted();
  }

  @Test
  void partitionThatReturnsToTheRetainingNodeEndsTheRetention() {
    offerFromOldOwner();
    oldOwner.fireTimers();
    oldOwner.stopHealthyEntities();

    oldOwner.handOff.onAllocated(PARTITION);

    assertThat(oldOwner.serving).isTrue();
    assertThat(oldOwner.handOff.labels()).isEmpty();
  }

  @Test
  void atMostOneNodeRunsEntitiesAndOneEventuallyServesInAnyEventOrder() {
    for (int seed = 0; seed < Tier.seeds(300); seed++) {
      new RandomMoves(seed, false).run(300);
    }
  }

  @Test
  void noNodeAcceptsARetainedKeyAndOneEventuallyServesTheOthersInAnyEventOrder() {
    for (int seed = 0; seed < Tier.seeds(150); seed++) {
      new RandomMoves(seed, true).run(300);
    }
  }

  /**
   * A randomized simulation of partition moves with delayed registry updates. It plays the roles of
   * Cluster Sharding and {@link PartitionPlace}.
   */
  private static final class RandomMoves {

    private enum Phase {
      UNALLOCATED,
      ALLOCATED,
      OFFERED,
      RELEASING
    }

    private final HandOffCluster cluster = new HandOffCluster();
    private final List<NodeEntry> announced = new ArrayList<>();
    private final int seed;
    private final boolean stuck;
    private final Random random;
    private Phase phase = Phase.UNALLOCATED;
    private Node owner = cluster.nodes.get(0);
    private NodeEntry offer = owner.announced();
    private CompletableFuture<?> released = new CompletableFuture<>();

    RandomMoves(int seed, boolean stuck) {
      this.stuck = stuck;
      this.seed = seed;
      this.random = new Random(seed);
    }

    void run(int steps) {
      for (int step = 0; step < steps; step++) {
        announced.add(anyNode().announced());
        switch (random.nextInt(12)) {
          case 0 -> stopEntities(anyNode());
          case 1 -> anyNode().fireTimers();
          case 2, 3 -> anyNode().receive(announced.get(random.nextInt(announced.size())));
          case 4, 5, 6 -> advanceSharding();
          case 7 -> cluster.deliverAll();
          default -> anyNode().receive(anyNode().announced());
        }
      }
      for (int round = 0; round < 8; round++) {
        if (phase != Phase.ALLOCATED) {
          advanceSharding();
        }
        cluster.deliverAll();
        if (stuck) {
          cluster.nodes.forEach(Node::fireTimers);
        }
        cluster.nodes.forEach(stuck ? Node::stopHealthyEntities : Node::stopEntities);
      }
      assertThat(owner.serving).as("seed %d", seed).isTrue();
      if (stuck) {
        cluster.nodes.forEach(Node::stopEntities);
      }
      assertThat(cluster.nodes).allMatch(node -> node.handOff.moving().isEmpty());
    }

    private void stopEntities(Node node) {
      if (stuck && random.nextInt(4) > 0) {
        node.stopHealthyEntities();
      } else {
        node.stopEntities();
      }
    }

    private Node anyNode() {
      return cluster.nodes.get(random.nextInt(cluster.nodes.size()));
    }

    private void advanceSharding() {
      phase =
          switch (phase) {
            case UNALLOCATED -> allocate();
            case ALLOCATED -> owner.handOff.isServing(PARTITION) ? offer() : release();
            case OFFERED ->
                cluster.nodes.stream().allMatch(n -> n.hasReceived(offer)) ? open() : release();
            case RELEASING -> released.isDone() ? Phase.UNALLOCATED : Phase.RELEASING;
          };
    }

    private Phase allocate() {
      owner = anyNode();
      owner.handOff.onAllocated(PARTITION);
      return Phase.ALLOCATED;
    }

    private Phase offer() {
      owner.handOff.offer(PARTITION);
      owner.onChanged();
      offer = owner.announced();
      return Phase.OFFERED;
    }

    private Phase open() {
      owner.handOff.open(PARTITION);
      return Phase.UNALLOCATED;
    }

    private Phase release() {
      released = owner.handOff.release(PARTITION).toCompletableFuture();
      return Phase.RELEASING;
    }
  }
}
