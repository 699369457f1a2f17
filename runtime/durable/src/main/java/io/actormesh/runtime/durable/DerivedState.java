package io.actormesh.runtime.durable;

import io.actormesh.runtime.events.consumer.NodeConsumers;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/** The knowledge that a node has derived from its database: entities, and deliveries in flight. */
public record DerivedState(
    Timers timers,
    NodePersistence persistence,
    NodeConsumers consumers,
    Supplier<List<PartitionOwnership>> storingServices) {

  /**
   * The wait for a blocked entity or delivery. When its handler continues, the entity takes no
   * further call, and the delivery sends none.
   */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

  /** The number of idle polls to wait for, because a write can be between two queues at one. */
  private static final int IDLE_POLLS = 4;

  /**
   * Stops the consumers and the current entities. The stage completes when the entities have
   * stopped and the deliveries in flight have ended. Their calls can wait in any queue of the mesh,
   * and must fail before the {@link HistoryGate} opens, because their events may be lost.
   */
  public CompletionStage<?> discard() {
    List<CompletableFuture<?>> stops = new ArrayList<>();
    stops.add(consumers.discardAll());
    stops.add(persistence.reminders().discardDeliveries());
    storingServices.get().forEach(service -> stops.add(service.discardEntities()));
    CompletableFuture<Done> stopped =
        CompletableFuture.allOf(stops.toArray(CompletableFuture<?>[]::new))
            .thenApply(all -> Done.done());
    return timers
        .completeOnTimeout(stopped, Done.done(), STOP_TIMEOUT)
        .thenRun(persistence.reminders()::cancelDeliveries);
  }

  /**
   * Waits until the queued statements have failed, as all do while the {@link HistoryGate} is
   * closed.
   */
  public CompletionStage<?> whenIdle() {
    CompletableFuture<Done> idle = new CompletableFuture<>();
    awaitIdle(IDLE_POLLS, idle);
    return idle;
  }

  /** Restarts the consumers from the pending events in the database. */
  public void resume() {
    consumers.restartAll();
  }

  private void awaitIdle(int polls, CompletableFuture<Done> idle) {
    if (polls == 0) {
      idle.complete(Done.done());
    } else {
      timers.schedule(POLL_INTERVAL, () -> awaitIdle(isIdle() ? polls - 1 : polls, idle));
    }
  }

  private boolean isIdle() {
    return !persistence.reminders().isWriting()
        && persistence.health().database().map(StateDatabase::pool).stream()
            .allMatch(pool -> pool.active() + pool.waiting() == 0);
  }
}
