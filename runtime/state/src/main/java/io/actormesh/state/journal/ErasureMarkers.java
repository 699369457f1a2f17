package io.actormesh.state.journal;

import io.actormesh.runtime.state.StateDatabase.Erasure;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The list of incomplete erasures, from which any node continues them. Like the markers of nodes,
 * each is a row of the reminder table with a reserved service name. All methods block.
 */
public final class ErasureMarkers {

  /** A query for the erasures of all services. */
  public static final String ALL =
      "SELECT 1 FROM " + Schema.REMINDERS + " WHERE service = '$erasure'";

  private static final String FORMAT = "1/erasure";
  private static final String OF_SERVICE = " WHERE service = '$erasure' AND name = ?";
  private static final String OF_KEY = OF_SERVICE + " AND actor_key = ?";

  private ErasureMarkers() {}

  public static List<String> keys(Connection connection, Database database, String service)
      throws SQLException {
    String sql = "SELECT actor_key FROM " + Schema.REMINDERS + OF_SERVICE + " ORDER BY actor_key";
    return Jdbc.strings(connection, sql + database.limit(0, 1000), service);
  }

  /** Returns the position up to which the idempotency keys are erased. */
  public static byte[] cursor(Connection connection, Erasure erasure) throws SQLException {
    String sql = "SELECT message FROM " + Schema.REMINDERS + OF_KEY;
    return Jdbc.first(connection, sql, row -> row.getBytes(1), erasure.service(), erasure.key())
        .orElse(new byte[0]);
  }

  public static void write(Connection transaction, Erasure erasure, byte[] cursor)
      throws SQLException {
    String update = "UPDATE " + Schema.REMINDERS + " SET message = ?" + OF_KEY;
    if (Jdbc.update(transaction, update, cursor, erasure.service(), erasure.key()) == 0) {
      String insert =
          ("INSERT INTO " + Schema.REMINDERS)
              + " (message, name, actor_key, message_type, service, due, every, next_try, failures)"
              + (" VALUES (?, ?, ?, ?, '$erasure', 0, 0, " + Long.MAX_VALUE + ", 0)");
      Jdbc.update(transaction, insert, cursor, erasure.service(), erasure.key(), FORMAT);
    }
  }

  public static void remove(Connection connection, Erasure erasure) throws SQLException {
    Jdbc.update(
        connection, "DELETE FROM " + Schema.REMINDERS + OF_KEY, erasure.service(), erasure.key());
  }
}
