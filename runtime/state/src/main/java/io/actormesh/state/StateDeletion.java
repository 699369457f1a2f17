package io.actormesh.state;

import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.journal.EntityTables;
import io.actormesh.state.schema.IdempotencySql;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.schema.ViewSchema;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The deletion of all stored state between two tests. All methods block. */
final class StateDeletion {

  private StateDeletion() {}

  /** Implements {@link StateDatabase#clear}. */
  static boolean clear(Connection connection, EntityTables entities) throws SQLException {
    // The pending rows come first, because the journal's trigger retains the events they cover.
    List<String> tables = new ArrayList<>(List.of("actormesh_pending"));
    if (Tables.exists(connection, ViewSchema.REGISTRY)) {
      Jdbc.strings(connection, "SELECT table_name FROM " + ViewSchema.REGISTRY)
          .forEach(table -> tables.add(ViewSchema.quote(table)));
    }
    tables.addAll(entities.names());
    tables.addAll(
        List.of(
            "actormesh_deferred_deletion",
            "actormesh_lane",
            "actormesh_failed",
            IdempotencySql.TABLE));
    boolean empty = true;
    for (String table : tables) {
      if (Tables.exists(connection, table)) {
        empty &= delete(connection, table);
      }
    }
    // The markers of nodes and meshes have reserved service names.
    return delete(
            connection, Schema.REMINDERS + " WHERE service NOT LIKE '$%' OR service = '$erasure'")
        && empty;
  }

  /** Returns whether no row existed. An update count would omit the rows that a trigger retains. */
  private static boolean delete(Connection connection, String rows) throws SQLException {
    boolean found = Jdbc.exists(connection, "SELECT 1 FROM " + rows);
    if (found) {
      Jdbc.update(connection, "DELETE FROM " + rows);
    }
    return !found;
  }
}
