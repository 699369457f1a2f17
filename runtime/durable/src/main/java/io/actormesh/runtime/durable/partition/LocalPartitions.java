package io.actormesh.runtime.durable.partition;

import io.actormesh.membership.EntryConfirmation;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.router.keyed.MovingPartitions;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * The partitions of a keyed service on this node. This class forwards allocation changes from the
 * {@link PartitionPlace} actors to the host, which runs the entities, and publishes those changes
 * in the registry. This class is thread-safe.
 */
final class LocalPartitions {

  /**
   * The maximum time to wait for all nodes to confirm a handoff offer, so that an unresponsive node
   * cannot block partition moves. After a timeout, this node falls back to stopping the partition's
   * entities before the move.
   */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(1);

  /**
   * The maximum time that this node buffers calls for a partition that is moving to it. After this
   * time, calls wait on the calling node instead.
   */
  private static final Duration INCOMING_BUFFER_TIMEOUT = Duration.ofMillis(500);

  /**
   * The dependencies of {@link LocalPartitions}.
   *
   * @param publish publishes the {@link #labels} to the other nodes
   * @param releaseTimeout the time that entities have to finish their work when their partition
   *     moves
   * @param formerMembersStopped returns a stage that completes when the members that have been
   *     downed or removed so far have stopped their entities
   * @param offersEnabled whether this node may keep serving a partition while it is being
   *     reallocated (see {@link PartitionHandOff}). This is safe only if the majority lease bounds
   *     how long a removed node's entities run, because the removal ends the offer.
   */
  record Node(
      Supplier<RegistrySnapshot> snapshot,
      Supplier<CompletionStage<EntryConfirmation>> publish,
      Supplier<Duration> releaseTimeout,
      Supplier<CompletionStage<Void>> formerMembersStopped,
      Timers timers,
      boolean offersEnabled) {}

  private final String service;
  private final PartitionOwnership ownership;
  private final Node node;
  private final Announcer announcer;
  private final PartitionHandOff handOff;
  private final Set<Integer> allocated = ConcurrentHashMap.newKeySet();

  LocalPartitions(String service, PartitionOwnership ownership, Node node) {
    this.service = service;
    this.ownership = ownership;
    this.node = node;
    this.announcer = new Announcer(node.publish(), node.timers());
    this.handOff = new PartitionHandOff(service, new Holder(), node.timers());
  }

  private final class Holder implements PartitionHandOff.Holder {
    @Override
    public CompletionStage<Void> whenFormerMembersStopped() {
      return node.formerMembersStopped().get();
    }

    @Override
    public void hold(int partition) {
      ownership.hold(partition);
    }

    @Override
    public void expect(int partition) {
      ownership.expect(partition, INCOMING_BUFFER_TIMEOUT);
    }

    @Override
    public CompletionStage<Done> release(int partition) {
      return ownership.release(partition, node.releaseTimeout().get());
    }

    @Override
    public void onChanged() {
      announcer.onChanged();
    }
  }

  PartitionOwnership ownership() {
    return ownership;
  }

  /**
   * Returns the registry labels that list the partitions owned by this node and the partitions
   * moving to or from it.
   */
  Map<String, String> labels() {
    String held = ownership.partitions().toLabelValue();
    MovingPartitions moving = handOff.moving();
    return moving.isEmpty()
        ? Map.of(HeldPartitions.LABEL, held)
        : Map.of(HeldPartitions.LABEL, held, MovingPartitions.LABEL, moving.toLabelValue());
  }

  /** Applies a new registry snapshot. */
  void update(RegistrySnapshot snapshot) {
    handOff.update(snapshot);
  }

  /** Returns whether Cluster Sharding has allocated any partition to this node. */
  boolean anyAllocated() {
    return !allocated.isEmpty();
  }

  /**
   * Returns whether this node serves any partition, including partitions that it is handing off.
   */
  boolean anyServed() {
    return anyAllocated() || !handOff.moving().outgoing().isEmpty();
  }

  void onAllocated(int partition) {
    allocated.add(partition);
    handOff.onAllocated(partition);
  }

  /**
   * Announces to the other nodes that this node is about to hand off a partition. The returned
   * stage completes with true if all nodes have confirmed this offer, or with false if the offer
   * could not be made or was not confirmed in time.
   */
  CompletionStage<Boolean> offer(int partition) {
    if (!node.offersEnabled() || !handOff.isServing(partition)) {
      return CompletableFuture.completedFuture(false);
    }
    handOff.offer(partition);
    CompletableFuture<Boolean> confirmed =
        node.publish()
            .get()
            .handle(
                (confirmation, failure) ->
                    failure == null
                        && PeerMoves.confirmedByAll(service, confirmation, node.snapshot().get()))
            .toCompletableFuture();
    return node.timers().completeOnTimeout(confirmed, false, CONFIRMATION_TIMEOUT);
  }

  /**
   * Allows Cluster Sharding to reallocate a partition that was offered for handoff. This node keeps
   * serving the partition until the new owner claims it.
   */
  void handOff(int partition) {
    handOff.open(partition);
    allocated.remove(partition);
  }

  /** Releases a partition and returns a stage that completes when its entities have stopped. */
  CompletionStage<Done> release(int partition) {
    return handOff.release(partition);
  }

  /**
   * Stops the entities of a partition immediately. Called when the partition actor terminates
   * without a handoff, either because the partition was already released or because Cluster
   * Sharding is shutting down.
   */
  void onTerminated(int partition) {
    var unusedStop = ownership.release(partition, Duration.ZERO);
    var unusedRelease = handOff.release(partition);
    allocated.remove(partition);
  }
}
