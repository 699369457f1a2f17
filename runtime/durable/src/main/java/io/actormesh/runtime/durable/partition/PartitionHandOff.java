package io.actormesh.runtime.durable.partition;

import static java.util.stream.Collectors.toMap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.router.keyed.MovingPartitions;
import io.actormesh.router.keyed.RetainedKeys;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;

/**
 * The handoff protocol, which keeps a partition available while Cluster Sharding reallocates it.
 * The old owner publishes an <em>offer</em>, which marks the partition as outgoing, and keeps
 * serving the partition. The new owner claims the partition by publishing it as incoming. The old
 * owner then stops its entities and withdraws the offer, and the new owner starts serving. This
 * class is thread-safe.
 *
 * <p>Three rules guarantee that a key never has two entities. First, a node starts serving a
 * partition only if the partition is allocated to that node and no other node holds or offers it.
 * Second, a partition can be reallocated only after its entities have stopped, all nodes have
 * confirmed the offer, or its owner has been removed. Third, once the first rule is met, the node
 * waits until the members that have been downed or removed have stopped their entities.
 *
 * <p>If some entities are slow to stop, the old owner <em>retains</em> their keys. The partition
 * stays outgoing, but {@link RetainedKeys} narrows the offer to those keys, so the new owner serves
 * all others.
 */
final class PartitionHandOff {

  /** The component that serves partitions on this node. Its methods must not block. */
  interface Holder {

    /** Returns a stage that completes when downed and removed members have stopped their work. */
    CompletionStage<Void> whenFormerMembersStopped();

    void hold(int partition);

    /**
     * Starts buffering calls for a partition that this node will serve as soon as the previous
     * owner has released it.
     */
    void expect(int partition);

    /**
     * Releases a partition and returns a stage that completes when its entities have stopped.
     *
     * @param onRetained receives the keys of the entities that are slow to stop, after each change
     */
    CompletionStage<Done> release(int partition, Consumer<Set<String>> onRetained);

    /** Publishes a partition's retained keys, and returns whether all nodes have confirmed them. */
    CompletionStage<Boolean> publishRetained(int partition);

    /** Receives the keys that this node retains, by partition, after each change. */
    void onRetained(Map<Integer, Set<String>> keys);

    /** Publishes the current partition state to the other nodes. */
    void onChanged();
  }

  /**
   * The time after which a handoff offer expires if no new owner has claimed the partition. The
   * registry then shows the partition as unallocated, which causes all nodes to request its
   * allocation.
   */
  private static final Duration OFFER_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The delay before this node announces that it is releasing a partition. If the entities stop
   * within this time, only the completed release is announced, which saves a registry update. Calls
   * to the partition are rejected in the meantime.
   */
  private static final Duration RELEASE_ANNOUNCEMENT_DELAY = Duration.ofMillis(50);

  /** The delay before retained keys are published again if a node has not confirmed them. */
  private static final Duration CONFIRMATION_RETRY_DELAY = Duration.ofMillis(250);

  private static final class Offer {

    /** Completed when the entities have stopped, or when all nodes know the remaining ones. */
    final CompletableFuture<Done> released = new CompletableFuture<>();

    /** Whether the partition is outgoing. A release without an offer is silent at first. */
    boolean published;

    /** The keys of the entities that are slow to stop. */
    Set<String> retained = Set.of();

    /** Whether Cluster Sharding may reallocate the partition, so that a new owner can claim it. */
    boolean open;

    boolean releasing;
  }

  private final Holder holder;
  private final Timers timers;

  @GuardedBy("this") private final PeerMoves peers;

  @GuardedBy("this") private final Map<Integer, Offer> offers = new HashMap<>();

  @GuardedBy("this") private final BitSet incoming = new BitSet();

  /**
   * The available partitions that wait for former members to stop. The value identifies the wait,
   * because an abandoned one does not cover the members that were removed after it began.
   */
  @GuardedBy("this") private final Map<Integer, Object> waits = new HashMap<>();

  PartitionHandOff(String service, Holder holder, Timers timers) {
    this.holder = holder;
    this.timers = timers;
    this.peers = new PeerMoves(service);
  }

  /**
   * Returns the partitions that are moving to or from this node, for publication in the registry.
   */
  synchronized MovingPartitions moving() {
    BitSet offered = new BitSet();
    offers.forEach((partition, offer) -> offered.set(partition, offer.published));
    return new MovingPartitions(offered, (BitSet) incoming.clone());
  }

  /** Returns the labels for the moving partitions and the retained keys, from a single state. */
  synchronized Map<String, String> labels() {
    Map<String, String> labels = new HashMap<>();
    MovingPartitions moving = moving();
    if (!moving.isEmpty()) {
      labels.put(MovingPartitions.LABEL, moving.toLabelValue());
    }
    Map<Integer, Set<String>> retained = retained();
    if (!retained.isEmpty()) {
      labels.put(RetainedKeys.LABEL, RetainedKeys.from(retained).toLabelValue());
    }
    return labels;
  }

  @GuardedBy("this") private Map<Integer, Set<String>> retained() {
    return offers.entrySet().stream()
        .filter(entry -> !entry.getValue().retained.isEmpty())
        .collect(toMap(Map.Entry::getKey, entry -> entry.getValue().retained));
  }

