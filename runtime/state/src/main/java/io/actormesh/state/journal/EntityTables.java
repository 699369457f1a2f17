package io.actormesh.state.journal;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.typesafe.config.Config;
import io.actormesh.runtime.state.DeletionMarker;
import io.actormesh.runtime.state.PrefixSample;
import io.actormesh.runtime.state.StateDatabase.Row;
import io.actormesh.state.row.Deletions;
import io.actormesh.state.row.IdRanges;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.row.Tombstones;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import io.actormesh.state.sql.RowRange;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Queries that list, read and delete the data that entities have stored in the JDBC plugin's
 * tables. All methods block.
 */
public final class EntityTables {

  private static final String IDS =
      """
      (SELECT DISTINCT {persistenceId} AS id FROM {%s}
        WHERE {persistenceId} LIKE ? ESCAPE '!' AND {persistenceId} > ? ORDER BY 1 LIMIT ?)\
      """;

  private static final String EVENTS =
      """
      SELECT {sequenceNumber}, {writeTimestamp}, {eventSerId}, {eventSerManifest}, {eventPayload}
        FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber} >= ? AND NOT {deleted}
        ORDER BY {persistenceId}, {sequenceNumber} LIMIT ?\
      """;

  private static final String STATE =
      """
      SELECT {revision}, {stateTimestamp}, {stateSerId}, {stateSerManifest}, {statePayload}
        FROM {durable_state} WHERE {persistenceId} = ? AND {revision} >= ? LIMIT ?\
      """;

  private static final String NEXT_ID =
      "SELECT {persistenceId}, {%s} FROM {%s} WHERE {persistenceId} > ? AND {persistenceId} > ? ORDER BY %s";

  private static final int MAX_SKIPPED_MARKERS = 10_000;

  /** The suffix with which a prefix sorts after its keys. */
  private static final String AFTER_KEYS = Character.toString(Character.MAX_CODE_POINT);

  private static final String DELETE = "DELETE FROM {%s} WHERE {persistenceId} = ?";

  /**
   * The stored size at which a page of events ends. It is twice the limit of 128 KiB that the admin
   * API applies to the JSON of a page.
   */
  private static final int PAGE_BYTES = 256 * 1024;

  public final Tombstones tombstones;
  public final SqlTemplate journal;

  private final Database database;
  private final SqlTemplate snapshots;
  private final @Nullable SqlTemplate states;
  private final List<String> rangeQueries = new ArrayList<>();
  private final List<String> idQueries = new ArrayList<>();
  private final List<String> nextIdQueries = new ArrayList<>();
  private final List<String> readQueries = new ArrayList<>();
  private final List<String> deletes = new ArrayList<>();
  private final List<String> tables = new ArrayList<>();

  public EntityTables(Config config, Database database, UnaryOperator<String> quote) {
    this.database = database;
    journal =
        new SqlTemplate(config.getConfig("jdbc-journal.tables"), List.of("event_journal"), quote);
    snapshots =
        new SqlTemplate(config.getConfig("jdbc-snapshot-store.tables"), List.of("snapshot"), quote);
    idQueries.add(journal.expand(String.format(Locale.ROOT, IDS, "event_journal")));
    rangeQueries.add(IdRanges.query(journal, "event_journal"));
    nextIdQueries.add(
        journal.expand(
            String.format(
                Locale.ROOT,
                NEXT_ID,
                "eventSerManifest",
                "event_journal",
                "{persistenceId}, {sequenceNumber}")));
    readQueries.add(journal.expand(EventPages.upTo(PAGE_BYTES, EVENTS)));
    // The foreign key of the tag table cascades, so tags are deleted together with their events.
    deletes.add(journal.expand(String.format(Locale.ROOT, DELETE, "event_journal")));
    deletes.add(snapshots.expand(String.format(Locale.ROOT, DELETE, "snapshot")));
    tables.add(journal.expand("{event_journal}"));
    tables.add(snapshots.expand("{snapshot}"));
    if (database.isMySqlDialect()) {
      states = null;
    } else {
      states =
          new SqlTemplate(
              config.getConfig("jdbc-durable-state-store.tables"), List.of("durable_state"), quote);
      idQueries.add(states.expand(String.format(Locale.ROOT, IDS, "durable_state")));
      rangeQueries.add(IdRanges.query(states, "durable_state"));
      nextIdQueries.add(
          states.expand(
              String.format(
                  Locale.ROOT, NEXT_ID, "stateSerManifest", "durable_state", "{persistenceId}")));
      readQueries.add(states.expand(STATE));
      deletes.add(states.expand(String.format(Locale.ROOT, DELETE, "durable_state")));
      tables.add(states.expand("{durable_state}"));
    }
    tombstones = new Tombstones(database, journal, states);
  }

