package io.actormesh.state.row;

import io.actormesh.runtime.events.topic.TopicProtocol;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The {@code Backfill} of the messages that a topic has stored while a new subscription was waiting
 * for its registration. Until it ends, {@code backfill_after} holds a marker with the start of that
 * wait, so that any node can continue it.
 */
public final class TopicBackfill {

  private static final String MARKER_PREFIX = "$stored-after-1:";
  private static final Pattern MARKER = Pattern.compile(Pattern.quote(MARKER_PREFIX) + "-?\\d+");

  /** The number of keys in one step. */
  private static final int KEYS = 1000;

  private static final String PAGE =
      "SELECT {persistenceId}, max({writeTimestamp}) FROM {event_journal}"
          + " WHERE {persistenceId} > ? AND {persistenceId} < ?"
          + (" GROUP BY {persistenceId} ORDER BY {persistenceId} LIMIT " + KEYS);

  /** One statement, so that a concurrent write is visible either in both tables or in neither. */
  private static final String INSERT =
      """
      INSERT INTO actormesh_pending
          (consumer_id, partition_id, entity_key, first_number, last_number, since)
        SELECT ?1, ?2, ?3, min({sequenceNumber}), max({sequenceNumber}), ?5 FROM {event_journal}
          WHERE {persistenceId} = ?4 AND NOT {deleted} AND {writeTimestamp} > ?6
        AND {sequenceNumber} < coalesce(
            (SELECT first_number FROM actormesh_pending
              WHERE consumer_id = ?1 AND partition_id = ?2 AND entity_key = ?3
              ORDER BY consumer_id, partition_id, entity_key, last_number LIMIT 1),
            9223372036854775807)
          HAVING count(*) > 0\
      """;

  private static final String SAVE =
      "UPDATE actormesh_consumer SET repartition_after = ?, backfill_after = ? WHERE id = ?";

  private record Latest(String id, long millis) {}

  private final String page;
  private final NumberedSql insert;

  public TopicBackfill(SqlTemplate journal) {
    this.page = journal.expand(PAGE);
    this.insert = new NumberedSql(journal.expand(INSERT));
  }

  static String marker(Instant storedAfter) {
    return MARKER_PREFIX + storedAfter.toEpochMilli();
  }

  public static boolean isMarker(String backfillAfter) {
    return MARKER.matcher(backfillAfter).matches();
  }

  /**
   * Backfills the next page of keys, and stores the progress.
   *
   * @param afterId the last persistence ID of the previous page, or an empty string
   */
  public void step(
      Connection transaction,
      RegisteredConsumer consumer,
      String marker,
      String afterId,
      Instant now)
      throws SQLException {
    EventSource source = consumer.source();
    long storedAfter = Long.parseLong(marker.substring(MARKER_PREFIX.length()));
    List<Latest> ids =
        Jdbc.query(
            transaction,
            page,
            row -> new Latest(row.getString(1), row.getLong(2)),
            afterId.isEmpty() ? source.idPrefix() : afterId,
            TopicProtocol.idLimit(source.service()));
    List<Object[]> rows =
        ids.stream()
            .filter(
                latest ->
                    latest.millis() > storedAfter && latest.id().startsWith(source.idPrefix()))
            .map(latest -> source.keyOf(latest.id()))
            .map(
                key ->
                    insert.arguments(
                        consumer.id(),
                        source.partitionOf(key),
                        key,
                        source.persistenceId(key),
                        now.toEpochMilli(),
                        storedAfter))
            .toList();
    Jdbc.batch(transaction, insert.text(), rows);
    boolean last = ids.size() < KEYS;
    Jdbc.update(
        transaction, SAVE, last ? "" : ids.get(KEYS - 1).id(), last ? null : marker, consumer.id());
  }
}
