package io.actormesh.runtime.durable.partition;

import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Publishes changes to this node's partitions to the other nodes. A change is published immediately
 * unless an update is already in flight. In that case, all pending changes are coalesced into a
 * single follow-up update. This class is thread-safe.
 */
final class Announcer {

  /**
   * The maximum time to wait for an update to be confirmed, so that an unresponsive node cannot
   * delay later updates.
   */
  private static final Duration PUBLISH_TIMEOUT = Duration.ofMillis(50);

  private final Supplier<? extends CompletionStage<?>> publish;
  private final Timers timers;
  private final AtomicInteger pendingChanges = new AtomicInteger();

  /**
   * Creates an announcer.
   *
   * @param publish publishes the current state and returns a stage that completes on delivery
   */
  Announcer(Supplier<? extends CompletionStage<?>> publish, Timers timers) {
    this.publish = publish;
    this.timers = timers;
  }

  /**
   * Publishes the current state. If an update is already in flight, the state is published after
   * that update has completed.
   */
  void onChanged() {
    if (pendingChanges.getAndIncrement() == 0) {
      announce();
    }
  }

  private void announce() {
    int announcedChanges = pendingChanges.get();
    CompletableFuture<Boolean> published =
        publish.get().thenApply(result -> true).toCompletableFuture();
    var unused =
        timers
            .completeOnTimeout(published, true, PUBLISH_TIMEOUT)
            .whenComplete(
                (result, failure) -> {
                  if (pendingChanges.addAndGet(-announcedChanges) > 0) {
                    announce();
                  }
                });
  }
}
