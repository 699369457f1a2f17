package io.actormesh.state.journal;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.state.row.JournalRow;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.sql.ByteLimit;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Reads an actor's events in pages that are limited in rows and bytes. All methods block. */
public final class EventPages {

  /** The columns that {@link #toRow} reads. */
  static final String COLUMNS =
      "{sequenceNumber}, {writer}, {writeTimestamp}, {adapterManifest}, {eventSerId},"
          + " {eventSerManifest}, {eventPayload}, {metaSerId}, {metaSerManifest}, {metaPayload}";

  /** H2 reads an index in order only if the query sorts by all of its columns. */
  private static final String PAGE =
      ("SELECT " + COLUMNS + " FROM {event_journal}")
          + " WHERE {persistenceId} = ? AND {sequenceNumber} BETWEEN ? AND ? AND NOT {deleted}"
          + " ORDER BY {persistenceId}, {sequenceNumber} LIMIT ?";

  private final String firstSql;
  private final String laterSql;

  public EventPages(SqlTemplate journal) {
    firstSql = journal.expand(upTo(PacedReplays.FIRST_PAGE_BYTES, PAGE));
    laterSql = journal.expand(upTo(PacedReplays.PAGE_BYTES, PAGE));
  }

  /** Returns a query that ends a page of events at a size. */
  static String upTo(int bytes, String page) {
    return ByteLimit.upTo(bytes, page, "{eventPayload}", "{sequenceNumber}");
  }

  /** Returns at least one event of an inclusive range, unless the range has none. */
  List<JournalRow> read(Connection connection, Replay replay, int maxRows) throws SQLException {
    return Jdbc.query(
        connection,
        replay.hasStarted() ? laterSql : firstSql,
        row -> toRow(replay.id, row),
        replay.id,
        replay.next(),
        replay.to,
        replay.limit(maxRows));
  }

  /** Returns a full page of an inclusive range. */
  public List<JournalRow> read(Connection connection, String id, long from, long to, int maxRows)
      throws SQLException {
    return Jdbc.query(connection, laterSql, row -> toRow(id, row), id, from, to, maxRows);
  }

  static JournalRow toRow(String id, ResultSet row) throws SQLException {
    return new JournalRow(
        id,
        row.getLong(1),
        row.getString(2),
        row.getLong(3),
        requireNonNullElse(row.getString(4), ""),
        Value.from(row, 5),
        row.getObject(8) == null ? null : Value.from(row, 8),
        List.of());
  }
}
