package io.actormesh.runtime.view;

import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.view.RowChange;
import io.actormesh.runtime.state.view.ViewRow;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Folds events into the rows of a view. Folds run before the transaction, so a failing fold affects
 * only its key. Three rules make each event count exactly once:
 *
 * <ul>
 *   <li>Events up to the row's sequence number are ignored.
 *   <li>A write requires the sequence number that the fold has read, so only one of two nodes
 *       succeeds.
 *   <li>A row commits together with the acknowledgement of its events, and only if they were still
 *       pending. A late delivery therefore cannot restore the row of an erased key.
 * </ul>
 */
record RowUpdates<R>(View<R> view, ViewState state) {

  /** The SQLSTATE classes for invalid data, constraint violations, conflicts and size limits. */
  private static final List<String> ROW_ERRORS = List.of("22", "23", "40", "54");

  /**
   * A batch and its result.
   *
   * @param from the sequence number of the first event that is not known to be applied or skipped
   */
  record Delivery(EventBatch batch, long from, CompletableFuture<Done> result) {

    String key() {
      return batch.key();
    }

    Delivery startingAt(long sequenceNumber) {
      return new Delivery(batch, Math.max(from, sequenceNumber), result);
    }

    Acknowledgement acknowledgement() {
      return new Acknowledgement(key(), from, batch.acknowledgement().last());
    }

    void succeed() {
      result.complete(Done.getInstance());
    }
  }

  /** Applies deliveries for different keys, and completes all of them. Blocks. */
  void apply(List<Delivery> group) {
    apply(group, true);
  }

  /** If the database rejects a row, retries each key on its own, so that only that key fails. */
  private void apply(List<Delivery> group, boolean mayRetry) {
    try {
      List<Delivery> remaining = group;
      while (!remaining.isEmpty()) {
        remaining = stillPending(commit(remaining));
      }
    } catch (RuntimeException | Error e) {
      for (Delivery delivery : group) {
        if (!mayRetry || !isRowError(e)) {
          delivery.result().completeExceptionally(e);
        } else if (!delivery.result().isDone()) {
          apply(List.of(delivery), false);
        }
      }
    }
  }

  /** Runs one transaction, and returns the deliveries whose first event was no longer pending. */
  private List<Delivery> commit(List<Delivery> group) {
    Map<String, ViewRow> stored = new HashMap<>();
    List<String> keys = group.stream().map(Delivery::key).toList();
    state.store().read(view.table(), keys).forEach(row -> stored.put(row.key(), row));
    List<Delivery> folded = new ArrayList<>();
    List<RowChange> changes = new ArrayList<>();
    for (Delivery delivery : group) {
      ViewRow row = stored.get(delivery.key());
      Delivery rest = delivery.startingAt(row == null ? 1 : row.sequenceNumber() + 1);
      if (rest.from() > rest.batch().last()) {
        rest.succeed();
        continue;
      }
      try {
        changes.add(fold(rest, row));
        folded.add(rest);
      } catch (Throwable e) {
        rest.result().completeExceptionally(e);
      }
    }
    Set<String> written = folded.isEmpty() ? Set.of() : write(folded, changes);
    folded.stream().filter(each -> written.contains(each.key())).forEach(Delivery::succeed);
    return folded.stream().filter(each -> !written.contains(each.key())).toList();
  }

  private RowChange fold(Delivery delivery, @Nullable ViewRow stored) {
    ByteString encoded = stored == null ? null : stored.encoded();
    Optional<R> row = Optional.ofNullable(encoded).map(view.mapping()::decode);
    for (Event<Object> event : delivery.batch().events()) {
      if (event.sequenceNumber() >= delivery.from()) {
        row = view.apply(row, event);
      }
    }
    return new RowChange(
        delivery.key(),
        stored == null ? 0 : stored.sequenceNumber(),
        delivery.batch().last(),
        row.map(view.mapping()::encode).orElse(null));
  }

  /** Writes the rows whose events are still pending, and returns their keys. */
  private Set<String> write(List<Delivery> deliveries, List<RowChange> changes) {
    Set<String> written = new HashSet<>();
    state
        .consumers()
        .acknowledge(
            consumer(deliveries),
            deliveries.stream().map(Delivery::acknowledgement).toList(),
            (transaction, pending) -> {
              List<RowChange> accepted =
                  changes.stream().filter(change -> pending.contains(change.key())).toList();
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
