package io.actormesh.state.consumer;

import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.journal.EventDeletion;
import io.actormesh.state.row.ConsumerRegistry;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.RowRange;
import io.actormesh.state.sql.Signals;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Deletes the pending rows and lanes of retired consumers, and the events whose deletion had to
 * wait for a consumer. Several nodes may run it concurrently. All methods block.
 */
final class ConsumerCleanUp {

  private static final Duration MAX_WORK_TIME = Duration.ofSeconds(1);

  /** The maximum number of pending rows that one statement deletes. */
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
      "SELECT persistence_id FROM actormesh_deferred_deletion"
          + " WHERE persistence_id > ? ORDER BY persistence_id LIMIT 1";

  private final Database database;
  private final String deletePendingSql;
  private final EventDeletion deletion;
  private final OpenWriters writers;
  private final InstantSource clock;

  /** The last persistence ID whose deferred deletions were examined in the current pass. */
  private volatile String afterId = "";

  ConsumerCleanUp(
      Database database, SqlTemplate journal, OpenWriters writers, InstantSource clock) {
    this.deletePendingSql =
        database == Database.POSTGRESQL ? POSTGRESQL_DELETE_PENDING : H2_DELETE_PENDING;
    this.database = database;
    this.deletion = new EventDeletion(journal);
    this.writers = writers;
    this.clock = clock;
  }

  /** Returns a value if the last check has found nothing to delete. */
  static Optional<String> idleSignal(Signals signals) {
    return Signals.join(
        List.of(
            signals.readIfAccessible(
                "actormesh_consumer", "SELECT 1 WHERE NOT EXISTS (" + RETIRED + ")"),
            signals.readIfAccessible(
                "actormesh_deferred_deletion",
                "SELECT 1 WHERE (SELECT min(persistence_id) FROM actormesh_deferred_deletion) IS NULL")));
  }

  /** Implements {@link ConsumerStore#cleanUp}. */
  boolean run(Connection connection) throws SQLException {
    Instant deadline = clock.instant().plus(MAX_WORK_TIME);
    for (int id : Jdbc.query(connection, RETIRED, row -> row.getInt(1))) {
      // A write that began before the retirement can still add a row.
      boolean writersEnded = writers.haveEnded(connection, id + "/retired");
      while (IndexOrder.run(connection, database, it -> Jdbc.update(it, deletePendingSql, id))
              == ROWS
          || Jdbc.inTransaction(connection, transaction -> deleteLanes(transaction, id))) {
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

  /** Deletes a step of a consumer's lanes, and returns whether more remain. */
  private boolean deleteLanes(Connection transaction, int id) throws SQLException {
    if (!Tables.existsInTransaction(transaction, "actormesh_lane")) {
      return false;
    }
    var lanes = new RowRange("actormesh_lane", List.of("consumer_id"), List.of(id), "lane");
    Optional<Object> bound = IndexOrder.run(transaction, database, it -> lanes.bound(it, database));
    var unused =
        bound.isEmpty()
            ? lanes.deleteAll(transaction)
            : lanes.delete(transaction, "<", bound.get());
    return bound.isPresent();
  }

  private boolean finishDeletions(Connection connection, Instant deadline) throws SQLException {
    List<RegisteredConsumer> consumers = ConsumerRegistry.all(connection);
    boolean deleted = false;
    while (clock.instant().isBefore(deadline)) {
      List<String> next = Jdbc.strings(connection, NEXT_DEFERRED, afterId);
      if (next.isEmpty()) {
        afterId = "";
        return false;
      }
      if (deletion.resume(connection, consumers, next.get(0))) {
        deleted = true;
      } else {
        afterId = next.get(0);
      }
    }
    // A pass that only finds retained events must not keep the caller busy.
    return deleted;
  }
}
