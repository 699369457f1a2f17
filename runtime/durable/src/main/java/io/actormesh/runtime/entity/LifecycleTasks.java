package io.actormesh.runtime.entity;

import io.actormesh.runtime.reminder.OrderedWrites;
import io.actormesh.runtime.reminder.ReminderSender;
import io.actormesh.runtime.state.LifecycleStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Performs the due expiries and erasures of a service, on the node that sends its reminders.
 *
 * @hidden
 */
@ApiStatus.Internal
public record LifecycleTasks(
    RoutedEntities entities, Supplier<LifecycleStore> store, OrderedWrites writes)
    implements ReminderSender.Tasks {

  /** The number of concurrent erasures, which share the connection pool with the entities. */
  private static final int MAX_ERASURES = 4;

  @Override
  public CompletionStage<Optional<Duration>> run(StoredReminder task) {
    if (task.type().equals(LifecycleStore.ERASURE)) {
      String queue = task.type() + Math.floorMod(task.key().hashCode(), MAX_ERASURES);
      return writes.submit(task.service(), queue, () -> store.get().erase(task));
    }
    // The key's owner checks again. This check only avoids stopping an entity that is in use.
    return store.get().isCanceled(task)
        ? CompletableFuture.completedStage(Optional.empty())
        : entities.expire(task.key(), task.name()).thenApply(reply -> Optional.empty());
  }
}
