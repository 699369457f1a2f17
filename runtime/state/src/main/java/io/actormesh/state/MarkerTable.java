package io.actormesh.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * The statements for the markers of nodes. A marker is a row of the reminder table with a reserved
 * service name, so it needs no additional table and is never delivered. All methods block.
 */
final class MarkerTable {

  /** The format version and the name of the rows. */
  private static final String TYPE = "1/node";

  /** The time after its last renewal at which a marker is deleted. */
  private static final Duration RETENTION = Duration.ofDays(7);

  private static final String ALL = " WHERE service = '$store'";
  private static final String BY_NODE = ALL + " AND actor_key = ? AND name = 'node'";

  private final Database database;

  MarkerTable(Database database) {
    this.database = database;
  }

  /** Returns the token in a node's marker, or empty if the marker or the table is missing. */
  Optional<String> read(Connection connection, String node) throws SQLException {
    String sql = "SELECT message FROM " + ReminderTable.NAME + BY_NODE;
    try {
      return Jdbc.first(connection, sql, row -> new String(row.getBytes(1), UTF_8), node);
    } catch (SQLException e) {
      if (SqlErrors.isMissingTable(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  void write(Connection connection, String node, String token) throws SQLException {
    Object[] values = {now(connection), token.getBytes(UTF_8), node};
    String update = "UPDATE " + ReminderTable.NAME + " SET due = ?, message = ?" + BY_NODE;
    if (Jdbc.update(connection, update, values) == 0) {
      String insert =
          "INSERT INTO "
              + ReminderTable.NAME
              + " (due, message, actor_key, service, name, every, next_try, failures, message_type)"
              + (" VALUES (?, ?, ?, '$store', 'node', 0, "
                  + Long.MAX_VALUE
                  + ", 0, '"
                  + TYPE
                  + "')");
      Jdbc.update(connection, insert, values);
    }
  }

  /** Renews a node's marker, and deletes the markers of nodes that stopped long ago. */
  void renew(Connection connection, String node) throws SQLException {
    long now = now(connection);
    Jdbc.update(connection, "UPDATE " + ReminderTable.NAME + " SET due = ?" + BY_NODE, now, node);
    String delete = "DELETE FROM " + ReminderTable.NAME + ALL + " AND due < ?";
    Jdbc.update(connection, delete, now - RETENTION.toMillis());
  }

  private long now(Connection connection) throws SQLException {
    return Jdbc.query(connection, database.timeQuery(), row -> row.getLong(1)).get(0);
  }
}
