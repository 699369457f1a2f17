package io.actormesh.state;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.time.Instant;
import java.time.InstantSource;
import java.time.Duration;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.PendingKey;
/**
 * Deletes the pending rows of retired consumers, and the events whose deletion had to wait for a
 * consumer. Several nodes may run it concurrently. All methods block.
 */
final class ConsumerCleanUp {

  private static final Duration MAX_WORK_TIME = Duration.ofSeconds(1);

  /** The maximum number of rows that one statement reads or deletes. */
  private static final int ROWS = 2000;

  private static final String RETIRED = "SELECT id FROM actormesh_consumer WHERE name IS NULL";

  private static final String POSTGRESQL_DELETE_PENDING =
      "DELETE FROM actormesh_pending WHERE ctid = ANY (ARRAY(SELECT ctid FROM actormesh_pending"
          + (" WHERE consumer_id = ?" + PendingKeys.IN_ORDER + " LIMIT " + ROWS + "))");

  private static final String H2_DELETE_PENDING =
      "DELETE FROM actormesh_pending WHERE consumer_id = ? FETCH FIRST " + ROWS + " ROWS ONLY";

  private static final String DELETE_CONSUMER =
      "DELETE FROM actormesh_consumer WHERE id = ? AND (SELECT 1 FROM actormesh_pending"
          + (" WHERE consumer_id = ?" + PendingKeys.IN_ORDER + " LIMIT 1) IS NULL");

  private static final String NEXT_DEFERRED =
      "SELECT persistence_id, sequence_number FROM actormesh_deferred_deletion"
          + " WHERE persistence_id > ? ORDER BY persistence_id, sequence_number LIMIT 1";

  private static final String LAST_DEFERRED =
      "SELECT max(sequence_number) FROM actormesh_deferred_deletion"
          + " WHERE persistence_id = ? AND sequence_number BETWEEN ? AND ?";

  private static final String DELETE_DEFERRED =
      "DELETE FROM actormesh_deferred_deletion"
          + " WHERE persistence_id = ? AND sequence_number BETWEEN ? AND ?";

  private static final String DELETE_EVENTS =
      "DELETE FROM {event_journal}"
          + " WHERE {persistenceId} = ? AND {sequenceNumber} BETWEEN ? AND ? AND {deleted}";

  /** The lowest event of a persistence ID whose deletion was deferred. */
  private record Deferred(String persistenceId, long sequenceNumber) {}

  private final String deletePendingSql;
  private final String deleteEventsSql;
  private final OpenWriters writers;
  private final InstantSource clock;

  /** The last persistence ID whose deferred deletions were examined in the current pass. */
  private volatile String afterId = "";

  ConsumerCleanUp(
      Database database, SqlTemplate journal, OpenWriters writers, InstantSource clock) {
    this.deletePendingSql =
        database == Database.POSTGRESQL ? POSTGRESQL_DELETE_PENDING : H2_DELETE_PENDING;
    this.deleteEventsSql = journal.expand(DELETE_EVENTS);
    this.writers = writers;
    this.clock = clock;
  }

  /** Implements {@link ConsumerStore#cleanUp}. */
  boolean run(Connection connection) throws SQLException {
    Instant deadline = clock.instant().plus(MAX_WORK_TIME);
    for (int id : Jdbc.query(connection, RETIRED, row -> row.getInt(1))) {
      // A write that began before the retirement can still add a row.
      boolean writersEnded = writers.haveEnded(connection, id + "/retired");
      while (Jdbc.update(connection, deletePendingSql, id) == ROWS) {
        if (clock.instant().isAfter(deadline)) {
          return true;
        }
      }
      if (writersEnded) {
        Jdbc.update(connection, DELETE_CONSUMER, id, id);
      }
    }
    return finishDeletions(connection, deadline);
  }

  private boolean finishDeletions(Connection connection, Instant deadline) throws SQLException {
    List<RegisteredConsumer> consumers = ConsumerRegistry.all(connection);
    boolean deleted = false;
    while (clock.instant().isBefore(deadline)) {
      Optional<Deferred> next =
          Jdbc.first(
              connection,
              NEXT_DEFERRED,
              row -> new Deferred(row.getString(1), row.getLong(2)),
              afterId);
      if (next.isEmpty()) {
        afterId = "";
        return false;
      }
      String id = next.get().persistenceId();
      long first = next.get().sequenceNumber();
      long last = Math.min(first + ROWS, lowestNeeded(connection, consumers, id) - 1);
      if (last < first) {
        afterId = id;
      } else {
        deleted |= Connections.inTransaction(connection, tx -> delete(tx, id, first, last));
      }
    }
    // A pass that only finds retained events must not keep the caller busy.
    return deleted;
  }

  /** Returns the lowest sequence number that any consumer still needs. */
  static long lowestNeeded(
      Connection connection, List<RegisteredConsumer> consumers, String id) throws SQLException {
    long lowest = Long.MAX_VALUE;
    for (RegisteredConsumer consumer : consumers) {
      if (id.startsWith(consumer.source().idPrefix())) {
        if (!consumer.active()) {
          return 0;
        }
        Optional<PendingKey> pending =
            PendingKeys.first(connection, consumer, consumer.source().keyOf(id));
        lowest = Math.min(lowest, pending.map(PendingKey::first).orElse(Long.MAX_VALUE));
      }
    }
    return lowest;
  }

  private boolean delete(Connection transaction, String id, long first, long limit)
      throws SQLException {
    // Stop at the last deferred event. The next row may be the marker that the journal keeps to
    // remember the entity's highest sequence number.
    long last =
        Jdbc.query(transaction, LAST_DEFERRED, row -> row.getLong(1), id, first, limit).get(0);
    // If a new consumer needs one of these events, the trigger defers its deletion again.
    Jdbc.update(transaction, DELETE_DEFERRED, id, first, last);
    return Jdbc.update(transaction, deleteEventsSql, id, first, last) > 0;
  }
}
