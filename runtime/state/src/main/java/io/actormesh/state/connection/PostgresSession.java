package io.actormesh.state.connection;

import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

/**
 * The settings of connections to PostgreSQL. Each timeout is a maximum, so a shorter timeout of the
 * server, database, role or URL stays in effect.
 */
public final class PostgresSession {

  /**
   * The setting that disables sequential scans. For a nearly empty table, PostgreSQL plans a full
   * scan and caches that plan until it analyzes the table again, which takes a minute or more.
   * Until then, every query would scan all rows added in the meantime.
   */
  private static final String USE_INDEXES = "SET enable_seqscan = off";

  /**
   * The setting that disables the compilation of queries. It takes up to a second, and the
   * estimated cost of the {@link CombinedCheck} can exceed its threshold.
   */
  private static final String NO_COMPILATION = "SET jit = off";

  /**
   * The statement timeout, which is shorter than the socket timeout of 10 seconds. Without it, a
   * statement whose connection has been abandoned would keep waiting for its lock, and could commit
   * after the entity's next incarnation has recovered.
   */
  private static final int STATEMENT_TIMEOUT_MILLIS = 8000;

  /**
   * The time after which the server ends the idle transaction of a lost or paused node. It is
   * shorter than the statement timeout, so that a statement that waits for the transaction's locks
   * succeeds. No transaction may therefore wait for application code, such as a fold or a handler.
   */
  private static final int IDLE_TRANSACTION_TIMEOUT_MILLIS = 5000;

  /**
   * The isolation level, which overrides the database's default. A stricter one would fail
   * unrelated writes, and would hide a commit from the later statements of a transaction.
   */
  private static final String READ_COMMITTED =
      "SET default_transaction_isolation = 'read committed'";

  /** The initialization SQL for the pooled connections of entities, views and reminders. */
  public static final String INIT_SQL =
      String.join(
          "; ",
          USE_INDEXES,
          NO_COMPILATION,
          READ_COMMITTED,
          limit("statement_timeout", STATEMENT_TIMEOUT_MILLIS, false));

  /**
   * The limits of a session, in the units of {@code pg_settings}. The join omits the settings that
   * an older server lacks.
   *
   * <p>The TCP settings end the sessions of a lost host after about 10 seconds, including those
   * that are idle or have received only a part of a batch. A paused node still answers keep-alive
   * probes, so {@code idle_session_timeout} ends its sessions. That timeout exceeds the 30 minutes
   * after which a running node replaces a pooled connection.
   */
  private static final String SESSION_LIMITS =
      "SELECT set_config(name, maximum::text, false) FROM pg_settings JOIN (VALUES"
          + (" ('statement_timeout', " + STATEMENT_TIMEOUT_MILLIS + "),")
          + (" ('idle_in_transaction_session_timeout', " + IDLE_TRANSACTION_TIMEOUT_MILLIS + "),")
          + " ('tcp_keepalives_idle', 5), ('tcp_keepalives_interval', 2),"
          + " ('tcp_keepalives_count', 3), ('tcp_user_timeout', 10000),"
          + " ('idle_session_timeout', 35 * 60000)) AS limits(name, maximum) USING (name)"
          + " WHERE CASE vartype WHEN 'integer' THEN setting::int END NOT BETWEEN 1 AND maximum";

  static final String TRANSACTION_LIMITS =
      limit("idle_in_transaction_session_timeout", IDLE_TRANSACTION_TIMEOUT_MILLIS, true)
          + "; "
          + limit("statement_timeout", STATEMENT_TIMEOUT_MILLIS, true);

  private PostgresSession() {}

  /**
   * Returns a connection that uses the URL's schema and commits durably, and whose transactions the
   * server ends if this node is lost. Behind a pooler, a session setting would apply to other
   * clients and miss this one, so a {@link PoolerConnection} repeats them in each transaction.
   */
  static Connection configure(Connection connection, Map<String, String> urlParameters)
      throws SQLException {
    boolean direct = isDirect(connection);
    if (!direct && !urlParameters.containsKey("prepareThreshold")) {
      disableNamedStatements(connection);
    }
    SearchPath.verify(connection, urlParameters);
    if (!direct) {
      return PoolerConnection.wrap(connection);
    }
    Jdbc.execute(connection, SESSION_LIMITS + " UNION ALL SELECT " + durableCommit(false));
    return connection;
  }

  /**
   * Returns an expression that raises {@code synchronous_commit} from {@code off} to {@code on}. It
   * sets any other value again, so that a reload of the server's configuration cannot lower it.
   */
  static String durableCommit(boolean local) {
    return "set_config('synchronous_commit',"
        + (" coalesce(nullif(current_setting('synchronous_commit'), 'off'), 'on'), " + local + ")");
  }

  /** Returns whether the process ID of the handshake is the server's. A pooler generates an ID. */
  private static boolean isDirect(Connection connection) throws SQLException {
    Object announced;
    try {
      // The application supplies the driver, so this module cannot refer to PGConnection.
      announced = connection.getClass().getMethod("getBackendPID").invoke(connection);
    } catch (ReflectiveOperationException otherDriver) {
      return false;
    }
    return Jdbc.exists(connection, "SELECT 1 WHERE pg_backend_pid() = " + announced);
  }

  /** Stops naming prepared statements, which a pooler may send to another client's session. */
  private static void disableNamedStatements(Connection connection) {
    try {
      connection.getClass().getMethod("setPrepareThreshold", int.class).invoke(connection, 0);
    } catch (ReflectiveOperationException otherDriver) {
      // Only PostgreSQL's own driver has this setting.
    }
  }

  /** Returns a statement that sets a timeout if it is disabled or exceeds the maximum. */
  private static String limit(String name, int maxMillis, boolean local) {
    return ("SELECT set_config('" + name + "', '" + maxMillis + "', " + local + ")")
        + (" WHERE current_setting('" + name + "')::interval")
        + (" NOT BETWEEN '1 ms' AND '" + maxMillis + " ms'");
  }
}
