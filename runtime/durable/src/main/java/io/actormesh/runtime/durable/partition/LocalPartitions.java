package io.actormesh.runtime.durable.partition;

import io.actormesh.membership.EntryConfirmation;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.router.keyed.RetainedKeys;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.keyed.Retainer;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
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
   * The instance label with the number of keys that this node rejects because other nodes retain
   * them. Nothing reads the value. Its change makes callers resend their waiting calls as soon as
   * this node accepts them.
   */
  private static final String AWAITED_LABEL = "actormesh.keys-awaited";

  /**
   * The dependencies of {@link LocalPartitions}.
   *
   * @param publish publishes the {@link #labels} to the other nodes
   * @param releaseTimeout the time that entities have to finish their work when their partition
   *     moves
   * @param formerMembersStopped returns a stage that completes when the members that have been
   *     downed or removed so far have stopped their entities
   * @param retainersStopped is like {@code formerMembersStopped}, but also includes the removal
   *     margin that Cluster Sharding applies to a removed member's partitions
   * @param offersEnabled whether this node may keep serving a partition while it is being
   *     reallocated (see {@link PartitionHandOff}). This is safe only if the majority lease bounds
   *     how long a removed node's entities run, because the removal ends the offer.
   */
  record Node(
      Supplier<RegistrySnapshot> snapshot,
      Supplier<CompletionStage<EntryConfirmation>> publish,
      Supplier<Duration> releaseTimeout,
      Supplier<CompletionStage<Void>> formerMembersStopped,
      Supplier<CompletionStage<Void>> retainersStopped,
      Timers timers,
      boolean offersEnabled) {}

  private final String service;
  private final PartitionOwnership ownership;
  private final Node node;
  private final Announcer announcer;
  private final PartitionHandOff handOff;
  private final PeerRetentions retentions;
  private final OverdueHandOffs overdue;
  private final Set<Integer> allocated = ConcurrentHashMap.newKeySet();

  LocalPartitions(String service, PartitionOwnership ownership, Node node) {
    this.service = service;
    this.ownership = ownership;
    this.node = node;
    this.announcer = new Announcer(node.publish(), node.timers());
    this.handOff = new PartitionHandOff(service, new Holder(), node.timers());
    this.retentions = new PeerRetentions(service, node.retainersStopped(), this::onRetainers);
    this.overdue =
        new OverdueHandOffs(service, () -> nodeName(node.snapshot().get()), node.timers());
  }

  static String nodeName(RegistrySnapshot snapshot) {
    return snapshot.entry(snapshot.self()).orElseThrow().node().name();
  }

  private void onRetainers(List<Retainer> retainers) {
    long awaited = ownership.countRetained();
    ownership.setRetainers(retainers);
    if (ownership.countRetained() != awaited) {
      announcer.onChanged();
    }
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
    public CompletionStage<Done> release(int partition, Consumer<Set<String>> onRetained) {
      return ownership.release(partition, node.releaseTimeout().get(), onRetained);
    }

    @Override
    public CompletionStage<Boolean> publishRetained(int partition) {
      // The update contains no labels if the service's instance has left the registry.
      return publishToAll()
          .thenApply(
              confirmed -> confirmed && publishedRetention(node.snapshot().get()).get(partition));
    }

    @Override
    public void onRetained(Map<Integer, Set<String>> keys) {
      overdue.update(keys);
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
   * Returns the registry labels that list the partitions owned by this node, the partitions moving
   * to or from it, and the keys that it retains.
   */
  Map<String, String> labels() {
    String held = ownership.partitions().toLabelValue();
    Map<String, String> labels = new HashMap<>(handOff.labels());
    labels.put(HeldPartitions.LABEL, held);
    long awaited = ownership.countRetained();
    if (awaited > 0) {
      labels.put(AWAITED_LABEL, Long.toString(awaited));
    }
    return labels;
  }

  /** Returns the partitions for which this node's registry entry lists retained keys. */
  private BitSet publishedRetention(RegistrySnapshot snapshot) {
    return snapshot.instances(service).stream()
        .filter(instance -> instance.nodeId().equals(snapshot.self()))
        .findAny()
        .map(instance -> RetainedKeys.of(instance.instance().labels()).partitions())
        .orElseGet(BitSet::new);
  }

  /**
   * Returns whether this node's label lists retained keys that are not overdue. A drain waits for
   * them, because the last label of a draining node stays in force until the node is removed.
   */
  boolean awaitsEntities(RegistrySnapshot snapshot) {
    return !publishedRetention(snapshot).isEmpty() && !overdue.areAllOverdue();
  }

  /** Returns the warnings about overdue handoffs. */
  List<NodeWarning> warnings() {
    return overdue.warnings();
  }

  /** Applies a new registry snapshot. */
  void update(RegistrySnapshot snapshot) {
    // The retained keys must be known before the snapshot makes their partition available.
    retentions.update(snapshot);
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
    return publishToAll();
  }

  private CompletionStage<Boolean> publishToAll() {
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

  /** Releases a partition and returns a stage that completes when it may be reallocated. */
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
