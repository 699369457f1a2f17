package io.actormesh.runtime.view;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.view.RowUpdates.Delivery;
import io.actormesh.runtime.view.RowUpdates.Folded;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The processor of one version of a view. It alternates between reading the rows of new deliveries
 * and writing the rows that have been folded, and never waits for a fold. The keys that arrive
 * during a query or transaction share the next one. The consumer's concurrency bounds the queues.
 * Thread-safe.
 */
final class ViewWriter implements EventProcessor {

  /** The maximum number of keys in one transaction, and in flight on one node. */
  static final int MAX_KEYS = 256;

  private static final Logger LOG = LoggerFactory.getLogger(ViewWriter.class);

  private final RowUpdates<?> updates;
  private final Executor executor;

  @GuardedBy("this") private final Queue<Delivery> unread = new ArrayDeque<>();

  @GuardedBy("this") private final Queue<Folded> unwritten = new ArrayDeque<>();

  @GuardedBy("this") private boolean draining;

  ViewWriter(RowUpdates<?> updates, Executor executor) {
    this.updates = updates;
    this.executor = executor;
  }

  @Override
  public CompletionStage<Done> process(EventBatch batch) {
    if (isBuildRefused(batch)) {
      // The build is refused. Discarding its events keeps them from piling up in the database.
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    CompletableFuture<Done> result = new CompletableFuture<>();
    updates.state().onApplying(batch.key(), result);
    addUnread(new Delivery(batch, batch.first(), false, result));
    return result;
  }

  /** Runs the folds and discards their row. Blocks. */
  @Override
  public CompletionStage<Done> processWithoutCommit(EventBatch batch) {
    if (isBuildRefused(batch)) {
      return process(batch);
    }
    Delivery delivery = new Delivery(batch, batch.first(), false, new CompletableFuture<>());
    var unused = updates.read(List.of(delivery), folded -> delivery.succeed());
    return delivery.result();
  }

  private boolean isBuildRefused(EventBatch batch) {
    return batch.registration().incompleteKeys() > 0 && !updates.view().table().fromSnapshots();
  }

  @Override
  public void onSourceDeletesEvents() {
    if (!updates.view().table().fromSnapshots()) {
      LOG.warn(
          "The entities of {} delete events after a snapshot, so the {} cannot be rebuilt from"
              + " events. Its next version needs View.fromSnapshot, and a state that has all values"
              + " of the row.",
          updates.view().table().service(),
          updates.view());
    }
  }

  @GuardedBy("this") private <T> void enqueue(Queue<T> queue, T element) {
    if (!draining) {
      executor.execute(this::drain);
      draining = true;
    }
    queue.add(element);
  }

  private synchronized void addUnread(Delivery delivery) {
    enqueue(unread, delivery);
  }

  private synchronized void addUnwritten(Folded row) {
    enqueue(unwritten, row);
  }

  private synchronized List<Delivery> nextUnread() {
    return nextGroup(unread, Delivery::key);
  }

  private synchronized List<Folded> nextUnwritten() {
    return nextGroup(unwritten, folded -> folded.change().key());
  }

  private void drain() {
    do {
      List<Delivery> deliveries = nextUnread();
      if (!deliveries.isEmpty()) {
        updates.read(deliveries, this::addUnwritten).forEach(this::addUnread);
      }
      List<Folded> rows = nextUnwritten();
      if (!rows.isEmpty()) {
        updates.write(rows).forEach(this::addUnread);
      }
    } while (continueDraining());
  }

  private synchronized boolean continueDraining() {
    draining = !unread.isEmpty() || !unwritten.isEmpty();
    return draining;
  }

  /** Removes elements with different keys. A key is queued twice if a delivery has timed out. */
  private static <T> List<T> nextGroup(Queue<T> queue, Function<T, String> key) {
    Map<String, T> group = new LinkedHashMap<>();
    Iterator<T> queued = queue.iterator();
    while (queued.hasNext() && group.size() < MAX_KEYS) {
      T element = queued.next();
      if (group.putIfAbsent(key.apply(element), element) == null) {
        queued.remove();
      }
    }
    return List.copyOf(group.values());
  }
}
