package io.actormesh.state.connection;

import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.Proxies;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

/**
 * A connection to a pooler of PostgreSQL, which can send each transaction to another session or
 * server. Each transaction therefore starts with a query that applies the node's settings. Plain
 * statements in auto-commit mode pass unchanged, because they carry no data.
 */
final class PoolerConnection implements InvocationHandler {

  private final Connection connection;
  private volatile String preamble = "SELECT " + PostgresSession.durableCommit(true);

  private PoolerConnection(Connection connection) {
    this.connection = connection;
  }

  static Connection wrap(Connection connection) {
    return Proxies.of(Connection.class, new PoolerConnection(connection));
  }

  /**
   * Starts each further transaction with a {@link PostgresHistory#guard}. Ignores a direct
   * connection, which ends with its server process.
   */
  static void guard(Connection connection, String guard) {
    if (Proxy.isProxyClass(connection.getClass())
        && Proxy.getInvocationHandler(connection) instanceof PoolerConnection pooler) {
      pooler.preamble = guard + ", " + PostgresSession.durableCommit(true);
    }
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("prepareStatement") && connection.getAutoCommit()) {
      return prepare(method, arguments);
    }
    Object result = Proxies.invoke(connection, method, arguments);
    // The JDBC plugin also starts transactions, so their start is intercepted here.
    if (method.getName().equals("setAutoCommit") && !connection.getAutoCommit()) {
      try {
        Jdbc.execute(connection, PostgresSession.TRANSACTION_LIMITS + "; " + preamble);
      } catch (SQLException e) {
        throw PostgresHistory.translate(e);
      }
    }
    return result;
  }

  /** Adds the preamble to a statement, with which it shares one round trip and one transaction. */
  private Object prepare(Method method, Object[] arguments) throws Throwable {
    String sql = (String) arguments[0];
    // No query may precede the choice of an isolation level.
    int start = sql.startsWith("BEGIN") ? sql.indexOf(';') + 1 : 0;
    arguments[0] = sql.substring(0, start) + preamble + "; " + sql.substring(start);
    var statement = (PreparedStatement) Proxies.invoke(connection, method, arguments);
    return Proxies.of(
        PreparedStatement.class, (proxy, called, values) -> invokeOn(statement, called, values));
  }

  private static Object invokeOn(PreparedStatement statement, Method method, Object[] arguments)
      throws Throwable {
    if (!method.getName().startsWith("execute")) {
      return Proxies.invoke(statement, method, arguments);
    }
    if (method.getName().endsWith("Batch")) {
      throw new SQLFeatureNotSupportedException("Behind a pooler, a batch requires a transaction");
    }
    try {
      statement.execute();
    } catch (SQLException e) {
      throw PostgresHistory.translate(e);
    }
    boolean hasRows = statement.getMoreResults();
    return switch (method.getName()) {
      case "executeQuery" -> statement.getResultSet();
      case "executeUpdate" -> statement.getUpdateCount();
      case "executeLargeUpdate" -> statement.getLargeUpdateCount();
      default -> hasRows;
    };
  }
}
