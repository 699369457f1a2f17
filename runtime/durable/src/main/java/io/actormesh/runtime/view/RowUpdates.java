package io.actormesh.runtime.view;

import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.view.RowChange;
import io.actormesh.runtime.state.view.ViewRow;
import io.actormesh.runtime.state.view.ViewStore;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The steps that apply events to the rows of a view: reading the rows, folding, and writing. Three
 * rules make each event count exactly once:
 *
 * <ul>
 *   <li>Events up to the row's sequence number are ignored. If the row is ahead of the journal,
 *       they are new events, and the delivery fails instead.
 *   <li>A write requires the sequence number that the fold has read, so only one of two nodes
 *       succeeds.
 *   <li>A row commits together with the acknowledgement of its events, and only if they were still
 *       pending. A late delivery therefore cannot restore the row of an erased key.
 * </ul>
 */
record RowUpdates<R>(View<R> view, ViewState state) {

  /** The SQLSTATE classes for invalid data, constraint violations, conflicts and size limits. */
  private static final List<String> ROW_ERRORS = List.of("22", "23", "40", "54");

  private static final long READ_BYTES = 4 << 20;

  /**
   * A batch and its result.
   *
   * @param from the sequence number of the first event that is not known to be applied or skipped
   * @param retried whether the database has already rejected a row of this delivery
   */
  record Delivery(EventBatch batch, long from, boolean retried, CompletableFuture<Done> result) {

    String key() {
      return batch.key();
    }

    Delivery startingAt(long sequenceNumber) {
      return new Delivery(batch, Math.max(from, sequenceNumber), retried, result);
    }

    Acknowledgement acknowledgement() {
      return new Acknowledgement(key(), from, batch.acknowledgement().last());
    }

    void succeed() {
      result.complete(Done.getInstance());
    }

    void fail(Throwable failure) {
      result.completeExceptionally(failure);
    }
  }

  /** A delivery and the row that its events have produced. */
  record Folded(Delivery delivery, RowChange change) {}

  /**
   * Reads the rows of deliveries for different keys, and starts their folds. Blocks.
   *
   * @param onFolded receives the result of each successful fold, on the thread of the fold
   * @return the deliveries whose rows were not read, because the others are large
   */
  List<Delivery> read(List<Delivery> group, Consumer<Folded> onFolded) {
    Map<String, ViewRow> stored = new HashMap<>();
    ViewStore.Rows found;
    try {
      found =
          state.store().read(view.table(), group.stream().map(Delivery::key).toList(), READ_BYTES);
      found.rows().forEach(row -> stored.put(row.key(), row));
    } catch (RuntimeException | Error e) {
      group.forEach(delivery -> delivery.fail(e));
      return List.of();
    }
    List<Delivery> unread = new ArrayList<>();
    for (Delivery delivery : group) {
      try {
        if (found.omitted().contains(delivery.key())) {
          unread.add(delivery);
        } else {
          resume(delivery, stored.get(delivery.key()), onFolded);
        }
      } catch (RuntimeException | Error e) {
        delivery.fail(e);
      }
    }
    return unread;
  }

  /** Starts the fold of the events that a row does not contain yet. Blocks. */
  private void resume(Delivery delivery, @Nullable ViewRow row, Consumer<Folded> onFolded) {
    long position = row == null ? 0 : row.sequenceNumber();
    boolean restart =
        row != null
            && position >= delivery.from()
            && state.store().checkOverlap(view.table(), delivery.batch().registration(), row)
                == ViewStore.Overlap.COVERED_BY_SNAPSHOT;
    Delivery rest = restart ? delivery : delivery.startingAt(position + 1);
    if (rest.from() > rest.batch().last()) {
      rest.succeed();
    } else {
      startFold(rest, restart ? null : row, position, onFolded);
    }
  }

  /**
   * Runs a fold on the consumer's pool, where the delivery timeout applies. A fold that throws or
   * never returns therefore delays only its own key.
   */
  private void startFold(
      Delivery delivery, @Nullable ViewRow row, long position, Consumer<Folded> onFolded) {
    Runnable task =
        () -> {
          try {
            onFolded.accept(new Folded(delivery, fold(delivery, row, position)));
          } catch (Throwable e) {
            delivery.fail(e);
          }
        };
    delivery.batch().executor().execute(task);
  }

