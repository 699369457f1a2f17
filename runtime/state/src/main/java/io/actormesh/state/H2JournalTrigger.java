package io.actormesh.state;

import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.journal.EventDeletion;
import io.actormesh.state.row.ConsumerRegistry;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.h2.api.Trigger;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The H2 equivalent of the PostgreSQL triggers in {@code ConsumerSchema}. Databases store the name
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
  private record Columns(int persistenceId, int sequenceNumber, int deleted, int timestamp) {}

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
      long since = newRow[at.timestamp()] instanceof Long millis ? millis : 0;
      capture(
          connection,
          (String) newRow[at.persistenceId()],
          (Long) newRow[at.sequenceNumber()],
          since);
    }
  }

  private void capture(Connection connection, String id, long number, long since)
      throws SQLException {
    for (RegisteredConsumer consumer : ConsumerRegistry.of(connection, id)) {
      String key = consumer.source().keyOf(id);
      int partition = consumer.source().partitionOf(key);
      Jdbc.update(connection, INSERT_PENDING, consumer.id(), partition, key, number, number, since);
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

  /**
   * Finds the two columns of the primary key, the only boolean column, and the write timestamp,
   * which is the first BIGINT column after the sequence number.
   */
  private Columns findColumns(Connection connection) throws SQLException {
    Map<Integer, String> primaryKey = new HashMap<>();
    try (ResultSet keys = connection.getMetaData().getPrimaryKeys(null, schema, table)) {
      while (keys.next()) {
        primaryKey.put(keys.getInt("KEY_SEQ"), keys.getString("COLUMN_NAME"));
      }
    }
    try (Statement statement = connection.createStatement();
        ResultSet empty = statement.executeQuery("SELECT * FROM " + name() + " WHERE FALSE")) {
      int sequenceNumber = empty.findColumn(primaryKey.get(2)) - 1;
      return new Columns(
          empty.findColumn(primaryKey.get(1)) - 1,
          sequenceNumber,
          findColumn(empty, Types.BOOLEAN, 0),
          findColumn(empty, Types.BIGINT, sequenceNumber + 1));
    }
  }

  /** Returns the position of the first column of a type, starting at a zero-based position. */
  private static int findColumn(ResultSet rows, int type, int from) throws SQLException {
    int position = from;
    while (rows.getMetaData().getColumnType(position + 1) != type) {
      position++;
    }
    return position;
  }

  private String name() {
    return '"' + schema.replace("\"", "\"\"") + "\".\"" + table.replace("\"", "\"\"") + '"';
  }
}
