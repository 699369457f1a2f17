package io.actormesh.runtime.keyed;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.config.KeyedSettings;
import io.actormesh.runtime.host.instance.KeyedMessage;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a keyed service that this node holds. The partition assignment logic updates
 * them, and {@link KeyedActors} reads them. This class is thread-safe.
 */
public final class PartitionOwnership {

  private final String field;
  private final KeyedSettings settings;
  private final BooleanSupplier leaseCheck;
  private final boolean localStateOnly;
  private final Timers timers;
  private final Map<Integer, CompletableFuture<Done>> held = new ConcurrentHashMap<>();
  private final Map<Integer, CompletableFuture<Done>> expected = new ConcurrentHashMap<>();

  /** The latest release of each partition that this node has not held since. */
  private final Map<Integer, CompletableFuture<Done>> releases = new ConcurrentHashMap<>();

  private final AtomicLongArray epochs;

  private volatile List<Retainer> retainers = List.of();
  private volatile @Nullable ActorRef<KeyedMessage> parent;
  private volatile boolean entitiesStopped;

  /** The number of entities that have not terminated. */
  private final AtomicInteger entities = new AtomicInteger();

  /**
   * Creates an instance that holds no partitions.
   *
   * @param field the name of the record component that contains the key in each message
   * @param leaseCheck returns whether this node currently holds the lease to run entities; must be
   *     fast
   * @param localStateOnly whether the entities' stored state is inaccessible to other nodes
   */
  public PartitionOwnership(
      String field,
      KeyedSettings settings,
      BooleanSupplier leaseCheck,
      boolean localStateOnly,
      Timers timers) {
    this.localStateOnly = localStateOnly;
    this.field = field;
    this.settings = settings;
    this.leaseCheck = leaseCheck;
    this.timers = timers;
    this.epochs = new AtomicLongArray(settings.partitions());
  }

  public String field() {
    return field;
  }

  KeyedSettings settings() {
    return settings;
  }

  public boolean holdsLease() {
    return !entitiesStopped && leaseCheck.getAsBoolean();
  }

  boolean holds(int partition) {
    return held.containsKey(partition);
  }

  /**
   * Returns whether this node holds the lease and partition 0. At most one node in the cluster
   * holds that partition.
   */
  public boolean holdsFirstPartition() {
    return holds(0) && holdsLease();
  }

  /**
   * Returns a number that grows when this node gains or releases a partition, or is fenced. While
   * it stays the same, no other node has begun to serve the partition.
   */
  public long epoch(int partition) {
    return epochs.get(partition);
  }

  /** Returns a snapshot of the held partitions, for publication to other nodes. */
  public HeldPartitions partitions() {
    BitSet set = new BitSet(settings.partitions());
    held.keySet().forEach(set::set);
    return new HeldPartitions(field, settings.partitions(), set, localStateOnly);
  }

  /** Sets the nodes that retain keys. This node starts no entity for these keys. */
  public void setRetainers(List<Retainer> current) {
    retainers = List.copyOf(current);
  }

  /** Returns the other node on which the key's entity may still be running, or null. */
  public @Nullable Retainer retainer(String key) {
    List<Retainer> current = retainers;
    if (current.isEmpty()) {
      return null;
    }
    int partition = HeldPartitions.partitionOf(key, settings.partitions());
    for (Retainer retainer : current) {
      if (retainer.keys().contains(key, partition)) {
        return retainer;
      }
    }
    return null;
  }

  /** Returns the number of keys in this node's partitions that other nodes retain. */
  public long countRetained() {
    return retainers.stream().mapToLong(retainer -> retainer.keys().countIn(partitions())).sum();
  }

  /** Starts serving the keys of a partition, and cancels its unfinished {@link #release}. */
  public void hold(int partition) {
    CompletableFuture<Done> release = releases.remove(partition);
    if (release != null) {
      release.cancel(false);
    }
    if (!holds(partition)) {
      // The epoch changes before the first delivery can start.
      epochs.incrementAndGet(partition);
    }
    held.putIfAbsent(partition, new CompletableFuture<>());
    stopExpecting(partition);
  }

  /**
   * Announces that a partition is moving to this node. Calls for the partition are buffered until
   * it arrives or the timeout elapses.
   */
  public void expect(int partition, Duration timeout) {
    CompletableFuture<Done> arrival = new CompletableFuture<>();
    if (expected.putIfAbsent(partition, arrival) == null) {
      var unused =
          timers
              .completeOnTimeout(arrival, Done.getInstance(), timeout)
              .thenRun(() -> expected.remove(partition, arrival));
    }
  }

  /**
   * Returns a future that completes when the given partition arrives on this node or the wait for
   * it ends. Returns null if no move was announced with {@link #expect}.
   */
  @Nullable CompletableFuture<Done> expected(int partition) {
    return expected.isEmpty() ? null : expected.get(partition);
  }

  private void stopExpecting(int partition) {
    CompletableFuture<Done> arrival = expected.remove(partition);
    if (arrival != null) {
      arrival.complete(Done.getInstance());
    }
  }

