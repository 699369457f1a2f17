package io.actormesh.runtime.durable.partition;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.NodeState;
import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ActorSystemDependentAllocationStrategy;
import scala.collection.immutable.IndexedSeq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The strategy that allocates the partitions of a keyed service to nodes. A draining node's
 * partitions are assigned round-robin to the ready nodes. Otherwise, partitions are distributed
 * evenly, regardless of node versions.
 *
 * <p>A batch of moves starts only after the previous batch has completed. If all moves started
 * together, Cluster Sharding would release all partitions before allocating any of them, and calls
 * would wait until every move had finished.
 */
final class PartitionAllocation implements ActorSystemDependentAllocationStrategy {

  /** The interval at which sharding calls {@link #rebalance}. */
  static final Duration REBALANCE_INTERVAL = Duration.ofMillis(50);

  private final MoveLimit limit;
  private final Function<ActorRef, NodeState> state;
  private final IntSupplier unsettled;
  private final Ticker ticker;
  private final MovePacer pacer;
  private final Map<ActorRef, Long> lastAssignment = new HashMap<>();
  private long assignmentCount;
  private int previousReadyCount;
  private long drainStartNanos;

  /**
   * Creates the allocation strategy for one service.
   *
   * @param state returns the state of the node that runs a shard region
   * @param unsettled returns the number of partitions that the registry shows as unallocated or as
   *     being handed off
   */
  PartitionAllocation(
      MoveLimit limit, Function<ActorRef, NodeState> state, IntSupplier unsettled, Ticker ticker) {
    this.limit = limit;
    this.state = state;
    this.unsettled = unsettled;
    this.ticker = ticker;
    this.pacer = new MovePacer(ticker.nowNanos());
    this.drainStartNanos = ticker.nowNanos();
  }

  @Override
  public void start(ActorSystem system) {
    drainStartNanos = ticker.nowNanos();
  }

  @Override
  public Future<ActorRef> allocateShard(
      ActorRef requester,
      String shard,
      scala.collection.immutable.Map<ActorRef, IndexedSeq<String>> currentAllocations) {
    Map<ActorRef, IndexedSeq<String>> regions = CollectionConverters.asJava(currentAllocations);
    List<ActorRef> readyRegions = inState(NodeState.READY, regions.keySet());
    if (readyRegions.isEmpty() || readyRegions.size() == regions.size()) {
      Comparator<ActorRef> preferred =
          Comparator.<ActorRef, Boolean>comparing(
                  region -> state.apply(region) == NodeState.DRAINING)
              .thenComparing(byCount(regions));
      return Future.successful(Collections.min(regions.keySet(), preferred));
    }
    // Use round-robin instead of picking the node with the fewest partitions. Otherwise, all
    // partitions would move to a newly started node, which is slow until it has warmed up.
    lastAssignment.keySet().retainAll(readyRegions);
    ActorRef next =
        Collections.min(
            readyRegions, Comparator.comparing(region -> lastAssignment.getOrDefault(region, 0L)));
    lastAssignment.put(next, ++assignmentCount);
    return Future.successful(next);
  }

  private List<ActorRef> inState(NodeState expected, Set<ActorRef> regions) {
    return regions.stream().filter(region -> state.apply(region) == expected).toList();
  }

  /** Selects the partitions to move next, either to balance the nodes or to drain a node. */
  @Override
  public Future<scala.collection.immutable.Set<String>> rebalance(
      scala.collection.immutable.Map<ActorRef, IndexedSeq<String>> currentAllocations,
      scala.collection.immutable.Set<String> moving) {
    Map<ActorRef, IndexedSeq<String>> regions = CollectionConverters.asJava(currentAllocations);
    List<ActorRef> drainingRegions = inState(NodeState.DRAINING, regions.keySet());
    int readyCount = inState(NodeState.READY, regions.keySet()).size();
    int unallocated =
        limit.partitions() - regions.values().stream().mapToInt(IndexedSeq::size).sum();
    int movesInFlight = Math.max(moving.size() + unallocated, unsettled.getAsInt());
    long now = ticker.nowNanos();
    pacer.update(now, movesInFlight > 0);
    // Rebalance only when all nodes are ready. Calls to a partition on a starting node would have
    // to wait. A draining node may be running the coordinator, in which case a move would stall
    // until the next coordinator starts.
    boolean stable = readyCount == regions.size() && readyCount == previousReadyCount;
    previousReadyCount = readyCount;
    if (!stable) {
      pacer.onMembershipChange(now);
    }
    // Track when the drain started. The limit on concurrent moves grows with the elapsed time.
    if (drainingRegions.isEmpty()) {
      drainStartNanos = now;
    }
    if (stable && movesInFlight == 0 && pacer.tryRebalance(now)) {
      return asScalaSet(selectForRebalance(regions));
    }
    List<String> waiting =
        drainingRegions.stream()
            .flatMap(region -> CollectionConverters.asJava(regions.get(region)).stream())
            .filter(shard -> !moving.contains(shard))
            .toList();
    List<String> next = readyCount == 0 ? List.of() : selectForHandOff(waiting, movesInFlight, now);
    return asScalaSet(next);
  }

  /**
   * Selects partitions to move away from the node that has the most partitions. The result is empty
   * if the partition counts of all nodes differ by at most one.
   */
  private List<String> selectForRebalance(Map<ActorRef, IndexedSeq<String>> regions) {
    if (regions.isEmpty()) {
      return List.of();
    }
    IntSummaryStatistics counts =
        regions.values().stream().mapToInt(IndexedSeq::size).summaryStatistics();
    IndexedSeq<String> fullest =
        Collections.max(regions.values(), Comparator.comparingInt(IndexedSeq::size));
    int moves = Math.min(limit.normalLimit(), (counts.getMax() - counts.getMin()) / 2);
    return CollectionConverters.asJava(fullest).subList(0, moves);
  }

  private static Comparator<ActorRef> byCount(Map<ActorRef, IndexedSeq<String>> regions) {
    return Comparator.comparingInt(region -> requireNonNull(regions.get(region)).size());
  }

  private static Future<scala.collection.immutable.Set<String>> asScalaSet(
      List<String> partitions) {
    return Future.successful(CollectionConverters.asScala(partitions).toSet());
  }

  /**
   * Selects the next partitions to move away from draining nodes, without exceeding the limit on
   * concurrent moves.
   */
  private List<String> selectForHandOff(List<String> waiting, int movesInFlight, long now) {
    Duration elapsed = Duration.ofNanos(now - drainStartNanos);
    if (movesInFlight == 0 && !pacer.mayHandOff(now, limit.timePerStep(elapsed, waiting.size()))) {
      return List.of();
    }
    return waiting.stream().limit(Math.max(0, limit.limitAfter(elapsed) - movesInFlight)).toList();
  }
}
