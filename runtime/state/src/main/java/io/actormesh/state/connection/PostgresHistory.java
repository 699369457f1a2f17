package io.actormesh.state.connection;

import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;

/** The queries for the {@link DatabaseHistory} of a connection. They need no privileges. */
public final class PostgresHistory {

  /** The identity of the server process. A primary gets another timeline only after a restart. */
  public static final String PROCESS =
      "extract(epoch FROM pg_postmaster_start_time())::text || '/' || pg_is_in_recovery()";

  private static final String COMMON =
      "SELECT "
          + PROCESS
          + ", "
          + tables(Schema.REMINDERS)
          + ", coalesce(host(inet_server_addr()) || ':' || inet_server_port(), '')";

  /** After the crash of one backend, the server recovers without replacing its main process. */
  private static final String RECOVERY =
      "CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE coalesce(pg_last_wal_replay_lsn()::text, 'none') END";

  /** The name of a WAL file starts with the timeline, which the control file reports too late. */
  private static final String LINEAGE =
      ", (SELECT system_identifier::text FROM pg_control_system()), CASE WHEN pg_is_in_recovery()"
          + " THEN '0' ELSE left(pg_walfile_name(pg_current_wal_lsn()), 8) END, "
          + RECOVERY;

  /** The end of a crash recovery, if there was one, and the flushed position. */
  private static final String POSITIONS =
      ", coalesce(pg_last_wal_replay_lsn(), pg_current_wal_lsn()) - '0/0'::pg_lsn,"
          + " pg_current_wal_flush_lsn() - '0/0'::pg_lsn";

  private static final String NO_POSITIONS = ", 0, 0";

  /** The errors of servers that do not provide one of the log functions. */
  private static final Set<String> UNSUPPORTED = Set.of("0A000", "42501", "42883", "55000");

  private static final String CHANGED = "actormesh: history changed";

  private PostgresHistory() {}

  /**
   * Reads the history through an auto-commit connection.
   *
   * @param host the server's name in the URL
   */
  static DatabaseHistory read(Connection connection, String host) throws SQLException {
    try {
      return read(connection, host, LINEAGE);
    } catch (SQLException e) {
      if (!UNSUPPORTED.contains(String.valueOf(e.getSQLState()))) {
        throw e;
      }
      return read(connection, host, ", '', '0', ''");
    }
  }

  private static DatabaseHistory read(Connection connection, String host, String lineage)
      throws SQLException {
    String database =
        canReadMarkers(connection)
            ? new MarkerTable(Database.POSTGRESQL).identity(connection).orElse("")
            : "";
    return Jdbc.query(
            connection,
            COMMON + lineage,
            row ->
                new DatabaseHistory(
                    database,
                    row.getString(4),
                    Long.parseLong(row.getString(5), 16),
                    row.getString(1),
                    row.getString(2),
                    name(host, row.getString(3)),
                    row.getString(6)))
        .get(0);
  }

  /**
   * Returns whether the table of markers is readable. A node that only uses the arbiter needs none.
   */
  public static boolean canReadMarkers(Connection connection) throws SQLException {
    return Jdbc.exists(
        connection,
        "SELECT 1 WHERE has_table_privilege(to_regclass(?), 'SELECT')",
        Schema.REMINDERS);
  }

  private static String name(String host, String address) {
    return address.isEmpty() || address.equals(host) ? host : host + " (" + address + ")";
  }

  /** Returns an expression whose value starts with the process, and changes with the history. */
  public static String fingerprint(String table) {
    return PROCESS + " || ' ' || " + tables(table);
  }

  /** Returns an expression for the object IDs of the database and of a table. */
  public static String tables(String table) {
    return "(SELECT oid FROM pg_database WHERE datname = current_database()) || '/'"
        + (" || coalesce(to_regclass('" + table + "')::oid, 0)");
  }

  /** Returns a statement that aborts its transaction on any other history. */
  static String guard(DatabaseHistory history) {
    return guard(history, !history.recovery().isEmpty());
  }

  private static String guard(DatabaseHistory history, boolean withRecovery) {
    String expected =
        history.process() + " " + history.tables() + (withRecovery ? " " + history.recovery() : "");
    return ("SELECT (CASE "
            + fingerprint(Schema.REMINDERS)
            + (withRecovery ? " || ' ' || " + RECOVERY : ""))
        + (" WHEN '" + expected.replace("'", "''") + "' THEN '1' ELSE '" + CHANGED + "' END)::int");
  }

  /** Returns a {@link #guard} whose row has the positions, and to which columns can be appended. */
  static String positionsQuery(DatabaseHistory history) {
    return guard(history) + (history.timeline() == 0 ? NO_POSITIONS : POSITIONS);
  }

  static HistoryGate.Positions positions(ResultSet row) throws SQLException {
    return new HistoryGate.Positions(row.getLong(2), row.getLong(3));
  }

  /** Returns the positions of a history, and fails if the connection sees another one. */
  static HistoryGate.Positions positions(Connection connection, DatabaseHistory history)
      throws SQLException {
    try {
      return positions(connection, positionsQuery(history));
    } catch (SQLException e) {
      if (!UNSUPPORTED.contains(String.valueOf(e.getSQLState()))) {
        throw e;
      }
      return positions(connection, guard(history, false) + NO_POSITIONS);
    }
  }

  private static HistoryGate.Positions positions(Connection connection, String sql)
      throws SQLException {
    try {
      return Jdbc.query(connection, sql, PostgresHistory::positions).get(0);
    } catch (SQLException e) {
      throw translate(e);
    }
  }

  /**
   * Converts the failure of a {@link #guard} to {@link #outdated}, and returns any other as it is.
   */
  static SQLException translate(SQLException failure) {
    return "22P02".equals(failure.getSQLState())
            && String.valueOf(failure.getMessage()).contains(CHANGED)
        ? outdated()
        : failure;
  }

  /** Returns a connection failure, after which the pool replaces the connection. */
  static SQLException outdated() {
    return new SQLException("The database has restarted, failed over or been restored", "08006");
  }
}
