package io.actormesh.state;

import com.typesafe.config.Config;
import io.actormesh.runtime.state.StateDatabase.Row;
import io.actormesh.state.JournalRow.Value;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.apache.pekko.util.ByteString;

/**
 * Queries that list, read and delete the data that entities have stored in the JDBC plugin's
 * tables. All methods block.
 */
final class EntityTables {

  private static final String IDS =
      """
      (SELECT DISTINCT {persistenceId} AS id FROM {%s}
        WHERE {persistenceId} LIKE ? ESCAPE '!' AND {persistenceId} > ? ORDER BY 1 LIMIT ?)\
      """;

  private static final String EVENTS =
      """
      SELECT {sequenceNumber}, {writeTimestamp}, {eventSerId}, {eventSerManifest}, {eventPayload}
        FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber} >= ? AND NOT {deleted}
        ORDER BY {sequenceNumber} LIMIT ?\
      """;

  private static final String STATE =
      """
      SELECT {revision}, {stateTimestamp}, {stateSerId}, {stateSerManifest}, {statePayload}
        FROM {durable_state} WHERE {persistenceId} = ? AND {revision} >= ? LIMIT ?\
      """;

  private static final String DELETE = "DELETE FROM {%s} WHERE {persistenceId} = ?";

  private final List<String> idQueries = new ArrayList<>();
  private final List<String> readQueries = new ArrayList<>();
  private final List<String> deletes = new ArrayList<>();
  private final List<String> tables = new ArrayList<>();

  EntityTables(Config config, Database database, UnaryOperator<String> quote) {
    SqlTemplate journal =
        new SqlTemplate(config.getConfig("jdbc-journal.tables"), List.of("event_journal"), quote);
    SqlTemplate snapshots =
        new SqlTemplate(config.getConfig("jdbc-snapshot-store.tables"), List.of("snapshot"), quote);
    idQueries.add(journal.expand(String.format(Locale.ROOT, IDS, "event_journal")));
    readQueries.add(journal.expand(EVENTS));
    // The foreign key of the tag table cascades, so tags are deleted together with their events.
    deletes.add(journal.expand(String.format(Locale.ROOT, DELETE, "event_journal")));
    deletes.add(snapshots.expand(String.format(Locale.ROOT, DELETE, "snapshot")));
    tables.add(journal.expand("{event_journal}"));
    tables.add(snapshots.expand("{snapshot}"));
    if (!database.isMySqlDialect()) {
      SqlTemplate states =
          new SqlTemplate(
              config.getConfig("jdbc-durable-state-store.tables"), List.of("durable_state"), quote);
      idQueries.add(states.expand(String.format(Locale.ROOT, IDS, "durable_state")));
      readQueries.add(states.expand(STATE));
      deletes.add(states.expand(String.format(Locale.ROOT, DELETE, "durable_state")));
      tables.add(states.expand("{durable_state}"));
    }
  }

  List<String> ids(Connection connection, String prefix, String after, int limit)
      throws SQLException {
    // The IDs are merged and sorted in SQL, because the order must follow the database's collation.
    String sql =
        "SELECT id FROM (" + String.join(" UNION ", idQueries) + ") ids ORDER BY id LIMIT ?";
    List<Object> values = new ArrayList<>();
    String pattern = prefix.replaceAll("[!%_]", "!$0") + "%";
    idQueries.forEach(query -> values.addAll(List.of(pattern, after, limit)));
    values.add(limit);
    return Jdbc.strings(connection, sql, values.toArray());
  }

  List<Row> read(Connection connection, String id, long from, int limit) throws SQLException {
    List<Row> result = new ArrayList<>();
    for (String sql : readQueries) {
      result.addAll(Jdbc.query(connection, sql, EntityTables::toRow, id, from, limit));
    }
    return result;
  }

  /** Returns the quoted names of the tables. */
  List<String> names() {
    return List.copyOf(tables);
  }

  private static Row toRow(ResultSet rows) throws SQLException {
    Value value = Value.from(rows, 3);
    return new Row(
        rows.getLong(1),
        Instant.ofEpochMilli(rows.getLong(2)),
        value.serializer(),
        value.manifest(),
        ByteString.fromArrayUnsafe(value.bytes()));
  }

  int erase(Connection connection, String id) throws SQLException {
    int deleted = 0;
    for (String sql : deletes) {
      deleted += Jdbc.update(connection, sql, id);
    }
    return deleted;
  }
}
