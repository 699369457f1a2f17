package io.actormesh.state.consumer;

import io.actormesh.runtime.state.ConsumerRegistration.DerivedTable;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;

/** Makes the handled events of a key pending again. All methods block. */
record Redeliveries(SqlTemplate journal, InstantSource clock) {
  private static final String RANGE =
      "SELECT min({sequenceNumber}), max({sequenceNumber}) FROM {event_journal}"
          + " WHERE {persistenceId} = ? AND {sequenceNumber} >= ?";

  private static final String INSERT =
      "INSERT INTO actormesh_pending (consumer_id, partition_id, entity_key, first_number,"
          + " last_number, since, hidden_attempt) VALUES (?, ?, ?, ?, ?, ?, TRUE)";

  private record Range(long first, long last) {}

  /** Implements {@link io.actormesh.runtime.state.ConsumerStore#redeliver}. */
  long add(Connection transaction, RegisteredConsumer consumer, String key, long from)
      throws SQLException {
    DerivedTable view = consumer.derivedTable().orElse(null);
    if (from < 1 || (view != null && from != 1)) {
      throw new IllegalArgumentException(
          "sequenceNumber: " + from + " (expected: at least 1, and exactly 1 for a view)");
    }
    String id = consumer.source().persistenceId(key);
    Range stored =
        Jdbc.query(
                transaction,
                journal.expand(RANGE),
                row -> new Range(row.getLong(1), row.getLong(2)),
                id,
                from)
            .get(0);
    if (stored.first() != from) {
      throw new IllegalArgumentException(
          "The journal has no event "
              + from
              + " of "
              + id
              + ". List its events with 'meshctl entities events'");
    }
    long last =
        PendingKeys.firstNumber(transaction, consumer, key)
            .map(first -> first - 1)
            .orElse(stored.last());
    if (last < from) {
      return 0;
    }
    if (view != null) {
      Jdbc.update(
          transaction, "DELETE FROM " + view.table() + " WHERE " + view.keyColumn() + " = ?", key);
    }
    LaneRows.unassign(transaction, consumer, key);
    Jdbc.update(
        transaction,
        INSERT,
        consumer.id(),
        consumer.source().partitionOf(key),
        key,
        from,
        last,
        clock.millis());
    return last - from + 1;
  }
}
