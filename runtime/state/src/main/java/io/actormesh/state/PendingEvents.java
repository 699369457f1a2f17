package io.actormesh.state;

import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.JournalRow.Value;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.serialization.Serialization;

/** The query for the pending events of one key. All methods block. */
final class PendingEvents {

  /** The number after the caller's position, or 0 if the journal has no event at that position. */
  private static final String START =
      """
      coalesce((SELECT {sequenceNumber} + 1 FROM {event_journal}
        WHERE {persistenceId} = ?4 AND {sequenceNumber} = ?5 AND {writer} = ?6), 0)\
      """;

  private static final String FIRST_ROW =
      " FROM actormesh_pending WHERE consumer_id = ?1 AND partition_id = ?2 AND entity_key = ?3"
          + (" AND last_number >= " + START + PendingKeys.IN_ORDER + " LIMIT 1)");

  /**
   * One statement, so that it never combines rows from before and after an erasure. It needs no
   * upper bound, because every event after a pending event is pending too.
   */
  private static final String SELECT =
      "SELECT {sequenceNumber}, {writer}, {writeTimestamp}, {eventSerId}, {eventSerManifest},"
          + (" {eventPayload}, (SELECT last_number" + FIRST_ROW + " AS end_of_range")
          + ", {adapterManifest}, {metaSerId}, {metaSerManifest}, {metaPayload}"
          + " FROM {event_journal} WHERE {persistenceId} = ?4 AND"
          + " {sequenceNumber} >="
          + (" (SELECT greatest(first_number, " + START + ")" + FIRST_ROW)
          + " ORDER BY {persistenceId}, {sequenceNumber} LIMIT ?7";

  /** The query for two events, with the columns of {@link #SELECT}. A large payload is null. */
  private static final String SELECT_SMALL =
      """
      SELECT {sequenceNumber}, {writer}, {writeTimestamp}, {eventSerId}, {eventSerManifest},
          CASE WHEN octet_length({eventPayload}) <= 16384 THEN {eventPayload} END, {persistenceId},
          {adapterManifest}, {metaSerId}, {metaSerManifest}, {metaPayload}
        FROM {event_journal} WHERE {persistenceId} = ?1 AND {sequenceNumber} >= ?2
        ORDER BY {persistenceId}, {sequenceNumber} LIMIT 2\
      """;

  private static final int PAGE_BYTES = 1 << 20;

  /** An event, and the last sequence number of the first pending row. */
  private record Row(StoredEvent event, long endOfFirstRange) {}

  private final NumberedSql select;
  private final NumberedSql selectLimited;
  private final EachRow selectSmall;
  private final Serialization serialization;

  PendingEvents(Database database, SqlTemplate journal, Serialization serialization) {
    this.selectSmall = EachRow.query(database, "varchar bigint", journal.expand(SELECT_SMALL));
    this.select = new NumberedSql(journal.expand(SELECT));
    this.selectLimited = new NumberedSql(journal.expand(EventPages.upTo(PAGE_BYTES, SELECT)));
    this.serialization = serialization;
  }

  /** Implements {@link ConsumerStore#events}. */
  List<StoredEvent> read(
      Connection connection,
      RegisteredConsumer consumer,
      String key,
      EventPosition after,
      int limit)
      throws SQLException {
    List<Row> rows = select(connection, consumer, key, after, limit);
    if (rows.isEmpty() && after.equals(EventPosition.START)) {
      Optional<Long> pending = PendingKeys.firstNumber(connection, consumer, key);
      if (pending.isPresent()) {
        // Usually the event has committed between the two queries.
        rows = select(connection, consumer, key, after, limit);
        if (rows.isEmpty() && pending.equals(PendingKeys.firstNumber(connection, consumer, key))) {
          throw missing(consumer, key, pending.get());
        }
      }
    }
    if (!rows.isEmpty() && rows.get(0).event().sequenceNumber() > rows.get(0).endOfFirstRange()) {
      throw missing(consumer, key, rows.get(0).endOfFirstRange());
    }
    return rows.stream().map(Row::event).toList();
  }

  /** Implements {@link LaneStore#events}. */
  Map<String, List<StoredEvent>> readSmall(
      Connection connection, RegisteredConsumer consumer, List<PendingKey> keys)
      throws SQLException {
    EventSource source = consumer.source();
    List<Object[]> starts =
        keys.stream().map(it -> new Object[] {source.persistenceId(it.key()), it.first()}).toList();
    Jdbc.RowReader<Optional<StoredEvent>> reader =
        row ->
            row.getBytes(6) == null
                ? Optional.empty()
                : Optional.of(toEvent(row, source.keyOf(row.getString(7))));
    Map<String, List<StoredEvent>> events = new HashMap<>();
    Set<String> omitted = new HashSet<>();
    for (EachRow.Result<Optional<StoredEvent>> row : selectSmall.read(connection, starts, reader)) {
      PendingKey pending = keys.get(row.index());
      List<StoredEvent> page = events.computeIfAbsent(pending.key(), key -> new ArrayList<>());
      row.value()
          .filter(event -> !page.isEmpty() || event.sequenceNumber() == pending.first())
          .ifPresentOrElse(page::add, () -> omitted.add(pending.key()));
    }
    events.keySet().removeAll(omitted);
    return events;
  }

  private StoredEvent toEvent(ResultSet row, String key) throws SQLException {
    return Value.from(row, 4)
        .toEvent(
            key,
            row.getLong(1),
            row.getString(2),
            row.getLong(3),
            row.getString(8),
            row.getObject(9) == null ? null : Value.from(row, 9),
            serialization);
  }

  private List<Row> select(
      Connection connection,
      RegisteredConsumer consumer,
      String key,
      EventPosition after,
      int limit)
      throws SQLException {
    EventSource source = consumer.source();
    NumberedSql sql = limit == 1 ? select : selectLimited;
    return Jdbc.query(
        connection,
        sql.text(),
        row -> new Row(toEvent(row, key), row.getLong(7)),
        sql.arguments(
            consumer.id(),
            source.partitionOf(key),
            key,
            source.persistenceId(key),
            after.sequenceNumber(),
            after.writer(),
            limit));
  }

  private static IllegalStateException missing(
      RegisteredConsumer consumer, String key, long sequenceNumber) {
    return new IllegalStateException(
        String.format(
            Locale.ROOT,
            "Event %d of %s is pending for the consumer '%s', but is missing from the journal."
                + " Restore the event from a backup, or skip it",
            sequenceNumber,
            consumer.source().persistenceId(key),
            consumer.name()));
  }
}