  /**
   * Applies a registry snapshot. Must be called before this node confirms the snapshot's changes to
   * other nodes, because they rely on the confirmation to hand off partitions safely.
   */
  synchronized void update(RegistrySnapshot snapshot) {
    peers.update(snapshot);
    Map.copyOf(offers)
        .forEach(
            (partition, offer) -> {
              if (offer.open && peers.isIncoming(partition)) {
                release(partition, offer);
              }
            });
    acquireAvailable();
  }

  /** Handles the allocation of a partition to this node. */
  synchronized void onAllocated(int partition) {
    Offer localOffer = offers.get(partition);
    if (localOffer != null && !localOffer.releasing) {
      // The partition was allocated back to this node, so the offer is canceled and the entities
      // keep running.
      offers.remove(partition);
    }
    incoming.set(partition);
    holder.expect(partition);
    acquireAvailable();
    holder.onChanged();
  }

  @GuardedBy("this") private void acquireAvailable() {
    waits.keySet().removeIf(partition -> !isAvailable(partition));
    for (int partition : incoming.stream().filter(this::isAvailable).toArray()) {
      Object wait = new Object();
      if (waits.putIfAbsent(partition, wait) == null) {
        var unused = holder.whenFormerMembersStopped().thenRun(() -> acquire(partition, wait));
      }
    }
  }

  private synchronized boolean isAvailable(int partition) {
    Offer offer = offers.get(partition);
    return incoming.get(partition)
        && (offer == null || !offer.retained.isEmpty())
        && !peers.isOutgoing(partition)
        && !peers.isHeld(partition);
  }

  private synchronized void acquire(int partition, Object wait) {
    if (waits.remove(partition, wait) && isAvailable(partition)) {
      incoming.clear(partition);
      // If the partition has returned, its retained entities are ordinary entities again.
      if (offers.remove(partition) != null) {
        holder.onRetained(retained());
      }
      holder.hold(partition);
      holder.onChanged();
    }
  }

  /**
   * Returns whether this node has started serving a partition that was allocated to it, as opposed
   * to waiting for the previous owner to release the partition.
   */
  synchronized boolean isServing(int partition) {
    return !incoming.get(partition);
  }

  /**
   * Records a handoff offer for a partition that is about to move away from this node. The caller
   * must publish the offer in the registry.
   */
  synchronized void offer(int partition) {
    offers.computeIfAbsent(partition, key -> new Offer()).published = true;
  }

  /**
   * Allows the new owner to claim an offered partition. Called after all nodes have confirmed the
   * offer, just before Cluster Sharding reallocates the partition.
   */
  synchronized void open(int partition) {
    Offer offer = offers.get(partition);
    if (offer != null) {
      offer.open = true;
      timers.schedule(OFFER_TIMEOUT, () -> expire(partition, offer));
    }
  }

  private synchronized void expire(int partition, Offer offer) {
    if (offer.equals(offers.get(partition))) {
      release(partition, offer);
    }
  }

  /**
   * Releases a partition without waiting for a new owner to claim it. The stage completes when the
   * partition's entities have stopped, or when all nodes know which of them this node retains.
   */
  synchronized CompletionStage<Done> release(int partition) {
    incoming.clear(partition);
    waits.remove(partition);
    Offer offer = offers.computeIfAbsent(partition, key -> new Offer());
    release(partition, offer);
    holder.onChanged();
    return offer.released;
  }

  @GuardedBy("this") private void release(int partition, Offer offer) {
    if (!offer.releasing) {
      offer.releasing = true;
      var unused =
          holder
              .release(partition, keys -> retain(partition, offer, keys))
              .thenRun(() -> onReleased(partition, offer));
      timers.schedule(RELEASE_ANNOUNCEMENT_DELAY, () -> announceIfPending(offer.released));
    }
  }

  private void announceIfPending(CompletableFuture<Done> released) {
    if (!released.isDone()) {
      holder.onChanged();
    }
  }

  private synchronized void retain(int partition, Offer offer, Set<String> keys) {
    if (!offer.equals(offers.get(partition))) {
      return;
    }
    boolean first = offer.retained.isEmpty();
    offer.retained = keys;
    offer.published = true;
    holder.onRetained(retained());
    acquireAvailable();
    holder.onChanged();
    if (first) {
      // All nodes have confirmed an open offer, so each of them sees the offer or the keys.
      releaseIfConfirmed(partition, offer, offer.open);
    }
  }

  private synchronized void releaseIfConfirmed(int partition, Offer offer, boolean confirmed) {
    if (confirmed) {
      offer.released.complete(Done.getInstance());
    } else if (offer.equals(offers.get(partition))) {
      var unused =
          holder
              .publishRetained(partition)
              .thenAccept(
                  result ->
                      timers.schedule(
                          result ? Duration.ZERO : CONFIRMATION_RETRY_DELAY,
                          () -> releaseIfConfirmed(partition, offer, result)));
    }
  }

  private synchronized void onReleased(int partition, Offer offer) {
    if (offers.remove(partition, offer) && !offer.retained.isEmpty()) {
      holder.onRetained(retained());
    }
    acquireAvailable();
    holder.onChanged();
    offer.released.complete(Done.getInstance());
  }
}
