package io.actormesh.state.consumer;

import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.row.Deletions;
import io.actormesh.state.row.IdRanges;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.row.TopicBackfill;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Marks the events that precede a consumer's registration as pending, with one row for each key.
 *
 * <p>It requires that every transaction that could have missed the registration has ended, and that
 * the consumer has acknowledged nothing. The events to add are then exactly those below the key's
 * lowest pending event.
 */
final class Backfill {

  /** The number of persistence IDs in one step, or of journal rows if no index has their range. */
  private static final int ROWS = 1000;

  /**
   * The query for the next persistence IDs. It does not filter by prefix, because it serves tables
   * in which the IDs with one prefix are not adjacent.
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

  private static final String H2_RANGE =
      "SELECT {persistenceId} FROM {event_journal} WHERE {persistenceId} > ?1 AND {persistenceId} < ?2"
          + " ORDER BY {persistenceId} LIMIT ?3";

  private static final String SAVE =
      "UPDATE actormesh_consumer SET backfill_after = ?, incomplete_keys = incomplete_keys + ?"
          + " WHERE id = ?";

  /**
   * This position is in the collation of the range, unlike the one in {@code backfill_after}, so it
   * has its own column.
   */
  private static final String SAVE_IN_RANGE =
      "UPDATE actormesh_consumer SET repartition_after = ?, backfill_after = ?,"
          + " incomplete_keys = incomplete_keys + ? WHERE id = ?";

  private final boolean postgres;
  private final SqlTemplate journal;
  private final NumberedSql rangeSql;
  private final String idsSql;
  private final NumberedSql insert;
  private final PendingKeys pending;
  private final TopicBackfill topics;

  Backfill(Database database, SqlTemplate journal, PendingKeys pending) {
    this.postgres = database == Database.POSTGRESQL;
    this.journal = journal;
    this.rangeSql =
        new NumberedSql(
            postgres ? IdRanges.query(journal, "event_journal") : journal.expand(H2_RANGE));
    this.idsSql = journal.expand(IDS);
    this.insert = new NumberedSql(journal.expand(INSERT));
    this.pending = pending;
    this.topics = new TopicBackfill(journal);
  }

  /**
   * Backfills the next page of persistence IDs, and stores the progress.
   *
   * @param afterId the position of a scan of the whole journal
   * @param afterInRange the position of a scan of the source's range, or an empty string
   */
  void step(
      Connection transaction,
      RegisteredConsumer consumer,
      String afterId,
      String afterInRange,
      Instant now)
      throws SQLException {
    if (TopicBackfill.isMarker(afterId)) {
      topics.step(transaction, consumer, afterId, afterInRange, now);
      return;
    }
    String prefix = consumer.source().idPrefix();
    Optional<String> limit = IdRanges.limit(prefix);
    if (limit.isPresent()
        && (!postgres || IdRanges.isIndexed(transaction, journal, "event_journal"))) {
      List<String> ids =
          IdRanges.read(
              transaction,
              rangeSql,
              afterInRange.isEmpty() ? prefix : afterInRange,
              limit.get(),
              ROWS);
      long incomplete = add(transaction, consumer, ids, now);
      boolean last = ids.size() < ROWS;
      Jdbc.update(
          transaction,
          SAVE_IN_RANGE,
          last ? "" : ids.get(ROWS - 1),
          last ? null : afterId,
          incomplete,
          consumer.id());
    } else {
      List<String> ids = Jdbc.strings(transaction, idsSql, afterId);
      String cursor = ids.size() < ROWS ? null : ids.get(ROWS - 1);
      Jdbc.update(transaction, SAVE, cursor, add(transaction, consumer, ids, now), consumer.id());
    }
  }

  /**
   * Marks the events of the source's IDs as pending, and returns how many lack their first event.
   */
  private long add(
      Connection transaction, RegisteredConsumer consumer, List<String> ids, Instant now)
      throws SQLException {
    EventSource source = consumer.source();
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
    long complete = 0;
    for (PendingKey key : pending.first(transaction, consumer, keys).values()) {
      // A deletion marker replaces all earlier events.
      if (key.first() == 1
          || Deletions.follows(transaction, journal, source.persistenceId(key.key()), 0)) {
        complete++;
      }
    }
    return keys.size() - complete;
  }
}
