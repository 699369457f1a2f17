package io.actormesh.runtime.durable.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeState;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import scala.collection.immutable.Map$;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Tests the rebalancing of four partitions between two nodes. By default, the first node is
 * draining and the second is ready.
 */
class PartitionAllocationTest {

  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(20);

  private final ActorRef leaving = Adapter.toClassic(KIT.createTestProbe().ref());
  private final ActorRef staying = Adapter.toClassic(KIT.createTestProbe().ref());
  private final VirtualTime ticker = new VirtualTime();
  private int unsettled;
  private NodeState firstState = NodeState.DRAINING;
  private NodeState secondState = NodeState.READY;
  private final PartitionAllocation allocation =
      new PartitionAllocation(
          new MoveLimit(4, DRAIN_TIMEOUT),
          region -> region.equals(leaving) ? firstState : secondState,
          () -> unsettled,
          ticker);

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void partitionMovesOnlyAfterPreviousOneIsServed() {
    assertThat(rebalance(List.of("0", "1", "2"), List.of("3"), Set.of())).containsExactly("0");
    assertThat(rebalance(List.of("0", "1", "2"), List.of("3"), Set.of("0"))).isEmpty();
    assertThat(rebalance(List.of("1", "2"), List.of("3"), Set.of()))
        .as("the previous partition is not allocated yet")
        .isEmpty();
    unsettled = 1;
    assertThat(rebalance(List.of("1", "2"), List.of("3", "0"), Set.of()))
        .as("the previous partition is not served yet")
        .isEmpty();
    unsettled = 0;
    assertThat(rebalance(List.of("1", "2"), List.of("3", "0"), Set.of())).containsExactly("1");
  }

  @Test
  void stuckPartitionDoesNotBlockOthersUntilDrainTimeout() {
    ticker.advance(DRAIN_TIMEOUT.minusSeconds(5));
    assertThat(rebalance(List.of("0", "1", "2"), List.of("3"), Set.of("0"))).containsOnly("1", "2");
  }

  @Test
  void drainPausesAfterSlowMove() {
    assertThat(rebalance(List.of("0", "1", "2"), List.of("3"), Set.of())).containsExactly("0");
    ticker.advance(Duration.ofMillis(300));
    assertThat(rebalance(List.of("0", "1", "2"), List.of("3"), Set.of("0"))).isEmpty();
    assertThat(rebalance(List.of("1", "2"), List.of("3", "0"), Set.of())).isEmpty();
    ticker.advance(Duration.ofMillis(300));
    assertThat(rebalance(List.of("1", "2"), List.of("3", "0"), Set.of())).containsExactly("1");
  }

  @Test
  void noPartitionMovesToStartingNode() {
    secondState = NodeState.STARTING;
    assertThat(rebalance(List.of("0", "1", "2", "3"), List.of(), Set.of())).isEmpty();
  }

  @Test
  void partitionsAreSpreadByCountBetweenReadyNodes() {
    firstState = NodeState.READY;
    List<String> all = List.of("0", "1", "2", "3");
    assertThat(rebalance(all, List.of(), Set.of()))
        .as("the second node has just become ready")
        .isEmpty();

    ticker.advance(Duration.ofSeconds(5));

    assertThat(rebalance(List.of("0", "1"), List.of("2", "3"), Set.of())).isEmpty();
    ticker.advance(Duration.ofSeconds(1));
    assertThat(rebalance(all, List.of(), Set.of())).containsExactly("0");
  }

  private Set<String> rebalance(List<String> onFirst, List<String> onSecond, Set<String> moving) {
    var allocations =
        Map.of(
            leaving, CollectionConverters.asScala(onFirst).toIndexedSeq(),
            staying, CollectionConverters.asScala(onSecond).toIndexedSeq());
    var chosen =
        allocation.rebalance(
            Map$.MODULE$.from(CollectionConverters.asScala(allocations)),
            CollectionConverters.asScala(moving).toSet());
    return CollectionConverters.asJava(chosen.value().get().get());
  }
}
