package io.actormesh.state;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.StateSettings;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Keeps reminders in a table of their own beside events and states. Thread-safe. */
final class ReminderTable implements ReminderStore {

  static final String NAME = "actormesh_reminder";

  private static final String THIS = " WHERE service = ? AND actor_key = ? AND name = ?";

  /** Unless its actor has set it anew meanwhile. */
  private static final String UNCHANGED = THIS + " AND due = ? AND next_try = ?";

  private static final int CONNECTIONS = 4;
  private static final int CONNECT_MILLIS = 2000;

  private final HikariDataSource database;

  private ReminderTable(HikariDataSource database) {
    this.database = database;
  }

  /** One with connections of its own, none of which is opened before it is needed. */
  static ReminderTable of(String url, StateSettings settings) {
    Database kind = Database.of(url).orElseThrow();
    HikariConfig pool = new HikariConfig();
    pool.setPoolName("actormesh-reminders");
    pool.setJdbcUrl(url);
    pool.setDriverClassName(kind.driver());
    pool.setUsername(settings.user());
    pool.setPassword(settings.password());
    pool.setMaximumPoolSize(Math.min(CONNECTIONS, settings.connections()));
    pool.setMinimumIdle(0);
    pool.setConnectionTimeout(CONNECT_MILLIS);
    // One that is away when the node starts may be there a moment later.
    pool.setInitializationFailTimeout(-1);
    if (kind == Database.POSTGRESQL) {
      PostgresSession.TIMES.forEach(pool::addDataSourceProperty);
      // Plans each statement anew: one that was made for an empty table may take the wrong index.
      pool.addDataSourceProperty("prepareThreshold", "0");
    }
    return new ReminderTable(new HikariDataSource(pool));
  }

  private interface Work<T> {
    T with(Connection connection) throws SQLException;
  }

  private <T> T run(Work<T> work) {
    try (Connection connection = database.getConnection()) {
      return work.with(connection);
    } catch (SQLException failed) {
      throw new IllegalStateException("The reminders' table: " + failed.getMessage(), failed);
    }
  }

  private static int update(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        if (values[i] instanceof ByteString bytes) {
          statement.setBytes(i + 1, bytes.toArrayUnsafe());
        } else {
          statement.setObject(i + 1, values[i]);
        }
      }
      return statement.executeUpdate();
    }
  }

  @Override
  public void put(StoredReminder reminder) {
    run(
        connection -> {
          connection.setAutoCommit(false);
          try {
            delete(connection, reminder.service(), reminder.key(), reminder.name());
            int added = insert(connection, reminder);
            connection.commit();
            return added;
          } finally {
            connection.rollback();
            connection.setAutoCommit(true);
          }
        });
  }

  private static int delete(Connection connection, String service, String key, String name)
      throws SQLException {
    return update(connection, "DELETE FROM " + NAME + THIS, service, key, name);
  }

  private static int insert(Connection connection, StoredReminder reminder) throws SQLException {
    return update(
        connection,
        "INSERT INTO "
            + NAME
            + " (service, actor_key, name, due, every, next_try, failures, message_type, message)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
        reminder.service(),
        reminder.key(),
        reminder.name(),
        reminder.dueMillis(),
        reminder.everyMillis(),
        reminder.tryMillis(),
        reminder.failures(),
        reminder.type(),
        reminder.message());
  }

  @Override
  public void remove(String service, String key, String name) {
    run(connection -> delete(connection, service, key, name));
  }

  @Override
  public List<StoredReminder> toSend(String service, long nowMillis, int most) {
    return run(
        connection -> {
          try (PreparedStatement query =
              connection.prepareStatement(
                  "SELECT actor_key, name, due, every, next_try, failures, message_type, message"
                      + " FROM "
                      + NAME
                      + " WHERE service = ? AND next_try <= ? ORDER BY next_try")) {
            query.setMaxRows(most);
            query.setFetchSize(most);
            query.setString(1, service);
            query.setLong(2, nowMillis);
            try (ResultSet rows = query.executeQuery()) {
              List<StoredReminder> due = new ArrayList<>();
              while (rows.next()) {
                due.add(read(service, rows));
              }
              return due;
            }
          }
        });
  }

  private static StoredReminder read(String service, ResultSet row) throws SQLException {
    return new StoredReminder(
        service,
        row.getString("actor_key"),
        row.getString("name"),
        row.getLong("due"),
        row.getLong("every"),
        row.getLong("next_try"),
        row.getInt("failures"),
        row.getString("message_type"),
        ByteString.fromArrayUnsafe(row.getBytes("message")));
  }

  @Override
  public void change(StoredReminder reminder, @Nullable StoredReminder next) {
    run(
        connection ->
            next == null
                ? update(
                    connection,
                    "DELETE FROM " + NAME + UNCHANGED,
                    reminder.service(),
                    reminder.key(),
                    reminder.name(),
                    reminder.dueMillis(),
                    reminder.tryMillis())
                : update(
                    connection,
                    "UPDATE " + NAME + " SET due = ?, next_try = ?, failures = ?" + UNCHANGED,
                    next.dueMillis(),
                    next.tryMillis(),
                    next.failures(),
                    reminder.service(),
                    reminder.key(),
                    reminder.name(),
                    reminder.dueMillis(),
                    reminder.tryMillis()));
  }

  @Override
  public void close() {
    database.close();
  }

  /** The statements that make the table. */
  static String script(Database database) {
    String text = database == Database.ORACLE ? "VARCHAR2" : "VARCHAR";
    String number = database == Database.ORACLE ? "NUMBER(19)" : "BIGINT";
    String bytes =
        switch (database) {
          case POSTGRESQL -> "BYTEA";
          case MYSQL, MARIADB -> "MEDIUMBLOB";
          case SQLSERVER -> "VARBINARY(MAX)";
          case H2, ORACLE -> "BLOB";
        };
    return """

        CREATE TABLE actormesh_reminder (
          service TEXT(100) NOT NULL,
          actor_key TEXT(200) NOT NULL,
          name TEXT(100) NOT NULL,
          due NUMBER NOT NULL,
          every NUMBER NOT NULL,
          next_try NUMBER NOT NULL,
          failures INTEGER NOT NULL,
          message_type TEXT(255) NOT NULL,
          message BYTES NOT NULL,
          PRIMARY KEY (service, actor_key, name)
        );

        CREATE INDEX actormesh_reminder_next ON actormesh_reminder (service, next_try);
        """
        .replace("TEXT(", text + "(")
        .replace("NUMBER NOT", number + " NOT")
        .replace("BYTES NOT", bytes + " NOT");
  }
}