  /**
   * Stops a partition's entities if they have not been used recently, while continuing to serve its
   * keys. This shortens the subsequent {@link #release}, during which calls have to wait.
   *
   * @return a stage that completes when those entities have stopped, or after two seconds
   */
  public CompletionStage<Done> stopUnused(int partition) {
    CompletableFuture<Done> stopped = new CompletableFuture<>();
    send(new ParentRequests.StopUnused(partition, stopped), stopped);
    return stopped;
  }

  /**
   * Stops accepting calls for a partition, and stops its entities once they have finished their
   * calls.
   *
   * @param timeout the time after which entities are stopped even if they have unfinished calls
   * @return a stage that completes when all entities of the partition have stopped
   */
  public CompletionStage<Done> release(int partition, Duration timeout) {
    return release(partition, timeout, keys -> {});
  }

  /**
   * Releases a partition like {@link #release(int, Duration)}, and reports slow entities.
   *
   * @param onRetained receives the keys of the entities that have not stopped after 300 ms, and the
   *     remaining keys after some of those have stopped. It must not block
   */
  public CompletionStage<Done> release(
      int partition, Duration timeout, Consumer<Set<String>> onRetained) {
    stopExpecting(partition);
    CompletableFuture<Done> released = held.remove(partition);
    if (released == null) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    epochs.incrementAndGet(partition);
    releases.put(partition, released);
    send(new ParentRequests.Release(partition, timeout, onRetained, released), released);
    return released;
  }

  /**
   * Stops all entities without waiting for their calls, including those of partitions that are
   * being released. No entity starts until {@link #resumeEntities}. The partitions remain assigned
   * to this node. This method does not block.
   */
  public void stopAllEntities() {
    entitiesStopped = true;
    for (int partition = 0; partition < epochs.length(); partition++) {
      epochs.incrementAndGet(partition);
    }
    ActorRef<KeyedMessage> current = parent;
    if (current != null) {
      current.tell(ParentRequests.StopAll.NOW);
    }
  }

  /** Stops the current entities without waiting for their calls. New entities can still start. */
  public CompletableFuture<Done> discardEntities() {
    CompletableFuture<Done> stopped = new CompletableFuture<>();
    send(new ParentRequests.Discard(stopped), stopped);
    return stopped;
  }

  /** Lets entities start again after {@link #stopAllEntities}. */
  public void resumeEntities() {
    entitiesStopped = false;
  }

  /** Returns whether any entity has not terminated yet. This method takes no lock. */
  public boolean hasEntities() {
    return entities.get() > 0;
  }

  /** Counts an entity that is about to start, or returns false if none may start. */
  boolean tryAddEntity() {
    if (entitiesStopped) {
      return false;
    }
    entities.incrementAndGet();
    // The second check ensures that a thread which has stopped the entities sees this one.
    if (entitiesStopped) {
      entities.decrementAndGet();
      return false;
    }
    return true;
  }

  void onEntityTerminated() {
    entities.decrementAndGet();
  }

  /** Returns whether this node holds the lease and the partition of the given key. */
  public boolean serves(String key) {
    return holds(HeldPartitions.partitionOf(key, settings.partitions())) && holdsLease();
  }

  /**
   * Stops the actor of a key and runs a task before this node starts another actor for the key.
   * Calls for the key are buffered in the meantime. The stage fails with a {@link
   * StuckEntityException} if the actor does not stop, and the task then does not run.
   */
  public <T> CompletionStage<T> whileStopped(
      String key, Executor executor, Supplier<CompletionStage<T>> task) {
    CompletableFuture<Done> stopped = new CompletableFuture<>();
    send(new ParentRequests.Suspend(key, stopped), stopped);
    return stopped
        .thenComposeAsync(done -> task.get(), executor)
        .whenComplete((result, failure) -> send(new ParentRequests.Resume(key), stopped));
  }

  /** Stops each current entity once it has finished its calls. New entities can still start. */
  public CompletionStage<?> passivateAll(Executor executor) {
    ActorRef<KeyedMessage> current = parent;
    if (current == null) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    CompletableFuture<List<String>> keys = new CompletableFuture<>();
    current.tell(new ParentRequests.ListKeys(keys));
    return keys.thenCompose(
        all ->
            CompletableFuture.allOf(
                all.stream()
                    .map(key -> whileStopped(key, executor, CompletableFuture::allOf))
                    .map(CompletionStage::toCompletableFuture)
                    .toArray(CompletableFuture<?>[]::new)));
  }

  private void send(KeyedMessage command, CompletableFuture<Done> done) {
    ActorRef<KeyedMessage> current = parent;
    if (current == null) {
      done.complete(Done.getInstance());
    } else {
      current.tell(command);
    }
  }

  void onParentStarted(ActorRef<KeyedMessage> actor) {
    parent = actor;
  }

  /** Records that the parent actor has terminated, together with all entities. */
  void onParentStopped() {
    parent = null;
    entities.set(0);
  }
}
