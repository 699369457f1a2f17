package io.actormesh.runtime.keyed;

import io.actormesh.runtime.host.instance.KeyedMessage;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.Done;

/** The requests that {@link PartitionOwnership} sends to {@link KeyedActors}. */
final class ParentRequests {
  /**
   * A request to stop a partition's entities if they have not been used recently. The node
   * continues to serve their keys.
   *
   * @param stopped completed when those entities have stopped
   */
  record StopUnused(int partition, CompletableFuture<Done> stopped) implements KeyedMessage {}

  /**
   * A request to stop all entities of a partition as soon as they have finished their calls.
   *
   * @param timeout the time after which entities are stopped even if they have unfinished calls
   * @param onRetained receives the keys of the entities that are slow to stop
   * @param released completed when all entities of the partition have stopped
   */
  record Release(
      int partition,
      Duration timeout,
      Consumer<Set<String>> onRetained,
      CompletableFuture<Done> released)
      implements KeyedMessage {}

  /**
   * A request to stop the actor of a key and to buffer the key's new calls until {@link Resume}.
   *
   * @param stopped completed when the key has no actor
   */
  record Suspend(String key, CompletableFuture<Done> stopped) implements KeyedMessage {}

  /** A request to release a suspension that was created by {@link Suspend}. */
  record Resume(String key) implements KeyedMessage {}

  /** A request for the keys that have an actor, calls or a restart backoff. */
  record ListKeys(CompletableFuture<List<String>> keys) implements KeyedMessage {}

  /** A request to stop all entities without waiting for their calls. */
  enum StopAll implements KeyedMessage {
    NOW
  }

  /** A request to stop the current entities, whose state the database may have lost. */
  record Discard(CompletableFuture<Done> stopped) implements KeyedMessage {}

  private ParentRequests() {}
}
