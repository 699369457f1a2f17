package io.actormesh.state.consumer;

import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.row.Tombstones;
import io.actormesh.state.sql.ByteLimit;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.EachRow;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.serialization.Serialization;
import org.jspecify.annotations.Nullable;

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
   * upper bound, because every event after a pending event is pending too. It omits the payloads of
   * the events {@code ?8} to {@code ?9}, which the node has in memory.
   */
  private static final String SELECT =
      "SELECT {sequenceNumber}, {writer}, {writeTimestamp}, {eventSerId}, {eventSerManifest},"
          + " CASE WHEN {sequenceNumber} NOT BETWEEN ?8 AND ?9"
          + (" OR {eventSerId} = " + Tombstones.SERIALIZER + " THEN {eventPayload} END AS payload,")
          + (" (SELECT last_number" + FIRST_ROW + " AS end_of_range")
          + ", {adapterManifest}, {metaSerId}, {metaSerManifest}, {metaPayload}, "
          + (ByteLimit.sizeOf("{eventPayload}") + " AS payload_size")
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

  /**
   * An event, and the last sequence number of the first pending row.
   *
   * @param event null if its payload was omitted, but the event in memory is another one
   */
  private record Row(@Nullable StoredEvent event, long sequenceNumber, long endOfFirstRange) {}

  private final NumberedSql select;
  private final NumberedSql selectLimited;
  private final EachRow selectSmall;
  private final Serialization serialization;

  PendingEvents(Database database, SqlTemplate journal, Serialization serialization) {
    this.selectSmall = EachRow.query(database, "varchar bigint", journal.expand(SELECT_SMALL));
    this.select = new NumberedSql(journal.expand(SELECT));
    this.selectLimited =
        new NumberedSql(
            journal.expand(
                ByteLimit.upToSize(PAGE_BYTES, SELECT, "payload_size", "{sequenceNumber}")));
    this.serialization = serialization;
  }

  /**
   * Implements {@link ConsumerStore#events}.
   *
   * @param known the consecutive events that the result may reuse, or null if no other consumer
   *     will receive the result
   */
  List<StoredEvent> read(
      Connection connection,
      RegisteredConsumer consumer,
      String key,
      EventPosition after,
      int limit,
      @Nullable NavigableMap<Long, StoredEvent> known)
      throws SQLException {
    List<Row> rows = select(connection, consumer, key, after, limit, known);
    if (rows.isEmpty() && after.equals(EventPosition.START)) {
      Optional<Long> pending = PendingKeys.firstNumber(connection, consumer, key);
      if (pending.isPresent()) {
        // Usually the event has committed between the two queries.
        rows = select(connection, consumer, key, after, limit, known);
        if (rows.isEmpty() && pending.equals(PendingKeys.firstNumber(connection, consumer, key))) {
          throw missing(consumer, key, pending.get());
        }
      }
    }
    if (!rows.isEmpty() && rows.get(0).sequenceNumber() > rows.get(0).endOfFirstRange()) {
      throw missing(consumer, key, rows.get(0).endOfFirstRange());
    }
    List<StoredEvent> events = rows.stream().map(Row::event).filter(Objects::nonNull).toList();
    return events.size() == rows.size()
        ? events
        : read(connection, consumer, key, after, limit, Collections.emptyNavigableMap());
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
                : Optional.of(toEvent(row, source.keyOf(row.getString(7)), false));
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

  private Row toRow(ResultSet row, String key, @Nullable NavigableMap<Long, StoredEvent> known)
      throws SQLException {
    long number = row.getLong(1);
    if (known == null || !isOmitted(row, known)) {
      return new Row(toEvent(row, key, known != null), number, row.getLong(7));
    }
    StoredEvent event = known.get(number);
    boolean same =
        event != null
            && event.key().equals(key)
            && event.writer().equals(row.getString(2))
            && event.time().toEpochMilli() == row.getLong(3)
            && event.size() == row.getInt(12);
    return new Row(same ? event : null, number, row.getLong(7));
  }

  private static boolean isOmitted(ResultSet row, NavigableMap<Long, StoredEvent> known)
      throws SQLException {
    long number = row.getLong(1);
    return known.floorKey(number) != null
        && number <= known.lastKey()
        && row.getInt(4) != Tombstones.SERIALIZER;
  }

  private StoredEvent toEvent(ResultSet row, String key, boolean shared) throws SQLException {
    return Value.from(row, 4)
        .toEvent(
            key,
            row.getLong(1),
            row.getString(2),
            row.getLong(3),
            row.getString(8),
            row.getObject(9) == null ? null : Value.from(row, 9),
            serialization,
            shared);
  }

  private List<Row> select(
      Connection connection,
      RegisteredConsumer consumer,
      String key,
      EventPosition after,
      int limit,
      @Nullable NavigableMap<Long, StoredEvent> known)
      throws SQLException {
    EventSource source = consumer.source();
    NumberedSql sql = limit == 1 ? select : selectLimited;
    return Jdbc.query(
        connection,
        sql.text(),
        row -> toRow(row, key, known),
        sql.arguments(
            consumer.id(),
            source.partitionOf(key),
            key,
            source.persistenceId(key),
            after.sequenceNumber(),
            after.writer(),
            limit,
            known == null || known.isEmpty() ? 0L : known.firstKey(),
            known == null || known.isEmpty() ? -1L : known.lastKey()));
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
