package io.actormesh.state;

import io.actormesh.runtime.state.RegisteredConsumer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.h2.api.Trigger;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The H2 equivalent of the PostgreSQL triggers in {@link ConsumerSchema}. Databases store the name
 * of this class, so it must never change.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class H2JournalTrigger implements Trigger {

  private static final String INSERT_PENDING =
      """
      INSERT INTO actormesh_pending
          (consumer_id, partition_id, entity_key, first_number, last_number, since)
        VALUES (?, ?, ?, ?, ?, ?)\
      """;

  /** The zero-based positions of the journal's columns, whose names are configurable. */
  private record Columns(int persistenceId, int sequenceNumber, int deleted) {}

  private final InstantSource clock = InstantSource.system();
  private String schema = "";
  private String table = "";
  private volatile @Nullable Columns columns;

  /** Creates the trigger. H2 calls this constructor. */
  public H2JournalTrigger() {}

  @Override
  public void init(
      Connection connection,
      String schema,
      String trigger,
      String table,
      boolean before,
      int type) {
    this.schema = schema;
    this.table = table;
  }

  @Override
  public void fire(Connection connection, Object @Nullable [] oldRow, Object @Nullable [] newRow)
      throws SQLException {
    Columns at = columns(connection);
    if (oldRow != null) {
      retain(connection, at, oldRow);
    } else if (newRow != null && !(Boolean) newRow[at.deleted()]) {
      capture(connection, (String) newRow[at.persistenceId()], (Long) newRow[at.sequenceNumber()]);
    }
  }

  private void capture(Connection connection, String id, long number) throws SQLException {
    for (RegisteredConsumer consumer : ConsumerRegistry.of(connection, id)) {
      String key = consumer.source().keyOf(id);
      int partition = consumer.source().partitionOf(key);
      Jdbc.update(
          connection,
          INSERT_PENDING,
          consumer.id(),
          partition,
          key,
          number,
          number,
          clock.millis());
    }
  }

  /** Inserts a needed event again, marked as deleted. An H2 trigger cannot cancel a deletion. */
  private void retain(Connection connection, Columns at, Object[] row) throws SQLException {
    String id = (String) row[at.persistenceId()];
    long number = (Long) row[at.sequenceNumber()];
    if (number >= EventDeletion.lowestNeeded(connection, ConsumerRegistry.all(connection), id)) {
      Object[] retained = row.clone();
      retained[at.deleted()] = true;
      String parameters = String.join(", ", Collections.nCopies(row.length, "?"));
      Jdbc.update(connection, "INSERT INTO " + name() + " VALUES (" + parameters + ")", retained);
      Jdbc.update(connection, "MERGE INTO actormesh_deferred_deletion VALUES (?, ?)", id, number);
    }
  }

  private Columns columns(Connection connection) throws SQLException {
    Columns known = columns;
    if (known == null) {
      known = findColumns(connection);
      columns = known;
    }
    return known;
  }

  /** Finds the two columns of the primary key and the only boolean column. */
  private Columns findColumns(Connection connection) throws SQLException {
    Map<Integer, String> primaryKey = new HashMap<>();
    try (ResultSet keys = connection.getMetaData().getPrimaryKeys(null, schema, table)) {
      while (keys.next()) {
        primaryKey.put(keys.getInt("KEY_SEQ"), keys.getString("COLUMN_NAME"));
      }
    }
    try (Statement statement = connection.createStatement();
        ResultSet empty = statement.executeQuery("SELECT * FROM " + name() + " WHERE FALSE")) {
      int deleted = 0;
      while (empty.getMetaData().getColumnType(deleted + 1) != Types.BOOLEAN) {
        deleted++;
      }
      return new Columns(
          empty.findColumn(primaryKey.get(1)) - 1,
          empty.findColumn(primaryKey.get(2)) - 1,
          deleted);
    }
  }

  private String name() {
    return '"' + schema.replace("\"", "\"\"") + "\".\"" + table.replace("\"", "\"\"") + '"';
  }
}
