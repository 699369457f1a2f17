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

  /** The size up to which a payload arrives with its claim. */
  private static final int SMALL_BYTES = 16384;

  /**
   * The query for two events, with the columns of {@link #SELECT}. It omits large payloads, and
   * those of the events {@code ?3} to {@code ?4}.
   */
  private static final String SELECT_SMALL =
      "SELECT {sequenceNumber}, {writer}, {writeTimestamp}, {eventSerId}, {eventSerManifest},"
          + (" CASE WHEN octet_length({eventPayload}) <= " + SMALL_BYTES)
          + " AND ({sequenceNumber} NOT BETWEEN ?3 AND ?4"
          + (" OR {eventSerId} = " + Tombstones.SERIALIZER + ") THEN {eventPayload} END,")
          + " {persistenceId}, {adapterManifest}, {metaSerId}, {metaSerManifest}, {metaPayload},"
          + " octet_length({eventPayload})"
          + " FROM {event_journal} WHERE {persistenceId} = ?1 AND {sequenceNumber} >= ?2"
          + " ORDER BY {persistenceId}, {sequenceNumber} LIMIT 2";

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
    this.selectSmall =
        EachRow.query(database, "varchar bigint bigint bigint", journal.expand(SELECT_SMALL));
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

  /**
   * Implements {@link LaneStore#events}, but returns the events by persistence ID.
   *
   * @param known the consecutive events that the result may reuse, for each persistence ID whose
   *     events other consumers will receive
   */
  Map<String, List<StoredEvent>> readSmall(
      Connection connection,
      EventSource source,
      List<PendingKey> keys,
      Map<String, NavigableMap<Long, StoredEvent>> known)
      throws SQLException {
    List<String> ids = keys.stream().map(it -> source.persistenceId(it.key())).toList();
    List<Object[]> starts = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      NavigableMap<Long, StoredEvent> reusable = known.get(ids.get(i));
      starts.add(
          new Object[] {ids.get(i), keys.get(i).first(), firstOf(reusable), lastOf(reusable)});
    }
    Jdbc.RowReader<Optional<StoredEvent>> reader =
        row -> {
          String id = row.getString(7);
          return row.getLong(12) > SMALL_BYTES
              ? Optional.empty()
              : Optional.ofNullable(findEvent(row, source.keyOf(id), known.get(id)));
        };
    Map<String, List<StoredEvent>> events = new HashMap<>();
    Set<String> omitted = new HashSet<>();
    for (EachRow.Result<Optional<StoredEvent>> row : selectSmall.read(connection, starts, reader)) {
      String id = ids.get(row.index());
      long first = keys.get(row.index()).first();
      List<StoredEvent> page = events.computeIfAbsent(id, any -> new ArrayList<>());
      row.value()
          .filter(event -> !page.isEmpty() || event.sequenceNumber() == first)
          .ifPresentOrElse(page::add, () -> omitted.add(id));
    }
    events.keySet().removeAll(omitted);
    return events;
  }

  /** Returns a row's event, or null if its payload was omitted for a different event in memory. */
  private @Nullable StoredEvent findEvent(
      ResultSet row, String key, @Nullable NavigableMap<Long, StoredEvent> known)
      throws SQLException {
    if (known == null || !isOmitted(row, known)) {
      return toEvent(row, key, known != null);
    }
    StoredEvent event = known.get(row.getLong(1));
    boolean same =
        event != null
            && event.key().equals(key)
            && event.writer().equals(row.getString(2))
            && event.time().toEpochMilli() == row.getLong(3)
            && event.size() == row.getInt(12);
    return same ? event : null;
  }

  private static long firstOf(@Nullable NavigableMap<Long, StoredEvent> known) {
    return known == null || known.isEmpty() ? 0 : known.firstKey();
  }

  private static long lastOf(@Nullable NavigableMap<Long, StoredEvent> known) {
    return known == null || known.isEmpty() ? -1 : known.lastKey();
  }

  private static boolean isOmitted(ResultSet row, NavigableMap<Long, StoredEvent> known)
      throws SQLException {
    long number = row.getLong(1);
    return number >= firstOf(known)
        && number <= lastOf(known)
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
        row -> new Row(findEvent(row, key, known), row.getLong(1), row.getLong(7)),
        sql.arguments(
            consumer.id(),
            source.partitionOf(key),
            key,
            source.persistenceId(key),
            after.sequenceNumber(),
            after.writer(),
            limit,
            firstOf(known),
            lastOf(known)));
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
