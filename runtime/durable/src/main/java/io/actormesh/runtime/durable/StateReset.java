package io.actormesh.runtime.durable;

import io.actormesh.runtime.events.consumer.NodeConsumers;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.state.StateDatabase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One node's steps in the test kit's reset of the stored state, in the order in which they run. All
 * nodes must complete a step before any node starts the next.
 */
public record StateReset(
    DurableNode node,
    NodePersistence persistence,
    NodeConsumers consumers,
    List<PartitionOwnership> services) {

  /** Returns the node's database, or empty if it has none. */
  public Optional<StateDatabase> database() {
    return persistence.health().database();
  }

  /** Stops sending reminders and events, and waits for the events in flight. */
  public CompletionStage<?> suspendDeliveries() {
    persistence.reminders().setSuspended(true);
    return consumers.suspendAll();
  }

  /** Returns whether no reminder is in flight. */
  public boolean hasSentReminders() {
    return persistence.reminders().isIdle();
  }

  /** Stops the current entities once they have finished their calls. */
  public CompletionStage<?> passivateEntities() {
    return CompletableFuture.allOf(
        services.stream()
            .map(service -> service.passivateAll(node.blocking()).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Stops the entities that have started since the passivation, and lets no other start. */
  public void stopEntities() {
    services.forEach(PartitionOwnership::stopAllEntities);
  }

  /** Returns whether no entity is running and no database operation is in flight. */
  public boolean isIdle() {
    return services.stream().noneMatch(PartitionOwnership::hasEntities)
        && persistence.reminders().writes().isIdle()
        && database().map(StateDatabase::pool).stream()
            .allMatch(pool -> pool.active() + pool.waiting() == 0);
  }

  /** Lets entities start and reminders be sent again. */
  public void resumeEntities() {
    services.forEach(PartitionOwnership::resumeEntities);
    persistence.reminders().setSuspended(false);
  }

  /** Restarts the consumers. Blocks. */
  public void resumeConsumers() {
    consumers.resumeAll();
  }
}
