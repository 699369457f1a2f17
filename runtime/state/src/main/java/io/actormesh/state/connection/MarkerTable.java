package io.actormesh.state.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * The statements for the markers of nodes and the ID of the database. Each is a row of the reminder
 * table with a reserved service name, so it needs no additional table and is never delivered. All
 * methods block.
 */
public final class MarkerTable {

  /** The format version of the rows. Their type is the version and their name. */
  private static final String VERSION = "1/";

  private static final String NODE = "node";
  private static final String IDENTITY = "identity";

  /** The time after its last renewal at which a marker is deleted. */
  private static final Duration RETENTION = Duration.ofDays(7);

  private static final String ALL = " WHERE service = '$store'";
  private static final String BY_KEY = ALL + " AND actor_key = ? AND name = ?";

  private final Database database;

  public MarkerTable(Database database) {
    this.database = database;
  }

  /** Returns the token in a node's marker, or empty if the marker or the table is missing. */
  Optional<String> read(Connection connection, String node) throws SQLException {
    return read(connection, node, NODE);
  }

  /** Returns a query that has a row if a node's marker exists. */
  String query(String node) {
    return ("SELECT 1 FROM " + Schema.REMINDERS + ALL)
        + (" AND actor_key = " + database.literal(node) + " AND name = '" + NODE + "'");
  }

  /** Returns the ID of the database, or empty if its row or the table is missing. */
  public Optional<String> identity(Connection connection) throws SQLException {
    return read(connection, IDENTITY, IDENTITY);
  }

  /** Returns the ID of the database, after inserting {@code proposal} if it has none. */
  String identify(Connection connection, String proposal) throws SQLException {
    Optional<String> existing = identity(connection);
    if (existing.isPresent()) {
      return existing.get();
    }
    try {
      insert(connection, IDENTITY, IDENTITY, proposal, Long.MAX_VALUE);
      return proposal;
    } catch (SQLException e) {
      // A host of another service may have inserted the row concurrently.
      return identity(connection).orElseThrow(() -> e);
    }
  }

  private static Optional<String> read(Connection connection, String key, String name)
      throws SQLException {
    String sql = "SELECT message FROM " + Schema.REMINDERS + BY_KEY;
    try {
      return Jdbc.first(connection, sql, row -> new String(row.getBytes(1), UTF_8), key, name);
    } catch (SQLException e) {
      if (SqlErrors.isMissingTable(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  void write(Connection connection, String node, String token) throws SQLException {
    long now = now(connection);
    String update = "UPDATE " + Schema.REMINDERS + " SET due = ?, message = ?" + BY_KEY;
    if (Jdbc.update(connection, update, now, token.getBytes(UTF_8), node, NODE) == 0) {
      insert(connection, node, NODE, token, now);
    }
  }

  private static void insert(
      Connection connection, String key, String name, String text, long renewedMillis)
      throws SQLException {
    String insert =
        "INSERT INTO "
            + Schema.REMINDERS
            + " (due, message, actor_key, name, message_type, service, every, next_try, failures)"
            + (" VALUES (?, ?, ?, ?, ?, '$store', 0, " + Long.MAX_VALUE + ", 0)");
    Jdbc.update(connection, insert, renewedMillis, text.getBytes(UTF_8), key, name, VERSION + name);
  }

  /** Renews a node's marker, and deletes the markers of nodes that stopped long ago. */
  void renew(Connection connection, String node) throws SQLException {
    long now = now(connection);
    Jdbc.update(
        connection, "UPDATE " + Schema.REMINDERS + " SET due = ?" + BY_KEY, now, node, NODE);
    String delete = "DELETE FROM " + Schema.REMINDERS + ALL + " AND due < ?";
    Jdbc.update(connection, delete, now - RETENTION.toMillis());
  }

  private long now(Connection connection) throws SQLException {
    return Jdbc.query(connection, database.timeQuery(), row -> row.getLong(1)).get(0);
  }
}
