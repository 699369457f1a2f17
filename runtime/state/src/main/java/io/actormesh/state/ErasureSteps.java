package io.actormesh.state;

import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StateDatabase.Erasure;
import io.actormesh.state.consumer.ConsumerErasure;
import io.actormesh.state.idempotency.IdempotencyWrites;
import io.actormesh.state.journal.EntityTables;
import io.actormesh.state.journal.ErasureMarkers;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.RowRange;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * One run of an entity's erasure. Each step is a transaction. If no table has more than {@link
 * RowRange#STEP} rows of the entity, the step deletes them all. Otherwise, it deletes that many,
 * and leaves {@code Tombstones} and a marker. All methods block.
 */
final class ErasureSteps {

  private final Erasure erasure;
  private final String id;
  private final Database database;
  private final EntityTables entities;
  private final ConsumerErasure consumers;
  private final IdempotencyWrites keys;
  private final RowRange reminders;

  /** Some idempotency keys outlive their entity, so their steps need a position. */
  private byte[] keysAfter = new byte[0];

  /** The position of this run in the events, which spares the index entries of deleted ones. */
  private long eventsAfter;

  private boolean marked;
  private int deleted;

  ErasureSteps(
      Erasure erasure,
      Database database,
      EntityTables entities,
      ConsumerErasure consumers,
      IdempotencyWrites keys) {
    this.erasure = erasure;
    this.id = erasure.persistenceId();
    this.database = database;
    this.entities = entities;
    this.consumers = consumers;
    this.keys = keys;
    this.reminders =
        new RowRange(
            Schema.REMINDERS,
            List.of("service", "actor_key"),
            List.of(erasure.service(), erasure.key()),
            "name");
  }

  /** Returns the number of rows that the steps have deleted, excluding pending rows. */
  int deleted() {
    return deleted;
  }

  /** Loads the progress of earlier runs, and returns whether there is any. */
  boolean resume(Connection connection) throws SQLException {
    marked = entities.tombstones.exist(connection, id);
    if (marked) {
      keysAfter = ErasureMarkers.cursor(connection, erasure);
    }
    return marked;
  }

  /**
   * Performs a step, and returns whether the erasure is complete.
   *
   * @throws IllegalStateException if a consumer still needs the entity's events
   */
  boolean step(Connection transaction) throws SQLException {
    List<RegisteredConsumer> registered =
        consumers.release(transaction, id, erasure.handled(), marked);
    if (deleteSome(transaction, registered)) {
      if (!marked) {
        boolean wasEmpty = entities.tombstones.isEmpty(transaction, id);
        deleted -= wasEmpty ? entities.tombstones.insert(transaction, id) : 0;
        deleted += entities.tombstones.place(transaction, id, entities.snapshots(id));
        marked = true;
        // The trigger makes an inserted tombstone pending.
        if (wasEmpty) {
          deleted += consumers.eraseDerived(transaction, registered, id, true);
        }
      }
      // A reminder that became due during the last step would start the entity again.
      if (reminders.bound(transaction, database).isEmpty()) {
        deleted += reminders.deleteAll(transaction);
      }
      ErasureMarkers.write(transaction, erasure, keysAfter);
      return false;
    }
    deleted +=
        entities.erase(transaction, id)
            + reminders.deleteAll(transaction)
            + keys.erase(transaction, database, id, keysAfter, null);
    consumers.requireNoEvents(transaction, id);
    ErasureMarkers.remove(transaction, erasure);
    return true;
  }

  /** Deletes a step of the first table that has too many rows, and returns whether one has. */
  private boolean deleteSome(Connection transaction, List<RegisteredConsumer> registered)
      throws SQLException {
    if (consumers.deleteSome(transaction, database, registered, id, marked)) {
      return true;
    }
    deleted += consumers.eraseDerived(transaction, registered, id, marked);
    for (RowRange rows : List.of(reminders, entities.snapshots(id))) {
      Optional<Object> bound = rows.bound(transaction, database);
      if (bound.isPresent()) {
        deleted += rows.delete(transaction, "<", bound.get());
        return true;
      }
    }
    byte[] lastKey = keys.endOfStep(transaction, database, id, keysAfter);
    if (lastKey != null) {
      deleted += keys.erase(transaction, database, id, keysAfter, lastKey);
      keysAfter = lastKey;
      return true;
    }
    // The first event stays as a tombstone, so that a recovery fails without a long replay.
    long first = Math.max(eventsAfter, entities.tombstones.firstEvent(transaction, id));
    RowRange events = entities.events(id);
    Optional<Object> bound = events.boundAfter(transaction, database, first);
    if (bound.isPresent()) {
      deleted += events.deleteBetween(transaction, first, bound.get());
      eventsAfter = ((Number) bound.get()).longValue() - 1;
    }
    return bound.isPresent();
  }
}
