package io.actormesh.runtime.durable.partition;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.router.keyed.MovingPartitions;
import io.actormesh.router.keyed.RetainedKeys;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.jspecify.annotations.Nullable;

/**
 * The node-local state of a keyed service. Ensures that Pekko Cluster Sharding allocates every
 * partition to a node, and that this node's partitions are handed off when it drains. This class is
 * thread-safe.
 */
final class KeyedService {

  /** The label of an instance whose link port the other nodes cannot reach. */
  static final String LINK_CLOSED_LABEL = "actormesh.link-closed";

  final UnownedPartitions unowned;

  private final String name;
  private final LocalPartitions local;
  private final Timers timers;
  private final int partitionCount;
  private final CompletableFuture<Done> handedOff = new CompletableFuture<>();
  private final CompletableFuture<Done> allAllocated = new CompletableFuture<>();
  private volatile BitSet missing = new BitSet();
  private volatile @Nullable ActorRef region;
  private volatile boolean registered;
  private volatile boolean leaving;

  KeyedService(String name, LocalPartitions local, Timers timers) {
    this.name = name;
    this.unowned = new UnownedPartitions(name);
    this.local = local;
    this.timers = timers;
    this.partitionCount = local.ownership().partitions().partitions();
  }

  LocalPartitions local() {
    return local;
  }

  void onRegionStarted(ActorRef shardRegion) {
    region = shardRegion;
  }

  /**
   * Records that the shard region has registered with its coordinator. Until then, {@link
   * #startMissing} requests no partitions.
   */
  void onRegionRegistered() {
    registered = true;
  }

  /**
   * Returns whether this node may request that its released partitions be reallocated. Returns
   * false once this node's handoff has finished, because such a request would keep the terminating
   * shard region waiting for a new owner.
   */
  boolean canReallocate() {
    return !handedOff.isDone();
  }

  /**
   * Requests that Cluster Sharding restart a partition on another node as soon as this node has
   * released it. Without this request, the move would be delayed until other nodes see in the
   * registry that the partition is unallocated.
   */
  void reallocate(int partition) {
    ActorRef shardRegion = region;
    if (shardRegion != null && canReallocate()) {
      shardRegion.tell(new PartitionPlace.Start(partition), ActorRef.noSender());
    }
  }

  /**
   * Requests that Cluster Sharding allocate all partitions that currently have no owner.
   *
   * @param onlyNew whether to request only the partitions that have become unallocated since the
   *     previous call
   */
  void startMissing(RegistrySnapshot snapshot, boolean onlyNew) {
    BitSet unallocated = findMissing(snapshot, leaving);
    if (leaving
        && ((unallocated.isEmpty() && !local.awaitsEntities(snapshot))
            || !hasSuccessor(snapshot))) {
      handedOff.complete(Done.getInstance());
    }
    ActorRef shardRegion = region;
    if (shardRegion == null || leaving) {
      return;
    }
    BitSet toStart = (BitSet) unallocated.clone();
    if (onlyNew) {
      toStart.andNot(missing);
    }
    missing = unallocated;
    if (unallocated.isEmpty()) {
      allAllocated.complete(Done.getInstance());
    }
    if (!registered) {
      return;
    }
    toStart.stream()
        .forEach(
            partition ->
                shardRegion.tell(new PartitionPlace.Start(partition), ActorRef.noSender()));
  }

  /**
   * Returns the number of partitions that are unallocated or are being handed off. Partitions with
   * retained keys do not count, because they may never settle and must not delay other moves.
   */
  int countUnsettled(RegistrySnapshot snapshot) {
    BitSet unsettled = findMissing(snapshot, false);
    for (ServiceInstance instance : snapshot.instances(name)) {
      unsettled.or(MovingPartitions.of(instance.instance().labels()).outgoing());
    }
    for (ServiceInstance instance : snapshot.instances(name)) {
      unsettled.andNot(RetainedKeys.of(instance.instance().labels()).partitions());
    }
    return unsettled.cardinality();
  }

  /**
   * Returns the partitions that this node has requested, and that no node owns, takes or releases.
   */
  BitSet findUnowned(RegistrySnapshot snapshot) {
    BitSet result = registered && !leaving ? findMissing(snapshot, false) : new BitSet();
    if (!result.isEmpty()) {
      for (ServiceInstance instance : snapshot.instances(name)) {
        MovingPartitions moving = MovingPartitions.of(instance.instance().labels());
        result.andNot(moving.incoming());
        result.andNot(moving.outgoing());
      }
    }
    return result;
  }

  /** Returns whether the other nodes can reach the link port of an instance. */
  static boolean hasOpenLink(ServiceInstance instance) {
    return !instance.instance().labels().containsKey(LINK_CLOSED_LABEL);
  }

  /**
   * Returns the partitions that have no owner. If {@code excludeSelf} is true, the result also
   * includes the partitions that only this node owns.
   */
  private BitSet findMissing(RegistrySnapshot snapshot, boolean excludeSelf) {
    BitSet unallocated = new BitSet();
    unallocated.set(0, partitionCount);
    for (ServiceInstance instance : snapshot.instances(name)) {
      if (!excludeSelf || !instance.nodeId().equals(snapshot.self())) {
        String label = instance.instance().labels().getOrDefault(HeldPartitions.LABEL, "");
        HeldPartitions.parse(label).ifPresent(held -> unallocated.andNot(held.held()));
      }
    }
    return unallocated;
  }

  /** Returns a stage that completes when every partition has been allocated to a node. */
  CompletionStage<Done> whenAllocated() {
    return allAllocated;
  }

  /** Returns whether another node hosts the service and is available to take over partitions. */
  private boolean hasSuccessor(RegistrySnapshot snapshot) {
    return snapshot.instances(name).stream()
        .filter(KeyedService::hasOpenLink)
        .anyMatch(instance -> instance.selectable() && !instance.nodeId().equals(snapshot.self()));
  }

  /**
   * Waits for {@link PartitionAllocation} to move this draining node's partitions to other nodes.
   * The node must not leave the cluster before the moves have finished, because it may be running
   * the shard coordinator.
   *
   * @return a stage that completes when other nodes own all partitions and the retained entities
   *     have stopped or are overdue, when no node is available to take them over, or when the
   *     timeout expires
   */
  CompletionStage<Done> handOff(RegistrySnapshot snapshot, Duration timeout) {
    leaving = true;
    ActorRef shardRegion = region;
    if (shardRegion == null || !local.anyServed() || !hasSuccessor(snapshot)) {
      handedOff.complete(Done.getInstance());
    }
    return timers
        .completeOnTimeout(handedOff, Done.getInstance(), timeout)
        .thenApply(
            done -> {
              // Deregister the shard region. Otherwise, all partition moves would be blocked until
              // the coordinator detects that the region has terminated.
              if (shardRegion != null && !local.anyAllocated()) {
                shardRegion.tell(ShardRegion.gracefulShutdownInstance(), ActorRef.noSender());
              }
              return done;
            });
  }

  /**
   * Stops the shard region immediately, unless it still has partitions that another node can take
   * over. Pekko's graceful shutdown is not used, because it waits until all partitions that the
   * region has requested are allocated. That never happens if all other nodes are also draining.
   */
  void onDrained(RegistrySnapshot snapshot) {
    ActorRef shardRegion = region;
    if (shardRegion != null && (!local.anyAllocated() || !hasSuccessor(snapshot))) {
      shardRegion.tell(PoisonPill.getInstance(), ActorRef.noSender());
    }
  }
}
