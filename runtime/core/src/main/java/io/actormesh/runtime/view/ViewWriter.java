package io.actormesh.runtime.view;

import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.events.EventProcessor;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;

/**
 * The processor of one version of a view. One transaction is in flight at a time, and the keys that
 * arrive in the meantime share the next one. The consumer's concurrency bounds the queue.
 * Thread-safe.
 */
final class ViewWriter implements EventProcessor {

  /** The maximum number of keys in one transaction, and in flight on one node. */
  static final int MAX_KEYS = 256;

  private final RowUpdates<?> updates;
  private final Executor executor;
  private final Queue<RowUpdates.Delivery> queue = new ArrayDeque<>();
  private boolean writing;

  ViewWriter(RowUpdates<?> updates, Executor executor) {
    this.updates = updates;
    this.executor = executor;
  }

  @Override
  public CompletionStage<Done> process(EventBatch batch) {
    if (batch.registration().incompleteKeys() > 0) {
      // The build is refused. Discarding its events keeps them from piling up in the database.
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    CompletableFuture<Done> result = new CompletableFuture<>();
    synchronized (this) {
      if (!writing) {
        executor.execute(this::drain);
        writing = true;
      }
      queue.add(new RowUpdates.Delivery(batch, batch.first(), result));
    }
    return result;
  }

  private void drain() {
    for (List<RowUpdates.Delivery> group = nextGroup(); !group.isEmpty(); group = nextGroup()) {
      updates.apply(group);
    }
  }

  /** Removes deliveries for different keys. A key is queued twice if a delivery has timed out. */
  private synchronized List<RowUpdates.Delivery> nextGroup() {
    Map<String, RowUpdates.Delivery> group = new LinkedHashMap<>();
    Iterator<RowUpdates.Delivery> queued = queue.iterator();
    while (queued.hasNext() && group.size() < MAX_KEYS) {
      RowUpdates.Delivery delivery = queued.next();
      if (group.putIfAbsent(delivery.key(), delivery) == null) {
        queued.remove();
      }
    }
    writing = !group.isEmpty();
    return List.copyOf(group.values());
  }
}
