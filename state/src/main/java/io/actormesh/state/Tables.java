package io.actormesh.state;

import io.actormesh.runtime.state.StateSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import org.apache.pekko.persistence.jdbc.journal.JdbcAsyncWriteJournal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tables that the plugin keeps events, snapshots and states in. */
final class Tables {

  private static final Logger LOG = LoggerFactory.getLogger(Tables.class);

  private static final String JOURNAL = "event_journal";
  private static final String SNAPSHOTS = "snapshot";

  /** H2's own number for files that another process has open. */
  private static final int IN_USE = 90_020;

  private final String url;
  private final StateSettings settings;
  private final Database database;

  Tables(String url, StateSettings settings) {
    this.url = url;
    this.settings = settings;
    this.database = Database.of(url).orElseThrow();
  }

  /** Makes the tables if they are missing and may be made. */
  void prepare() {
    try (Connection connection = connect()) {
      create(connection, JOURNAL, pluginScript(database));
      create(connection, ReminderTable.NAME, ReminderTable.script(database));
    } catch (SQLException failed) {
      if (failed.getErrorCode() == IN_USE && settings.embedded()) {
        throw new IllegalStateException(
            "The state in "
                + settings.directory()
                + " is used by another process: give this node a name of its own"
                + " (actormesh.node.name, MESH_NODE), or another actormesh.state.directory",
            failed);
      }
      LOG.warn(
          "State is kept in {}, which cannot be used at present: {}. Calls that need it fail until"
              + " it can",
          settings,
          failed.getMessage());
    }
  }

  /** Removes what an actor has stored that there will never be again. */
  void forget(String persistenceId) {
    try (Connection connection = connect()) {
      for (String table : List.of(JOURNAL, SNAPSHOTS)) {
        try (PreparedStatement delete =
            connection.prepareStatement("DELETE FROM " + table + " WHERE persistence_id = ?")) {
          delete.setString(1, persistenceId);
          delete.executeUpdate();
        }
      }
    } catch (SQLException failed) {
      LOG.debug("The events of {} stay.", persistenceId, failed);
    }
  }

  private Connection connect() throws SQLException {
    Properties properties = new Properties();
    if (!settings.user().isEmpty()) {
      properties.put("user", settings.user());
      properties.put("password", settings.password());
    }
    if (database == Database.POSTGRESQL) {
      properties.putAll(PostgresSession.TIMES);
    }
    return DriverManager.getConnection(url, properties);
  }

  private static boolean exist(Connection connection, String table) throws SQLException {
    try (ResultSet found =
        connection.getMetaData().getTables(connection.getCatalog(), null, "%", null)) {
      while (found.next()) {
        if (table.equalsIgnoreCase(found.getString("TABLE_NAME"))) {
          return true;
        }
      }
      return false;
    }
  }

  /** Makes what a script makes, unless one of its tables is there. */
  private void create(Connection connection, String table, String script) throws SQLException {
    if (exist(connection, table)) {
      return;
    }
    if (!settings.createsTables() || !database.plainScript()) {
      throw new IllegalStateException(
          "The database "
              + settings
              + " has no table "
              + table
              + ". Run the script that 'java -cp <your application> io.actormesh.state.PrintTables "
              + database.name().toLowerCase(Locale.ROOT)
              + "' prints"
              + (database.plainScript() ? ", or set actormesh.state.create-tables = on" : ""));
    }
    try (Statement statement = connection.createStatement()) {
      for (String part : script.split(";", -1)) {
        if (!part.isBlank()) {
          statement.execute(part);
        }
      }
      LOG.info("Created the missing {} schema in {}", table, settings);
    } catch (SQLException failed) {
      // Another node may be making them at the same time.
      if (!exist(connection, table)) {
        throw new IllegalStateException(
            "The tables for state cannot be made in " + settings + ": " + failed.getMessage(),
            failed);
      }
    }
  }

  /** The script of all tables. */
  static String script(Database database) {
    return pluginScript(database) + ReminderTable.script(database);
  }

  private static String pluginScript(Database database) {
    try (InputStream script = JdbcAsyncWriteJournal.class.getResourceAsStream(database.script())) {
      if (script == null) {
        throw new IllegalStateException(database.script() + " is not in pekko-persistence-jdbc");
      }
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
