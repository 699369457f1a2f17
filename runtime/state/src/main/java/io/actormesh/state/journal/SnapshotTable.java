package io.actormesh.state.journal;

import com.typesafe.config.Config;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.LazySql;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.serialization.Serialization;
import org.jspecify.annotations.Nullable;
import scala.Option;

/** Read access to the JDBC plugin's snapshot table. All methods block. */
public final class SnapshotTable {

  /** A snapshot in its serialized form. */
  public record Row(
      String persistenceId,
      long sequenceNumber,
      long created,
      Value state,
      @Nullable Value metadata) {

    /** Deserializes the snapshot. Exceptions from the serializer are propagated. */
    SelectedSnapshot read(Serialization serialization, Drift drift) {
      Option<Object> meta = Option.apply(metadata == null ? null : metadata.read(serialization));
      return new SelectedSnapshot(
          new SnapshotMetadata(persistenceId, sequenceNumber, created, meta),
          state.read(serialization, drift));
    }
  }

  /**
   * The starting point of a recovery.
   *
   * @param highest the highest sequence number in the journal, or {@link JournalTable#WRITE_OPEN}
   *     if it is unknown
   */
  record Latest(Optional<Row> snapshot, long highest) {}

  private static final String SELECT_LATEST =
      """
      SELECT s.*, k.place, %s
        FROM unnest([varchar]) WITH ORDINALITY AS k(id, place)
          LEFT JOIN LATERAL (SELECT {sequenceNumber}, {created},
              {snapshotSerId}, {snapshotSerManifest}, {snapshotPayload},
              {metaSerId}, {metaSerManifest}, {metaPayload}
            FROM {snapshot} WHERE {persistenceId} = k.id
            ORDER BY {sequenceNumber} DESC LIMIT 1) s ON true
      """;

  private static final String SELECT_HIGHEST =
      "(SELECT max({sequenceNumber}) FROM {event_journal} WHERE {persistenceId} = k.id)";

  /** H2 reads an index in order only if the query sorts by all of its columns. */
  private static final String SELECT_MATCHING =
      """
      SELECT {sequenceNumber}, {created}, {snapshotSerId}, {snapshotSerManifest}, {snapshotPayload},
          {metaSerId}, {metaSerManifest}, {metaPayload}
        FROM {snapshot} WHERE {persistenceId} = ? AND {sequenceNumber} <= ? AND {created} <= ?
        ORDER BY {persistenceId} DESC, {sequenceNumber} DESC
      """;

  private static final String SELECT_NEXT =
      """
      SELECT {sequenceNumber}, {created}, {snapshotSerId}, {snapshotSerManifest}, {snapshotPayload},
          {metaSerId}, {metaSerManifest}, {metaPayload}
        FROM {snapshot} WHERE {persistenceId} = ? AND {sequenceNumber} > ?
        ORDER BY {persistenceId}, {sequenceNumber} LIMIT 1
      """;

  private static final String SELECT_LOWEST =
      "SELECT min({sequenceNumber}) FROM {snapshot} WHERE {persistenceId} = ?";

  private final LazySql selectLowest;
  private final LazySql selectNext;
  private final String selectLatest;
  private final boolean probesJournal;
  private final LazySql selectMatching;

  /**
   * Creates an instance that uses the table and column names in the plugin's {@code tables}
   * section.
   *
   * @param journalTables the tables of the journal to probe, or null
   */
  public SnapshotTable(Config tables, @Nullable Config journalTables) {
    SqlTemplate template = new SqlTemplate(tables, List.of("snapshot"));
    probesJournal = journalTables != null;
    if (journalTables == null) {
      selectLatest =
          template.expand(String.format(Locale.ROOT, SELECT_LATEST, JournalTable.WRITE_OPEN));
    } else {
      SqlTemplate journal = new SqlTemplate(journalTables, List.of("event_journal"));
      selectLatest =
          journal.expand(JournalSql.SELECT_OPEN_WRITES)
              + template.expand(SELECT_LATEST).replace("%s", journal.expand(SELECT_HIGHEST));
    }
    selectMatching = new LazySql(template, SELECT_MATCHING);
    selectNext = new LazySql(template, SELECT_NEXT);
    selectLowest = new LazySql(template, SELECT_LOWEST);
  }

  /** Returns the sequence number of an actor's oldest snapshot, or 0 if it has none. */
  long lowest(Connection connection, String id) throws SQLException {
    return Jdbc.query(connection, selectLowest.on(connection), row -> row.getLong(1), id).get(0);
  }

  /** Returns an actor's latest snapshot that does not exceed a sequence number and a timestamp. */
  Optional<Row> latest(Connection connection, String id, long maxSequenceNumber, long maxCreated)
      throws SQLException {
    String limit =
        Database.of(connection.getMetaData().getURL())
            .map(database -> database.limit(0, 1))
            .orElse("");
    try (PreparedStatement select =
        connection.prepareStatement(selectMatching.on(connection) + limit)) {
      // A driver that wraps another one can report an unknown URL.
      select.setMaxRows(1);
      return Jdbc.rows(select, row -> toRow(id, row), id, maxSequenceNumber, maxCreated).stream()
          .findFirst();
    }
  }

  /** Returns an actor's first snapshot after a sequence number. */
  public Optional<Row> next(Connection connection, String id, long after) throws SQLException {
    return Jdbc.first(connection, selectNext.on(connection), row -> toRow(id, row), id, after);
  }

  private static Row toRow(String id, ResultSet row) throws SQLException {
    return new Row(
        id,
        row.getLong(1),
        row.getLong(2),
        Value.from(row, 3),
        row.getObject(6) == null ? null : Value.from(row, 6));
  }

  /** Returns the latest snapshot of each actor, in the order of {@code ids}. Needs PostgreSQL. */
  List<Latest> latest(Connection connection, List<String> ids) throws SQLException {
    Latest[] results = new Latest[ids.size()];
    try (PreparedStatement select = connection.prepareStatement(selectLatest)) {
      Array array = connection.createArrayOf("varchar", ids.toArray(String[]::new));
      select.setArray(1, array);
      Set<Integer> open = Set.of();
      if (probesJournal) {
        select.setArray(2, array);
        open = JournalTable.openWrites(select);
      } else {
        select.execute();
      }
      try (ResultSet row = select.getResultSet()) {
        while (row.next()) {
          int index = row.getInt(9) - 1;
          results[index] =
              new Latest(
                  row.getObject(1) == null
                      ? Optional.empty()
                      : Optional.of(toRow(ids.get(index), row)),
                  open.contains(index) ? JournalTable.WRITE_OPEN : row.getLong(10));
        }
      }
    }
    return List.of(results);
  }
}
