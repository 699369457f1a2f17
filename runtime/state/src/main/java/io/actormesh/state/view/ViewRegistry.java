package io.actormesh.state.view;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.view.ViewStore.Entry;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.schema.ViewSchema;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.PooledStatements.Work;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The table that lists the versions of all views, and the creation and removal of their tables. A
 * table is created before its entry, and dropped after it. All methods block.
 */
public final class ViewRegistry {

  private static final Logger LOG = LoggerFactory.getLogger(ViewRegistry.class);

  private record StoredEntry(int format, String definition, boolean built) {}

  private final StateSettings settings;
  private final Tables tables;
  private final ViewSchema schema;

  ViewRegistry(StateSettings settings, Tables tables, ViewSchema schema) {
    this.settings = settings;
    this.tables = tables;
    this.schema = schema;
  }

  void create(Connection connection, ViewTable table) throws SQLException {
    createTable(connection, ViewSchema.REGISTRY, table, schema.registry());
    if (find(connection, table).isPresent()) {
      for (String name : ViewSchema.names(table)) {
        if (!Tables.exists(connection, name)) {
          throw new IllegalArgumentException(
              String.format(
                  Locale.ROOT,
                  "The table %s of %s has been dropped. Increase the version to build the view again",
                  name,
                  table));
        }
      }
      return;
    }
    for (String name : ViewSchema.names(table)) {
      createTable(connection, name, table, schema.table(table));
    }
    // Another node may have created the entry and written the first rows in the meantime.
    if (hasRows(connection, table) && find(connection, table).isEmpty()) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The table %s contains rows from an earlier build of %s. Drop the table, or increase"
                  + " the version of the view",
              table.name(),
              table));
    }
    try {
      Jdbc.update(
          connection,
          "INSERT INTO actormesh_view (consumer, table_name, format, definition, built)"
              + " VALUES (?, ?, ?, ?, FALSE)",
          table.consumer(),
          table.name(),
          ViewSchema.format(table),
          table.definition());
    } catch (SQLException e) {
      if (!SqlErrors.violatesConstraint(e) || find(connection, table).isEmpty()) {
        throw e;
      }
    }
  }

  private void createTable(Connection connection, String name, ViewTable view, String script)
      throws SQLException {
    if (!settings.createsTables() && !Tables.exists(connection, name)) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The database %s has no table %s, which %s requires. Set"
                  + " actormesh.state.create-tables = on, or run this script:\n"
                  + "%s%s",
              settings,
              name,
              view,
              schema.registry(),
              schema.table(view)));
    }
    try {
      tables.create(connection, name, script);
    } catch (IllegalStateException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Returns whether the table has rows, and verifies that it has all columns. */
  private boolean hasRows(Connection connection, ViewTable table) throws SQLException {
    String sql =
        String.format(
            Locale.ROOT,
            "SELECT %s FROM %s LIMIT 1",
            String.join(", ", ViewSchema.writtenColumns(table)),
            ViewSchema.quote(table.name()));
    try {
      return !Jdbc.query(connection, sql, row -> true).isEmpty();
    } catch (SQLException e) {
      if (!String.valueOf(e.getSQLState()).startsWith("42")) {
        throw e;
      }
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The table %s does not match %s: %s. Drop it, and run this script:\n%s",
              table.name(),
              table,
              SqlErrors.describe(e),
              schema.table(table)),
          e);
    }
  }

  Optional<Entry> find(Connection connection, ViewTable table) throws SQLException {
    List<StoredEntry> entries;
    try {
      entries =
          Jdbc.query(
              connection,
              "SELECT format, definition, built FROM actormesh_view WHERE consumer = ?",
              row -> new StoredEntry(row.getInt(1), row.getString(2), row.getBoolean(3)),
              table.consumer());
    } catch (SQLException e) {
      if (SqlErrors.isMissingTable(e)) {
        return Optional.empty();
      }
      throw e;
    }
    return entries.stream().findFirst().map(entry -> verify(table, entry));
  }

  private static Entry verify(ViewTable table, StoredEntry entry) {
    if (entry.format() != ViewSchema.format(table)) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The table %s has format %s (expected: %s). Use the release of Actormesh that created"
                  + " it, or increase the version of the view",
              table.name(),
              entry.format(),
              ViewSchema.format(table)));
    }
    if (!entry.definition().equals(table.definition())) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The row type, the indexes or the source of %s have changed. Increase the version of"
                  + " the view, or restore its definition.\n"
                  + "  In the database: %s\n"
                  + "  Declared:        %s",
              table,
              entry.definition(),
              table.definition()));
    }
    return new Entry(entry.built());
  }

  boolean markBuilt(Connection connection, ViewTable table) throws SQLException {
    String sql = "UPDATE actormesh_view SET built = TRUE WHERE consumer = ? AND NOT built";
    return Jdbc.update(connection, sql, table.consumer()) > 0;
  }

  /**
   * Retires a consumer. If it maintains a view, also deletes the view's entry in the same
   * transaction, and then drops its table.
   *
   * @param retireConsumer returns whether the consumer was registered
   */
  public static boolean retire(
      Connection connection, StateSettings settings, String consumer, Work<Boolean> retireConsumer)
      throws SQLException {
    if (!consumer.startsWith(ViewTable.CONSUMER_PREFIX)) {
      return retireConsumer.execute(connection);
    }
    List<String> viewTables =
        Jdbc.strings(
            connection, "SELECT table_name FROM actormesh_view WHERE consumer = ?", consumer);
    boolean retired =
        Jdbc.inTransaction(
            connection,
            transaction -> {
              Jdbc.update(transaction, "DELETE FROM actormesh_view WHERE consumer = ?", consumer);
              return retireConsumer.execute(transaction);
            });
    for (String table : viewTables) {
      dropTables(connection, settings.createsTables(), table);
    }
    return retired;
  }

  /** Drops the tables of a retired view's lists, and then the table to which they refer. */
  static void dropTables(Connection connection, boolean allowed, String table) throws SQLException {
    for (int list = 0; Tables.exists(connection, ViewTable.listTable(table, list)); list++) {
      dropTable(connection, allowed, ViewTable.listTable(table, list));
    }
    dropTable(connection, allowed, table);
  }

  /** Drops the table of a retired view, or logs the statement that does so. */
  private static void dropTable(Connection connection, boolean allowed, String table) {
    String drop = "DROP TABLE IF EXISTS " + ViewSchema.quote(table);
    String reason = "actormesh.state.create-tables is off";
    if (allowed) {
      try {
        Jdbc.update(connection, drop);
        LOG.info("Dropped the table {} of a retired view.", table);
        return;
      } catch (SQLException e) {
        reason = SqlErrors.describe(e);
      }
    }
    LOG.warn(
        "The table of a retired view was not dropped ({}). It is no longer updated, and erasing a"
            + " key does not delete its row. Run: {};",
        reason,
        drop);
  }
}