  /** Returns a page of IDs that omits deleted entities. Only the last page is empty. */
  public List<String> ids(Connection connection, String prefix, String after, int limit)
      throws SQLException {
    List<String> page = storedIds(connection, prefix, after, limit);
    List<String> alive = Deletions.alive(connection, journal, page);
    while (alive.isEmpty() && !page.isEmpty()) {
      page = storedIds(connection, prefix, page.get(page.size() - 1), RowRange.STEP);
      alive = Deletions.alive(connection, journal, page);
    }
    return alive.subList(0, Math.min(limit, alive.size()));
  }

  private List<String> storedIds(Connection connection, String prefix, String after, int limit)
      throws SQLException {
    Optional<String> end = IdRanges.limit(prefix);
    if (end.isPresent()
        && database == Database.POSTGRESQL
        && IdRanges.isIndexed(connection, journal, "event_journal")
        && IdRanges.isIndexed(connection, requireNonNull(states), "durable_state")) {
      String union =
          "SELECT id FROM (("
              + String.join(") UNION (", rangeQueries)
              + ")) ids ORDER BY id LIMIT ?3";
      return IdRanges.read(connection, new NumberedSql(union), after, end.get(), limit);
    }
    // The IDs are merged and sorted in SQL, because the order must follow the database's collation.
    String sql =
        "SELECT id FROM (" + String.join(" UNION ", idQueries) + ") ids ORDER BY id LIMIT ?";
    List<Object> values = new ArrayList<>();
    String pattern = prefix.replaceAll("[!%_]", "!$0") + "%";
    idQueries.forEach(query -> values.addAll(List.of(pattern, after, limit)));
    values.add(limit);
    return Jdbc.strings(connection, sql, values.toArray());
  }

  public List<PrefixSample> samplePrefixes(Connection connection, String after, int limit)
      throws SQLException {
    List<PrefixSample> samples = new ArrayList<>();
    for (String sql : nextIdQueries) {
      String id = after;
      String endOfPrefix = after;
      for (int i = 0; i < limit; i++) {
        // The ID ensures progress if the collation does not sort the suffix last.
        Optional<PrefixSample> next =
            Jdbc.first(
                connection,
                sql + database.limit(0, 1),
                row -> new PrefixSample(row.getString(1), requireNonNullElse(row.getString(2), "")),
                id,
                endOfPrefix);
        if (next.isEmpty()) {
          break;
        }
        samples.add(
            next.get().manifest().equals(DeletionMarker.MANIFEST)
                ? withEvent(connection, next.get())
                : next.get());
        id = next.get().persistenceId();
        endOfPrefix = next.get().prefix() + AFTER_KEYS;
      }
    }
    return samples;
  }

  /** Replaces a deleted entity, whose marker names no service, with a live one of its prefix. */
  private PrefixSample withEvent(Connection connection, PrefixSample deleted) throws SQLException {
    return Jdbc.query(
            connection,
            nextIdQueries.get(0) + database.limit(0, MAX_SKIPPED_MARKERS),
            row -> new PrefixSample(row.getString(1), requireNonNullElse(row.getString(2), "")),
            deleted.prefix(),
            deleted.prefix())
        .stream()
        .filter(row -> row.prefix().equals(deleted.prefix()))
        .filter(row -> !row.manifest().equals(DeletionMarker.MANIFEST))
        .findFirst()
        .orElse(deleted);
  }

  public List<Row> read(Connection connection, String id, long from, int limit)
      throws SQLException {
    if (tombstones.exist(connection, id)) {
      throw new IllegalStateException(Tombstones.MESSAGE);
    }
    List<Row> result = new ArrayList<>();
    for (String sql : readQueries) {
      boolean isState = !sql.equals(readQueries.get(0));
      result.addAll(Jdbc.query(connection, sql, row -> toRow(row, isState), id, from, limit));
    }
    return result;
  }

  public RowRange events(String id) {
    return range(journal, "{event_journal}", id);
  }

  public RowRange snapshots(String id) {
    return range(snapshots, "{snapshot}", id);
  }

  private static RowRange range(SqlTemplate names, String table, String id) {
    return new RowRange(
        names.expand(table),
        List.of(names.expand("{persistenceId}")),
        List.of(id),
        names.expand("{sequenceNumber}"));
  }

  /** Returns the quoted names of the tables. */
  public List<String> names() {
    return List.copyOf(tables);
  }

  private static Row toRow(ResultSet rows, boolean isState) throws SQLException {
    Value value = Value.from(rows, 3);
    return new Row(
        rows.getLong(1),
        Instant.ofEpochMilli(rows.getLong(2)),
        value.serializer(),
        value.manifest(),
        ByteString.fromArrayUnsafe(value.bytes()),
        isState);
  }

  public int erase(Connection connection, String id) throws SQLException {
    int deleted = 0;
    for (String sql : deletes) {
      deleted += Jdbc.update(connection, sql, id);
    }
    return deleted;
  }
}
