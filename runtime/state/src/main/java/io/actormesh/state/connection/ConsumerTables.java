package io.actormesh.state.connection;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.state.schema.ConsumerSchema;
import io.actormesh.state.schema.LaneSchema;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SchemaException;
import io.actormesh.state.sql.SqlErrors;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A helper that creates and verifies the tables and triggers of consumers. All methods block. */
public final class ConsumerTables {

  private static final Logger LOG = LoggerFactory.getLogger(ConsumerTables.class);

  private static final String POSTGRESQL_TRIGGERS =
      """
      SELECT tgname FROM pg_trigger WHERE tgrelid = to_regclass(?) AND tgenabled IN ('O', 'A')
        AND tgname IN ('actormesh_capture', 'actormesh_retain')\
      """;

  private static final String H2_TRIGGERS =
      """
      SELECT trigger_name FROM information_schema.triggers WHERE upper(event_object_table) = upper(?)
        AND upper(event_object_schema) = upper(coalesce(nullif(?, ''), current_schema))
        AND upper(trigger_name) IN ('ACTORMESH_CAPTURE', 'ACTORMESH_RETAIN')\
      """;

  private static final String POSTGRESQL_TABLE = "SELECT 1 WHERE to_regclass(?) IS NOT NULL";

  private static final String H2_TABLE =
      "SELECT 1 FROM information_schema.tables"
          + " WHERE table_schema = current_schema AND upper(table_name) = upper(?)";

  private static final String H2_INDEX =
      "SELECT 1 FROM information_schema.indexes"
          + " WHERE index_schema = current_schema AND upper(index_name) = upper(?)";

  /** The lock that serializes creation in H2, whose DDL statements are not transactional. */
  private static final Object H2_LOCK = new Object();

  private final Database database;
  private final SqlTemplate journal;
  private final StateSettings settings;
  private final AtomicInteger attempts = new AtomicInteger();
  private final AtomicBoolean missingTriggerLogged = new AtomicBoolean();
  private volatile boolean upgraded;

  public ConsumerTables(Database database, SqlTemplate journal, StateSettings settings) {
    this.database = database;
    this.journal = journal;
    this.settings = settings;
  }

  /** Returns whether the registry exists, without causing an error in the database's log. */
  public boolean exist(Connection connection) throws SQLException {
    return exists(connection, "actormesh_consumer");
  }

  public boolean hasPauseTable(Connection connection) throws SQLException {
    return exists(connection, "actormesh_consumer_pause");
  }

  /** Adds the table of paused consumers to a database that lacks it. */
  public void ensurePauseTable(Connection connection) throws SQLException {
    if (hasPauseTable(connection)) {
      return;
    }
    String problem =
        "Pausing a consumer requires the table actormesh_consumer_pause. As the owner of the"
            + " journal table, run "
            + script("consumers");
    if (!settings.createsTables()) {
      throw new SchemaException(problem);
    }
    try {
      Jdbc.execute(connection, Schema.withGrants(ConsumerSchema.PAUSE + ";\n", database, journal));
    } catch (SQLException e) {
      if (SqlErrors.isPermanent(e)) {
        throw new SchemaException(problem, e);
      }
      throw e;
    }
  }

  private boolean exists(Connection connection, String table) throws SQLException {
    return database == Database.POSTGRESQL
        ? Jdbc.exists(connection, POSTGRESQL_TABLE, table)
        : database == Database.H2 && Jdbc.exists(connection, H2_TABLE, table);
  }

  /**
   * Creates the tables, columns and triggers if they are missing and the settings allow it.
   *
   * @throws SchemaException if they are missing and cannot be created
   */
  public void ensure(Connection connection) throws SQLException {
    if (!verify(connection)) {
      ensureTables(connection);
    }
    // A restore may have removed the columns.
    upgraded = false;
    ensureUpgraded(connection);
  }

  /**
   * Runs {@link ConsumerSchema#upgrade} if it is necessary and the settings allow it. After that,
   * it runs no query.
   *
   * @throws SchemaException if the upgrade is necessary and cannot be run
   */
  public void ensureUpgraded(Connection connection) throws SQLException {
    if (!upgraded && !isUpgraded(connection, database)) {
      upgrade(connection);
    }
    upgraded = true;
  }

  /**
   * Upgrades an H2 database before the node writes to it. H2 replaces a table to add a column,
   * which fails a concurrent write.
   */
  static void prepareH2(Connection connection, StateSettings settings) throws SQLException {
    synchronized (H2_LOCK) {
      if (settings.createsTables() && Jdbc.exists(connection, H2_TABLE, "actormesh_pending")) {
        // Only the grants of PostgreSQL name the journal.
        alter(connection, Database.H2, new SqlTemplate(ConfigFactory.empty(), List.of()), settings);
      }
    }
  }

  private static boolean isUpgraded(Connection connection, Database database) throws SQLException {
    return Jdbc.exists(
        connection,
        database == Database.POSTGRESQL ? POSTGRESQL_TABLE : H2_INDEX,
        LaneSchema.LAST_INDEX);
  }

  private void upgrade(Connection connection) throws SQLException {
    String problem =
        "The table actormesh_pending in " + settings + " lacks the columns for retries and lanes";
    String fix =
        ". As the owner of that table and of actormesh_reminder, run " + script("delivery");
    if (!settings.createsTables()) {
      throw new SchemaException(problem + fix + ", or set actormesh.state.create-tables = on");
    }
    try {
      if (database == Database.POSTGRESQL) {
        var unused =
            Jdbc.inTransaction(
                connection,
                transaction -> {
                  Jdbc.execute(transaction, Tables.POSTGRESQL_LOCK);
                  limitLockWait(transaction);
                  alter(transaction, database, journal, settings);
                  return true;
                });
      } else {
        synchronized (H2_LOCK) {
          alter(connection, database, journal, settings);
        }
      }
    } catch (SQLException e) {
      if (SqlErrors.isPermanent(e)) {
        throw new SchemaException(
            problem + ", and adding them has failed: " + SqlErrors.describe(e) + fix, e);
      }
      if (SqlErrors.isLockTimeout(e)) {
        throw new SQLException(
            "Cannot add the columns for retries and lanes while an open transaction, a dump or a vacuum locks actormesh_pending",
            e.getSQLState());
      }
      throw e;
    }
  }

