package io.actormesh.state.view;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.view.ColumnType;
import io.actormesh.runtime.state.view.RowChange;
import io.actormesh.runtime.state.view.RowContent;
import io.actormesh.runtime.state.view.RowQuery;
import io.actormesh.runtime.state.view.ViewRow;
import io.actormesh.runtime.state.view.ViewStore;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.state.connection.PostgresWarnings;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.row.JournalRow;
import io.actormesh.state.row.PositionCheck;
import io.actormesh.state.row.Positions;
import io.actormesh.state.schema.ViewSchema;
import io.actormesh.state.sql.ByteLimit;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.Signals;
import io.actormesh.state.sql.SqlErrors;
import io.actormesh.state.sql.SqlTemplate;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.util.ByteString;

/** The {@link ViewStore} for PostgreSQL and H2. This class is thread-safe. */
public final class JdbcViewStore implements ViewStore {

  private static final String LAST_SEQUENCE_NUMBER =
      "SELECT MAX({sequenceNumber}) FROM {event_journal} WHERE {persistenceId} = ?";

  private static final String SNAPSHOT =
      "SELECT {sequenceNumber}, {snapshotSerId}, {snapshotSerManifest}, {snapshotPayload} FROM"
          + " {snapshot} WHERE {persistenceId} = ? AND {sequenceNumber} >= ? ORDER BY 1 DESC LIMIT"
          + " 1";

  private static final String FIRST_EVENT =
      "SELECT 1 FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber} = 1"
          + " AND NOT {deleted}";

  /** The SQLSTATE of a serialization failure. */
  private static final String CONFLICT = "40001";

  /** The sequence number that marks a row beyond the size limit. */
  private static final long OMITTED = -1;

  private final DataSource pool;
  private final StateSettings settings;
  private final ViewSchema schema;
  private final ViewRegistry registry;
  private final String lastSequenceNumber;
  private final String snapshotSql;
  private final String firstEventSql;
  private final Serialization serialization;
  private final PostgresWarnings warnings;
  private final PositionCheck positions;
  private final Signals signals;

  public JdbcViewStore(
      ActorSystem system,
      DataSource pool,
      Database database,
      StateSettings settings,
      Tables tables,
      SqlTemplate journal,
      PositionCheck positions,
      Signals signals) {
    this.signals = signals;
    this.pool = pool;
    this.settings = settings;
    this.schema = new ViewSchema(database);
    this.registry = new ViewRegistry(settings, tables, schema);
    this.lastSequenceNumber = journal.expand(LAST_SEQUENCE_NUMBER);
    this.snapshotSql =
        new SqlTemplate(
                system.settings().config().getConfig("jdbc-snapshot-store.tables"),
                List.of("snapshot"))
            .expand(SNAPSHOT);
    this.firstEventSql = journal.expand(FIRST_EVENT);
    this.serialization = SerializationExtension.get(system);
    this.warnings = PostgresWarnings.of(system);
    this.positions = positions;
  }

  @Override
  public void create(ViewTable table) {
    ViewSchema.names(table)
        .forEach(name -> warnings.require(PostgresWarnings.WRITE, ViewSchema.REGISTRY, name));
    var unused =
        run(
            connection -> {
              registry.create(connection, table);
              return true;
            });
  }

  @Override
  public Optional<Entry> find(ViewTable table) {
    ViewSchema.names(table)
        .forEach(name -> warnings.require(PostgresWarnings.READ, ViewSchema.REGISTRY, name));
    return run(connection -> registry.find(connection, table));
  }

  @Override
  public Optional<String> version() {
    return Signals.join(
        List.of(
            signals.version(ViewSchema.REGISTRY, "consumer"),
            signals.version("actormesh_consumer", "id")));
  }

  @Override
  public boolean markBuilt(ViewTable table) {
    return run(connection -> registry.markBuilt(connection, table));
  }

  @Override
  public Rows read(ViewTable table, List<String> keys, long maxBytes) {
    String from = " FROM " + ViewSchema.quote(table.name());
    String sizes =
        "SELECT mesh_key AS id, mesh_sequence_number, "
            + ByteLimit.sizeOf("mesh_row")
            + " AS mesh_size"
            + from
            + " WHERE mesh_key = ANY (?)";
    String ifIncluded = "CASE WHEN mesh_before < " + maxBytes + " THEN ";
    String sql =
        (long) keys.size() * MAX_ROW_BYTES <= maxBytes
            ? "SELECT mesh_key, mesh_sequence_number, mesh_row" + from + " WHERE mesh_key = ANY (?)"
            : ("SELECT id, " + ifIncluded + "mesh_sequence_number ELSE " + OMITTED + " END, ")
                + (ifIncluded + "(SELECT mesh_row" + from + " WHERE mesh_key = sized.id) END")
                + (" FROM " + ByteLimit.sized(sizes, "mesh_size", "id"));
    List<ViewRow> rows =
        run(
            connection ->
                Jdbc.query(
                    connection,
                    sql,
                    JdbcViewStore::toRow,
                    connection.createArrayOf("varchar", keys.toArray())));
    return new Rows(
        rows.stream().filter(row -> row.sequenceNumber() != OMITTED).toList(),
        rows.stream()
            .filter(row -> row.sequenceNumber() == OMITTED)
            .map(ViewRow::key)
            .collect(Collectors.toSet()));
  }

  @Override
  public Overlap checkOverlap(ViewTable table, RegisteredConsumer consumer, ViewRow row) {
    Positions rows = positions.viewRows(consumer);
    if (!run(connection -> rows.isAhead(connection, row.key()))) {
      return Overlap.APPLIED;
    }
    String id = consumer.source().persistenceId(row.key());
    if (table.fromSnapshots()
        && run(connection -> Jdbc.exists(connection, snapshotSql, id, row.sequenceNumber()))) {
      return Overlap.COVERED_BY_SNAPSHOT;
    }
    positions.onRowAhead(consumer, row.key());
    throw new IllegalStateException(rows.describe());
  }

