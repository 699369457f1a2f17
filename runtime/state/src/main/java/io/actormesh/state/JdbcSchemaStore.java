package io.actormesh.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.runtime.state.SchemaStore;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A {@link SchemaStore} whose schemas are rows of the reminder table with a reserved service name,
 * so that it needs no additional table. Rows of a later format are ignored. Thread-safe.
 */
final class JdbcSchemaStore implements SchemaStore {
  private static final String TYPE = "1/schema";
  private static final String OF_SERVICE =
      " WHERE service = '$schema' AND message_type = '" + TYPE + "' AND actor_key = ?";
  private static final String BY_ID = OF_SERVICE + " AND name = ?";
  private static final String INSERT =
      ("INSERT INTO " + Schema.REMINDERS)
          + " (message, actor_key, name, message_type, service, due, every, next_try, failures)"
          + (" VALUES (?, ?, ?, '" + TYPE + "', '$schema', " + Long.MAX_VALUE)
          + (", 0, " + Long.MAX_VALUE + ", 0)");

  private final JdbcStateDatabase store;
  private final Database database;

  JdbcSchemaStore(JdbcStateDatabase store, Database database) {
    this.store = store;
    this.database = database;
  }

  @Override
  public Optional<List<String>> find(String service, String id) {
    String sql = "SELECT message FROM " + Schema.REMINDERS + BY_ID;
    return store.run(
        connection -> Jdbc.first(connection, sql, row -> parse(row.getBytes(1)), service, id));
  }

  @Override
  public Map<String, List<String>> all(String service) {
    String sql = "SELECT name, message FROM " + Schema.REMINDERS + OF_SERVICE;
    Map<String, List<String>> schemas = new TreeMap<>();
    store
        .run(
            connection ->
                Jdbc.query(
                    connection,
                    sql,
                    row -> Map.entry(row.getString(1), parse(row.getBytes(2))),
                    service))
        .forEach(schema -> schemas.put(schema.getKey(), schema.getValue()));
    return schemas;
  }

  private static List<String> parse(byte[] message) {
    return new String(message, UTF_8).lines().filter(line -> !line.isEmpty()).toList();
  }

  @Override
  public void put(String service, String id, List<String> lines) {
    // The last line feed prevents an empty value, which Oracle would store as null.
    byte[] message = (String.join("\n", lines) + "\n").getBytes(UTF_8);
    var unused = store.run(connection -> put(connection, message, service, id));
  }

  private static int put(Connection connection, byte[] message, String service, String id)
      throws SQLException {
    String update = "UPDATE " + Schema.REMINDERS + " SET message = ?" + BY_ID;
    int updated = Jdbc.update(connection, update, message, service, id);
    try {
      return updated > 0 ? updated : Jdbc.update(connection, INSERT, message, service, id);
    } catch (SQLException e) {
      // Another node of the same release has inserted the row between the two statements.
      if (SqlErrors.violatesConstraint(e)) {
        return 0;
      }
      throw e;
    }
  }

  @Override
  public boolean hasReminder(String service, String messageType) {
    String sql =
        ("SELECT 1 FROM "
                + Schema.REMINDERS
                + " WHERE service = ? AND (message_type = ? OR message_type LIKE ?)")
            + (" ORDER BY service" + database.limit(0, 1));
    String type = "1/" + messageType;
    String onCalendar = StoredReminder.calendarPrefix("%") + type;
    return store.run(connection -> Jdbc.exists(connection, sql, service, type, onCalendar));
  }
}