  /**
   * Writes the rows of different keys in one transaction. If the database rejects a row, writes
   * each row in its own transaction, so that only that key fails. Blocks.
   *
   * @return the deliveries whose rows must be read and folded again; all others are completed
   */
  List<Delivery> write(List<Folded> group) {
    try {
      Set<String> written = commit(group);
      List<Delivery> rejected = new ArrayList<>();
      for (Folded each : group) {
        if (written.contains(each.change().key())) {
          each.delivery().succeed();
        } else {
          rejected.add(each.delivery());
        }
      }
      return stillPending(rejected);
    } catch (RuntimeException | Error e) {
      if (isRowError(e) && group.size() > 1) {
        return group.stream().flatMap(each -> write(List.of(each)).stream()).toList();
      }
      Delivery first = group.get(0).delivery();
      if (isRowError(e) && !first.retried()) {
        // Another node may have changed the row since it was read.
        return List.of(new Delivery(first.batch(), first.from(), true, first.result()));
      }
      group.forEach(each -> each.delivery().fail(e));
      return List.of();
    }
  }

  /**
   * Applies the events of a delivery.
   *
   * @param stored the row to continue, or null to start from a snapshot or without a row
   * @param position the sequence number of the row in the table, or 0 if there is none
   */
  private RowChange fold(Delivery delivery, @Nullable ViewRow stored, long position) {
    ByteString encoded = stored == null ? null : stored.encoded();
    Optional<R> row = Optional.ofNullable(encoded).map(view.mapping()::decode);
    // A fold may modify the lists of the row that it receives.
    List<ListEntries> before =
        stored == null && position > 0 ? null : ListEntries.of(view.mapping(), row);
    long applied = Math.max(delivery.from() - 1, position);
    if (delivery.batch().deletion() > applied) {
      row = Optional.empty();
      applied = delivery.batch().deletion();
    } else if (stored == null && applied > 0 && view.table().fromSnapshots()) {
      Optional<ViewStore.Snapshot> snapshot =
          state.store().snapshotFor(delivery.batch().persistenceId(), applied);
      if (snapshot.isPresent()) {
        row = view.initialRow(delivery.key(), snapshot.get().state());
        applied = snapshot.get().sequenceNumber();
      }
    }
    for (Event<Object> event : delivery.batch().events()) {
      if (event.sequenceNumber() > applied) {
        row = view.apply(row, event);
      }
    }
    return new RowChange(
        delivery.key(),
        position,
        Math.max(applied, delivery.batch().last()),
        row.map(view.mapping()::encode).orElse(null),
        ListEntries.changes(before, ListEntries.of(view.mapping(), row)));
  }

  /** Writes the rows whose events are still pending, and returns their keys. */
  private Set<String> commit(List<Folded> group) {
    List<Delivery> deliveries = group.stream().map(Folded::delivery).toList();
    Set<String> written = new HashSet<>();
    state
        .consumers()
        .acknowledge(
            consumer(deliveries),
            deliveries.stream().map(Delivery::acknowledgement).toList(),
            (transaction, pending) -> {
              List<RowChange> accepted =
                  group.stream()
                      .map(Folded::change)
                      .filter(change -> pending.contains(change.key()))
                      .toList();
              state.store().write(transaction, view.table(), accepted);
              written.addAll(pending);
            });
    return written;
  }

  /**
   * Returns the remainders of deliveries whose first events have been applied by another node or
   * skipped by an operator. The remainders must not succeed unapplied, because the delivery engine
   * would acknowledge them. The other deliveries are obsolete, and succeed.
   */
  private List<Delivery> stillPending(List<Delivery> rejected) {
    if (rejected.isEmpty()) {
      return rejected;
    }
    List<String> keys = rejected.stream().map(Delivery::key).toList();
    Map<String, PendingKey> pending = state.consumers().firstPending(consumer(rejected), keys);
    List<Delivery> remainders = new ArrayList<>();
    for (Delivery delivery : rejected) {
      PendingKey key = pending.get(delivery.key());
      if (key != null && key.first() > delivery.from()) {
        remainders.add(delivery.startingAt(key.first()));
      } else {
        delivery.succeed();
      }
    }
    return remainders;
  }

  private static RegisteredConsumer consumer(List<Delivery> deliveries) {
    return deliveries.get(0).batch().registration();
  }

  private static boolean isRowError(Throwable failure) {
    return failure instanceof StoreUnavailableException
        && failure.getCause() instanceof SQLException cause
        && ROW_ERRORS.stream().anyMatch(String.valueOf(cause.getSQLState())::startsWith);
  }
}