  @Override
  public List<ViewRow> scan(ViewTable table, RowQuery query, long maxBytes) {
    ViewScan scan = ViewScan.page(schema, table, query, maxBytes);
    return run(connection -> scan.run(connection, "", JdbcViewStore::toRow));
  }

  @Override
  public long count(ViewTable table, RowQuery query) {
    ViewScan scan = ViewScan.count(schema, table, query);
    return run(connection -> scan.run(connection, "", row -> row.getLong(1))).get(0);
  }

  /**
   * Seeks from one value to the next, because SELECT DISTINCT would read every entry of the index.
   */
  @Override
  public List<Object> distinct(
      ViewTable table, RowQuery query, BiFunction<Object, ViewRow, Object> convert) {
    ColumnType type = query.sortColumns().get(0).type();
    return run(
        connection -> {
          List<Object> found = new ArrayList<>();
          Object last = null;
          for (int i = 0; i < query.limit(); i++) {
            var next =
                ViewScan.page(schema, table, query.nextValue(last), MAX_ROW_BYTES)
                    .run(connection, "", row -> Map.entry(sortValue(row, type), toRow(row)));
            if (next.isEmpty()) {
              break;
            }
            last = next.get(0).getKey();
            found.add(convert.apply(last, next.get(0).getValue()));
          }
          return found;
        });
  }

  private static Object sortValue(ResultSet row, ColumnType type) throws SQLException {
    String label = ViewScan.SORT + 0;
    return switch (type) {
      case TEXT -> new String(row.getBytes(label), StandardCharsets.UTF_8);
      case NUMERIC -> row.getBigDecimal(label).stripTrailingZeros();
      case INSTANT ->
          row.getObject(label, OffsetDateTime.class).withOffsetSameInstant(ZoneOffset.UTC);
      case DATE -> row.getObject(label, LocalDate.class);
      case TIME -> row.getObject(label, LocalTime.class);
      case DATE_TIME -> row.getObject(label, LocalDateTime.class);
      default -> row.getObject(label);
    };
  }

  private static ViewRow toRow(ResultSet row) throws SQLException {
    byte[] encoded = row.getBytes(3);
    return new ViewRow(
        row.getString(1),
        row.getLong(2),
        encoded == null ? null : ByteString.fromArrayUnsafe(encoded));
  }

  @Override
  public void write(Connection transaction, ViewTable table, List<RowChange> changes)
      throws SQLException {
    // A common order prevents deadlocks between two nodes that write the same keys.
    List<RowChange> sorted = changes.stream().sorted(Comparator.comparing(RowChange::key)).toList();
    List<RowChange> updates = sorted.stream().filter(change -> change.expected() > 0).toList();
    List<RowChange> inserts = sorted.stream().filter(change -> change.expected() == 0).toList();
    if (!updates.isEmpty()
        && Arrays.stream(execute(transaction, schema.update(table), table, updates))
            .anyMatch(count -> count == 0)) {
      throw new SQLException("A row of " + table + " was changed concurrently", CONFLICT);
    }
    if (!inserts.isEmpty()) {
      // The primary key rejects a row that another node has inserted in the meantime.
      var unused = execute(transaction, schema.insert(table), table, inserts);
    }
    ViewLists.write(transaction, table, sorted);
  }

  private static int[] execute(
      Connection transaction, String sql, ViewTable table, List<RowChange> changes)
      throws SQLException {
    try (PreparedStatement statement = transaction.prepareStatement(sql)) {
      for (RowChange change : changes) {
        RowContent content = change.content();
        int parameter = 0;
        for (int i = 0; i < table.columns().size(); i++) {
          statement.setObject(++parameter, content == null ? null : content.values().get(i));
        }
        statement.setBoolean(++parameter, content == null);
        statement.setLong(++parameter, change.sequenceNumber());
        statement.setBytes(++parameter, content == null ? null : content.encoded().toArrayUnsafe());
        statement.setString(++parameter, change.key());
        if (change.expected() > 0) {
          statement.setLong(++parameter, change.expected());
        }
        statement.addBatch();
      }
      return statement.executeBatch();
    }
  }

  @Override
  public long lastSequenceNumber(String persistenceId) {
    return run(connection ->
            Jdbc.query(connection, lastSequenceNumber, row -> row.getLong(1), persistenceId))
        .get(0);
  }

  @Override
  public Optional<Snapshot> snapshotFor(String persistenceId, long upTo) {
    Optional<Snapshot> latest =
        run(
            connection ->
                Jdbc.first(
                    connection,
                    snapshotSql,
                    row ->
                        new Snapshot(
                            row.getLong(1), JournalRow.Value.from(row, 2).read(serialization)),
                    persistenceId,
                    upTo));
    if (latest.isEmpty()
        && !run(connection -> Jdbc.exists(connection, firstEventSql, persistenceId))) {
      throw new IllegalStateException(
          "The events of "
              + persistenceId
              + " up to "
              + upTo
              + " were deleted, and no snapshot replaces them. Make the entity save a snapshot");
    }
    return latest;
  }

  private <T> T run(PooledStatements.Work<T> work) {
    try (Connection connection = pool.getConnection()) {
      return work.execute(connection);
    } catch (SQLException e) {
      throw new StoreUnavailableException(
          "Failed to access the state database " + settings + ": " + SqlErrors.describe(e), e);
    }
  }
}
