package io.actormesh.runtime.node;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.host.KeyedPlace;
import java.time.Duration;
import java.util.BitSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.jspecify.annotations.Nullable;

/**
 * A keyed service on this node: passes on between Pekko's sharding, which decides which partitions
 * are here, and the host, which serves them. Thread-safe.
 */
final class KeyedService {

  private final String name;
  private final KeyedPlace place;
  private final Supplier<Duration> patience;
  private final Runnable changed;
  private final Set<Integer> places = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Done> moved = new CompletableFuture<>();
  private final CompletableFuture<Done> complete = new CompletableFuture<>();
  private volatile BitSet missing = new BitSet();
  private volatile @Nullable ActorRef region;
  private volatile boolean leaving;

  /**
   * A service without partitions.
   *
   * @param patience how long actors may take to finish when their partition moves
   * @param changed told when other partitions are here than before
   */
  KeyedService(String name, KeyedPlace place, Supplier<Duration> patience, Runnable changed) {
    this.name = name;
    this.place = place;
    this.patience = patience;
    this.changed = changed;
  }

  KeyedPlace place() {
    return place;
  }

  boolean holdsAny() {
    return !places.isEmpty();
  }

  void begun(ActorRef shards) {
    region = shards;
  }

  // --- for the partitions' places
  // ------------------------------------------------------------------

  void hold(int partition) {
    places.add(partition);
    place.hold(partition);
    changed.run();
  }

  CompletionStage<Done> release(int partition) {
    CompletionStage<Done> released = place.release(partition, patience.get());
    ActorRef shards = region;
    // Not when the region ends: with no node to take the partition, it would wait for one.
    if (shards != null && !moved.isDone()) {
      // Sharding keeps it until the partition is free, and begins it elsewhere at once; other nodes
      // would ask for that only when they have heard that it is nowhere.
      shards.tell(new PartitionPlace.Start(partition), ActorRef.noSender());
    }
    changed.run();
    return released;
  }

  void ended(int partition) {
    // Without a word before if sharding itself has ended.
    var unused = place.release(partition, Duration.ZERO);
    places.remove(partition);
    changed.run();
  }

  // --- for the node
  // --------------------------------------------------------------------------------

  /**
   * Sees to it that every partition is on some node.
   *
   * @param news whether only those are of interest that have become missing since the last look
   */
  void startMissing(RegistrySnapshot snapshot, boolean news) {
    BitSet now = missing(snapshot, leaving);
    if (leaving && (now.isEmpty() || !takenElsewhere(snapshot))) {
      moved.complete(Done.getInstance());
    }
    ActorRef shards = region;
    if (shards == null || leaving) {
      return;
    }
    BitSet asked = (BitSet) now.clone();
    if (news) {
      asked.andNot(missing);
    }
    missing = now;
    if (now.isEmpty()) {
      complete.complete(Done.getInstance());
    }
    asked.stream()
        .forEach(
            partition -> shards.tell(new PartitionPlace.Start(partition), ActorRef.noSender()));
  }

  /** How many partitions no node has. */
  int unserved(RegistrySnapshot snapshot) {
    return missing(snapshot, false).cardinality();
  }

  /** The partitions that no node has, or no other one. */
  private BitSet missing(RegistrySnapshot snapshot, boolean elsewhere) {
    BitSet now = new BitSet();
    now.set(0, place.partitions().partitions());
    for (ServiceInstance instance : snapshot.instances(name)) {
      if (!elsewhere || !instance.nodeId().equals(snapshot.self())) {
        String label = instance.instance().labels().getOrDefault(HeldPartitions.LABEL, "");
        HeldPartitions.parse(label).ifPresent(held -> now.andNot(held.held()));
      }
    }
    return now;
  }

  /** Completes when every partition is on some node. */
  CompletionStage<Done> whenComplete() {
    return complete;
  }

  /** Whether another node may have keys of the service and is not on its way out itself. */
  private boolean takenElsewhere(RegistrySnapshot snapshot) {
    return snapshot.instances(name).stream()
        .anyMatch(one -> one.selectable() && !one.nodeId().equals(snapshot.self()));
  }

  /**
   * Completes when other nodes have all partitions, which {@link PartitionAllocation} moves while
   * this one drains, or when none is left to take them. This node may be the one that decides who
   * gets them, so it must not leave before.
   */
  CompletionStage<Done> handOver(RegistrySnapshot snapshot, Duration within) {
    leaving = true;
    ActorRef shards = region;
    if (shards == null || places.isEmpty() || !takenElsewhere(snapshot)) {
      moved.complete(Done.getInstance());
    }
    return moved
        .completeOnTimeout(Done.getInstance(), within.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(
            done -> {
              // A region that ends without a word holds up all moves until it is known to be gone.
              if (shards != null && places.isEmpty()) {
                shards.tell(ShardRegion.gracefulShutdownInstance(), ActorRef.noSender());
              }
              return done;
            });
  }

  /**
   * Ends the shard region, unless it has partitions to give to another node. By itself it would
   * wait until every partition that it has asked for is somewhere, which none will be if the other
   * nodes have begun to drain meanwhile.
   */
  void drained(RegistrySnapshot snapshot) {
    ActorRef shards = region;
    if (shards != null && (places.isEmpty() || !takenElsewhere(snapshot))) {
      shards.tell(PoisonPill.getInstance(), ActorRef.noSender());
    }
  }
}
