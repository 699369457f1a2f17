package io.actormesh.state.journal;

import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.row.ConsumerRegistry;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The deletion of events that consumers may still need. Such events are only marked as deleted,
 * which hides them from recovery. A row in {@code actormesh_deferred_deletion} requests the removal
 * of an entity's marked events up to a sequence number. All methods block.
 */
public final class EventDeletion {

  /** The maximum number of events that one step of a deferred deletion removes. */
  private static final int ROWS = 2000;

  private static final String MARK =
      "UPDATE {event_journal} SET {deleted} = TRUE"
          + " WHERE {persistenceId} = ? AND {sequenceNumber} <= ? AND NOT {deleted}";

  private static final String MARKED =
      " FROM {event_journal} WHERE {persistenceId} = ? AND {deleted}";

  private static final String LAST_MARKED =
      "SELECT max({sequenceNumber})" + MARKED + " AND {sequenceNumber} <= ?";

  private static final String FIRST_MARKED =
      "SELECT {sequenceNumber}"
          + MARKED
          + " AND {sequenceNumber} <= ? ORDER BY {persistenceId}, {sequenceNumber} LIMIT 1";

  private static final String DELETE = "DELETE" + MARKED + " AND {sequenceNumber} BETWEEN ? AND ?";

  private static final String LAST_DEFERRED =
      "SELECT max(sequence_number) FROM actormesh_deferred_deletion WHERE persistence_id = ?";

  private static final String DELETE_DEFERRED =
      "DELETE FROM actormesh_deferred_deletion WHERE persistence_id = ? AND sequence_number <= ?";

  private final String markSql;
  private final String lastMarkedSql;
  private final String firstMarkedSql;
  private final String deleteSql;

  public EventDeletion(SqlTemplate journal) {
    markSql = journal.expand(MARK);
    lastMarkedSql = journal.expand(LAST_MARKED);
    firstMarkedSql = journal.expand(FIRST_MARKED);
    deleteSql = journal.expand(DELETE);
  }

  /**
   * Deletes an entity's events up to a sequence number. The plugin's statements would have the same
   * effect, but would run the trigger for every retained event again in each deletion.
   */
  void deleteUpTo(Connection transaction, String id, long upTo) throws SQLException {
    Jdbc.update(transaction, markSql, id, upTo);
    // Like the plugin, keep the last marked event, which preserves the highest sequence number.
    long last =
        number(transaction, lastMarkedSql, id, number(transaction, lastMarkedSql, id, upTo) - 1);
    List<RegisteredConsumer> consumers =
        Tables.existsInTransaction(transaction, "actormesh_consumer")
            ? ConsumerRegistry.all(transaction)
            : List.of();
    long needed = lowestNeeded(transaction, consumers, id);
    Jdbc.update(transaction, deleteSql, id, 0L, Math.min(last, needed - 1));
    if (needed <= last) {
      // The trigger retains this event and requests the deferred deletion up to it.
      Jdbc.update(transaction, deleteSql, id, last, last);
      // If the events have been acknowledged in the meantime, the trigger has requested nothing.
      long stillNeeded = lowestNeeded(transaction, consumers, id);
      Jdbc.update(transaction, deleteSql, id, needed, Math.min(last, stillNeeded - 1));
    }
  }

  /** Performs one step of an entity's deferred deletion, and returns whether it made progress. */
  public boolean resume(Connection connection, List<RegisteredConsumer> consumers, String id)
      throws SQLException {
    long limit =
        Math.min(
            number(connection, LAST_DEFERRED, id), lowestNeeded(connection, consumers, id) - 1);
    long first = number(connection, firstMarkedSql, id, limit);
    long last = first == 0 ? limit : Math.min(limit, first + ROWS - 1);
    return Jdbc.inTransaction(
        connection,
        transaction -> {
          // If a new consumer needs one of these events, the trigger defers its deletion again.
          Jdbc.update(transaction, DELETE_DEFERRED, id, last);
          return first > 0 && Jdbc.update(transaction, deleteSql, id, first, last) > 0;
        });
  }

  /** Returns the lowest sequence number of an entity that any of the consumers still needs. */
  public static long lowestNeeded(
      Connection connection, List<RegisteredConsumer> consumers, String id) throws SQLException {
    long lowest = Long.MAX_VALUE;
    for (RegisteredConsumer consumer : consumers) {
      if (id.startsWith(consumer.source().idPrefix())) {
        if (!consumer.active()) {
          return 0;
        }
        Optional<Long> pending =
            PendingKeys.firstNumber(connection, consumer, consumer.source().keyOf(id));
        lowest = Math.min(lowest, pending.orElse(Long.MAX_VALUE));
      }
    }
    return lowest;
  }

  /** Runs a query for a sequence number, and returns 0 if there is none. */
  private static long number(Connection connection, String sql, Object... parameters)
      throws SQLException {
    return Jdbc.first(connection, sql, row -> row.getLong(1), parameters).orElse(0L);
  }
}
