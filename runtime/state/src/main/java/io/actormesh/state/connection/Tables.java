package io.actormesh.state.connection;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.state.schema.Collations;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A helper that creates and verifies the tables for events, snapshots, durable state and reminders.
 * All methods block.
 */
public final class Tables {

  private static final Logger LOG = LoggerFactory.getLogger(Tables.class);

  private static final String JOURNAL = "event_journal";

  /** A query without rows, which fails if the journal is missing or inaccessible. */
  static final String JOURNAL_PROBE = "SELECT 1 FROM " + JOURNAL + " WHERE 1 = 0";

  /** H2's error code for a database that another process has open. */
  private static final int H2_DATABASE_IN_USE = 90_020;

  /**
   * The advisory lock that serializes table creation between nodes that start at the same time. The
   * lock ID is arbitrary.
   */
  public static final String POSTGRESQL_LOCK = "SELECT pg_advisory_xact_lock(7355026)";

  private final String url;
  private final StateSettings settings;
  private final Database database;

  public Tables(String url, StateSettings settings) {
    this.url = url;
    this.settings = settings;
    this.database = Database.of(url).orElseThrow();
  }

  /**
   * Calls {@link #ensure} if the database is reachable. Otherwise, the node's periodic database
   * check reports the problem and calls {@code ensure} once the database is available.
   */
  public void prepare() {
    try (Connection connection = Connections.open(url, settings)) {
      ensure(connection);
      if (database == Database.H2) {
        ConsumerTables.prepareH2(connection, settings);
      }
    } catch (SQLException e) {
      if (e.getErrorCode() == H2_DATABASE_IN_USE && settings.embedded()) {
        throw new IllegalStateException(
            "The embedded state database in "
                + settings.directory()
                + " is in use by another process. Give this node a unique name"
                + " (actormesh.node.name or MESH_NODE) or a different actormesh.state.directory",
            e);
      }
      LOG.debug("Failed to prepare the state tables in {}; will retry later.", settings, e);
    }
  }

  /**
   * Creates any missing tables if the settings allow it, and verifies the tables.
   *
   * @throws IllegalStateException if the tables are missing or unusable; the message explains the
   *     fix
   */
  public void ensure(Connection connection) throws SQLException {
    create(connection, JOURNAL, Schema.persistence(database));
    create(connection, Schema.REMINDERS, Schema.reminders(database));
    if (database.isMySqlDialect()) {
      Collations.requireBinary(connection, database);
    }
  }

  /** Returns whether the journal and reminder tables exist. */
  public static boolean allExist(Connection connection) throws SQLException {
    return exists(connection, JOURNAL) && exists(connection, Schema.REMINDERS);
  }

  /**
   * Returns whether a table exists. This method runs a query instead of reading metadata, so that
   * the name is resolved through the same search path as in all other queries.
   */
  public static boolean exists(Connection connection, String table) throws SQLException {
    try {
      Jdbc.execute(connection, "SELECT 1 FROM " + table + " WHERE 1 = 0");
      return true;
    } catch (SQLException e) {
      if (SqlErrors.isMissingTable(e)) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Returns whether a table exists, without aborting the connection's transaction if it does not.
   */
  public static boolean existsInTransaction(Connection transaction, String table)
      throws SQLException {
    Savepoint savepoint = transaction.setSavepoint();
    boolean exists = exists(transaction, table);
    if (!exists) {
      transaction.rollback(savepoint);
    }
    return exists;
  }

  /**
   * Runs a script that creates {@code table}, unless the table exists.
   *
   * @throws IllegalStateException if the table is missing and cannot be created
   */
  public void create(Connection connection, String table, String script) throws SQLException {
    create(connection, table, script, "");
  }

  /** Creates a table that {@code meshctl tables} also prints alone, given that script's name. */
  public void create(Connection connection, String table, String script, String scriptName)
      throws SQLException {
    if (exists(connection, table)) {
      return;
    }
    if (!settings.createsTables() || !database.plainScript()) {
      throw new IllegalStateException(
          "The database "
              + settings
              + " has no table "
              + table
              + ". Create the tables with the script printed by 'meshctl tables <your jar> "
              + (database.name().toLowerCase(Locale.ROOT) + " " + scriptName).strip()
              + "'"
              + (database.plainScript() ? ", or set actormesh.state.create-tables = on" : ""));
    }
    try {
      var unused = Jdbc.inTransaction(connection, transaction -> runScript(transaction, script));
      LOG.info("Created the missing {} schema in {}", table, settings);
    } catch (SQLException e) {
      // Another node may have created the tables concurrently.
      if (!exists(connection, table)) {
        throw new IllegalStateException(
            "Failed to create the state tables in " + settings + ": " + SqlErrors.describe(e), e);
      }
    }
  }

  private boolean runScript(Connection connection, String script) throws SQLException {
    if (database == Database.POSTGRESQL) {
      Jdbc.execute(connection, POSTGRESQL_LOCK);
    }
    for (String part : script.split(";", -1)) {
      if (!part.isBlank()) {
        Jdbc.execute(connection, part);
      }
    }
    return true;
  }

  /**
   * Marks the events of a warm-up actor as deleted, and deletes its snapshots. Removing the event
   * rows would leave a gap in the journal's offsets, which would stall {@code eventsByTag}.
   */
  public void discard(String persistenceId) {
    try (Connection connection = Connections.open(url, settings)) {
      String mark = "UPDATE " + JOURNAL + " SET deleted = ? WHERE persistence_id = ?";
      Jdbc.update(connection, mark, true, persistenceId);
      Jdbc.update(connection, "DELETE FROM snapshot WHERE persistence_id = ?", persistenceId);
    } catch (SQLException e) {
      LOG.debug("Failed to discard the warm-up events of {}.", persistenceId, e);
    }
  }
}
