package io.actormesh.state;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

/**
 * The settings of connections to PostgreSQL. Each timeout is a maximum, so a shorter timeout of the
 * server, database, role or URL stays in effect.
 */
final class PostgresSession {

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

  /** The initialization SQL for the connections that actors use to persist and recover. */
  static final String INIT_SQL =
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

  private static final String TRANSACTION_LIMITS =
      limit("idle_in_transaction_session_timeout", IDLE_TRANSACTION_TIMEOUT_MILLIS, true)
          + "; "
          + limit("statement_timeout", STATEMENT_TIMEOUT_MILLIS, true);

  private PostgresSession() {}

  /**
   * Returns a connection whose transactions the server ends if this node is lost. Behind a pooler,
   * a session setting would apply to other clients and miss this one, so the limits are set in each
   * transaction instead, at the cost of one round trip. Closes the connection if it fails.
   */
  static Connection withLimits(Connection connection, Set<String> urlParameters)
      throws SQLException {
    try {
      if (!isDirect(connection)) {
        if (!urlParameters.contains("prepareThreshold")) {
          disableNamedStatements(connection);
        }
        return withTransactionLimits(connection);
      }
      Jdbc.execute(connection, SESSION_LIMITS);
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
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

  /** Intercepts the start of transactions, because the JDBC plugin also starts some. */
  private static Connection withTransactionLimits(Connection connection) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          Object result = Proxies.invoke(connection, method, arguments);
          if (method.getName().equals("setAutoCommit") && !connection.getAutoCommit()) {
            Jdbc.execute(connection, TRANSACTION_LIMITS);
          }
          return result;
        };
    return Proxies.of(Connection.class, handler);
  }

  /** Returns whether a result of {@link #withLimits} is a connection to a pooler. */
  static boolean isPooled(Connection connection) {
    return Proxy.isProxyClass(connection.getClass());
  }

  /** Returns a statement that sets a timeout if it is disabled or exceeds the maximum. */
  private static String limit(String name, int maxMillis, boolean local) {
    return ("SELECT set_config('" + name + "', '" + maxMillis + "', " + local + ")")
        + (" WHERE current_setting('" + name + "')::interval")
        + (" NOT BETWEEN '1 ms' AND '" + maxMillis + " ms'");
  }
}
