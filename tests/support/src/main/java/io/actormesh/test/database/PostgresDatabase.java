package io.actormesh.test.database;

import java.io.IOException;
import java.sql.SQLException;

/**
 * A database in a real PostgreSQL server, which accepts the superuser {@code shop} without a
 * password. Closing it deletes its data.
 */
public interface PostgresDatabase extends AutoCloseable {

  /**
   * Creates an empty database in the server that the tests of this JVM share. Skips the test if
   * PostgreSQL is not installed.
   *
   * <p>Roles, settings, transaction IDs and views such as {@code pg_stat_activity} belong to the
   * whole server. Start the name of a role with {@link #name}, and restrict such views to {@code
   * current_database()}. A test that stops or reconfigures the server needs a {@link
   * PostgresServer} of its own.
   */
  static PostgresDatabase create() throws IOException, SQLException {
    return SharedPostgres.createDatabase();
  }

  /** Returns the name of the database, which is unique in its server. */
  String name();

  /** Returns the JDBC URL. */
  String url();

  /** Returns the log of the server. */
  String log() throws IOException;

  /** Returns the node settings that use this database as the state database. */
  default String settings() {
    return Sql.settings(url());
  }

  default long count(String table) throws SQLException {
    return Sql.count(url(), table);
  }

  default void execute(String sql) throws SQLException {
    Sql.execute(url(), sql);
  }

  /** Returns the number of this database's sessions that wait for a lock. */
  default long blockedSessions() throws SQLException {
    return count(
        "pg_locks join pg_stat_activity using (pid)"
            + " where not granted and datname = current_database()");
  }

  @Override
  void close();
}