  private static void alter(
      Connection connection, Database database, SqlTemplate journal, StateSettings settings)
      throws SQLException {
    if (!isUpgraded(connection, database)) {
      Jdbc.execute(connection, ConsumerSchema.upgrade(database, journal));
      LOG.info("Added the columns for retries and lanes to actormesh_pending in {}", settings);
    }
  }

  private void ensureTables(Connection connection) throws SQLException {
    if (!settings.createsTables()) {
      throw new SchemaException(
          "The database "
              + settings
              + " has no table actormesh_consumer, or lacks its triggers. Run "
              + script("consumers")
              + ", or set actormesh.state.create-tables = on");
    }
    try {
      if (database == Database.POSTGRESQL) {
        var unused = Jdbc.inTransaction(connection, this::createInPostgres);
      } else {
        synchronized (H2_LOCK) {
          create(connection);
        }
      }
    } catch (SQLException e) {
      if (SqlErrors.isPermanent(e)) {
        throw new SchemaException(
            "Failed to create the consumer tables in "
                + settings
                + ": "
                + SqlErrors.describe(e)
                + ". As the owner of the journal table, run "
                + script("consumers"),
            e);
      }
      if (SqlErrors.isLockTimeout(e)) {
        throw new SQLException(
            "Cannot add the triggers for consumers while an open write or a vacuum locks the"
                + " journal",
            e.getSQLState());
      }
      throw e;
    }
  }

  /**
   * Returns whether the tables and triggers exist.
   *
   * @throws SchemaException if consumers are registered but a trigger is missing. Creating the
   *     trigger automatically would hide the loss of events
   */
  public boolean verify(Connection connection) throws SQLException {
    if (!exist(connection)) {
      return false;
    }
    // Read the registry first, because a consumer is registered only after the triggers exist.
    boolean registered =
        Jdbc.exists(connection, "SELECT 1 FROM actormesh_consumer WHERE name > '' LIMIT 1");
    boolean triggers = hasTriggers(connection);
    boolean alreadyLogged = missingTriggerLogged.getAndSet(registered && !triggers);
    if (registered && !triggers) {
      String message =
          "The trigger actormesh_capture or actormesh_retain in "
              + settings
              + " is missing or disabled, so consumers may have missed events. Run "
              + script("consumers")
              + ". To deliver the missed events, retire each consumer and register it from the"
              + " beginning. If a restore has removed the triggers, restore the backup into an"
              + " empty database instead";
      if (!alreadyLogged) {
        LOG.error("{}", message);
      }
      throw new SchemaException(message);
    }
    return triggers;
  }

  /** Returns a PostgreSQL expression for the number of enabled triggers. */
  public String triggerCount() {
    String table = database.literal(journal.expand("{event_journal}"));
    return "SELECT count(*) FROM (" + POSTGRESQL_TRIGGERS.replace("?", table) + ") triggers";
  }

  private boolean hasTriggers(Connection connection) throws SQLException {
    List<String> names =
        database == Database.POSTGRESQL
            ? Jdbc.strings(connection, POSTGRESQL_TRIGGERS, journal.expand("{event_journal}"))
            : Jdbc.strings(
                connection,
                H2_TRIGGERS,
                journal.tables().getString("event_journal.tableName"),
                journal.tables().getString("event_journal.schemaName").strip());
    return names.size() == 2;
  }

  private boolean createInPostgres(Connection transaction) throws SQLException {
    String encoding = Jdbc.strings(transaction, "SHOW server_encoding").get(0);
    if (!encoding.equals("UTF8")) {
      throw new SchemaException(
          "Event consumers require a database with the encoding UTF8, but "
              + settings
              + " has the encoding "
              + encoding);
    }
    Jdbc.execute(transaction, Tables.POSTGRESQL_LOCK);
    if (hasTriggers(transaction) && !exist(transaction)) {
      // Replacing the triggers would silently stop the capture for the other schema's consumers.
      throw new SchemaException(
          "The journal in "
              + settings
              + " has the triggers actormesh_capture and actormesh_retain, but their table"
              + " actormesh_consumer is not in the search path. Connect with the same schema as the"
              + " other nodes, or drop the triggers if the table has been dropped");
    }
    limitLockWait(transaction);
    create(transaction);
    return true;
  }

  /**
   * Limits the wait of a schema change for open writes, because new writes queue behind it. Every
   * tenth attempt exceeds {@code deadlock_timeout}, after which autovacuum yields its lock.
   */
  private void limitLockWait(Connection transaction) throws SQLException {
    int timeoutMillis = attempts.incrementAndGet() % 10 == 0 ? 1500 : 200;
    Jdbc.execute(transaction, "SET LOCAL lock_timeout = " + timeoutMillis);
  }

  private void create(Connection connection) throws SQLException {
    if (!exist(connection) || !hasTriggers(connection)) {
      for (String statement : ConsumerSchema.statements(database, journal)) {
        Jdbc.execute(connection, statement);
      }
      LOG.info("Created the tables and triggers for event consumers in {}", settings);
    }
  }

  private String script(String name) {
    return "the script printed by 'meshctl tables <your jar> "
        + database.name().toLowerCase(Locale.ROOT)
        + " "
        + name
        + "'";
  }
}
