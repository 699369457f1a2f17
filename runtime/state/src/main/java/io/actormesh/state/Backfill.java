package io.actormesh.state;

import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Marks the events that precede a consumer's registration as pending, with one row for each key.
 *
 * <p>It requires that every transaction that could have missed the registration has ended, and that
 * the consumer has acknowledged nothing. The events to add are then exactly those below the key's
 * lowest pending event.
 */
final class Backfill {

  /** The number of journal rows that one step scans for persistence IDs. */
  private static final int ROWS = 1000;

  /**
   * The query for the next persistence IDs. It does not filter by prefix, because the IDs with one
   * prefix are not adjacent in most collations.
   */
  private static final String IDS =
      "SELECT {persistenceId} FROM {event_journal} WHERE {persistenceId} > ?"
          + " ORDER BY {persistenceId} LIMIT "
          + ROWS;

  /**
   * One statement, so that a concurrent write is visible either in both tables or in neither. A
   * view also gets the events that are only marked as deleted, so that it sees a key without other
   * events.
   */
  private static final String INSERT =
      """
      INSERT INTO actormesh_pending
          (consumer_id, partition_id, entity_key, first_number, last_number, since)
        SELECT ?1, ?2, ?3, min({sequenceNumber}), max({sequenceNumber}), ?5 FROM {event_journal}
          WHERE {persistenceId} = ?4 AND (NOT {deleted} OR CAST(?6 AS BOOLEAN))
        AND {sequenceNumber} < coalesce(
            (SELECT first_number FROM actormesh_pending
              WHERE consumer_id = ?1 AND partition_id = ?2 AND entity_key = ?3
              ORDER BY consumer_id, partition_id, entity_key, last_number LIMIT 1),
            9223372036854775807)
          HAVING count(*) > 0\
      """;

  private static final String SAVE =
      "UPDATE actormesh_consumer SET backfill_after = ?, incomplete_keys = incomplete_keys + ?"
          + " WHERE id = ?";

  private final String idsSql;
  private final NumberedSql insert;
  private final PendingKeys pending;

  Backfill(SqlTemplate journal, PendingKeys pending) {
    this.idsSql = journal.expand(IDS);
    this.insert = new NumberedSql(journal.expand(INSERT));
    this.pending = pending;
  }

  /** Backfills the next page of persistence IDs, and stores the progress. */
  void step(Connection transaction, RegisteredConsumer consumer, String afterId, Instant now)
      throws SQLException {
    EventSource source = consumer.source();
    List<String> ids = Jdbc.strings(transaction, idsSql, afterId);
    List<String> keys =
        ids.stream()
            .distinct()
            .filter(id -> id.startsWith(source.idPrefix()))
            .map(source::keyOf)
            .toList();
    List<Object[]> rows = new ArrayList<>();
    for (String key : keys) {
      int partition = source.partitionOf(key);
      String id = source.persistenceId(key);
      rows.add(
          insert.arguments(
              consumer.id(),
              partition,
              key,
              id,
              now.toEpochMilli(),
              consumer.derivedTable().isPresent()));
    }
    Jdbc.batch(transaction, insert.text(), rows);
    long complete =
        pending.first(transaction, consumer, keys).values().stream()
            .filter(key -> key.first() == 1)
            .count();
    String cursor = ids.size() < ROWS ? null : ids.get(ROWS - 1);
    Jdbc.update(transaction, SAVE, cursor, keys.size() - complete, consumer.id());
  }
}
