package io.actormesh.state;

import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A connection that runs prepared statements only on the history for which it was opened, and only
 * while the {@link HistoryGate} is open. Plain statements pass, because they carry no data.
 *
 * <p>A direct connection ends with its server process. A pooler can send each transaction to
 * another server, so each transaction then starts with a {@link PostgresHistory#guard}.
 */
final class HistoryConnection implements InvocationHandler {

  private static final ThreadLocal<Boolean> VALIDATES = ThreadLocal.withInitial(() -> true);

  private final Connection connection;
  private final DatabaseHistory history;
  private final HistoryGate gate;
  private final String guard;
  private final boolean pooled;

  private HistoryConnection(Primaries.Session session, HistoryGate gate) {
    this.connection = session.connection();
    this.history = session.history();
    this.gate = gate;
    this.guard = PostgresHistory.guard(history);
    this.pooled = PostgresSession.isPooled(connection);
  }

  static Connection wrap(Primaries.Session session, HistoryGate gate) {
    return Proxies.of(Connection.class, new HistoryConnection(session, gate));
  }

  /**
   * Borrows a connection without the pool's validation query, for a caller that tests it itself.
   */
  static Connection borrowUnvalidated(DataSource pool) throws SQLException {
    VALIDATES.set(false);
    try {
      return pool.getConnection();
    } finally {
      VALIDATES.remove();
    }
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    switch (method.getName()) {
      case "prepareStatement" -> {
        return prepare(method, arguments);
      }
      case "isValid" -> {
        return isCurrent() && (!VALIDATES.get() || connection.isValid((Integer) arguments[0]));
      }
      case "setAutoCommit" -> {
        connection.setAutoCommit((Boolean) arguments[0]);
        if (pooled && !connection.getAutoCommit()) {
          requireUnchanged();
        }
        return null;
      }
      default -> {
        return Proxies.invoke(connection, method, arguments);
      }
    }
  }

  private boolean isCurrent() {
    return history.isSameAs(gate.state().history());
  }

  private Object prepare(Method method, Object[] arguments) throws Throwable {
    HistoryGate.State state = gate.state();
    if (!history.isSameAs(state.history())) {
      throw PostgresHistory.outdated();
    }
    if (!state.open()) {
      // The pool keeps the connection, so that queued statements fail without waiting for one.
      throw new SQLException(
          gate.isIntact()
              ? "The database has restarted, and the other nodes have not checked their writes yet"
              : "The database's history has changed, and the mesh is discarding its outdated state",
          "55000");
    }
    if (!pooled || !connection.getAutoCommit()) {
      return Proxies.invoke(connection, method, arguments);
    }
    // Both statements share one round trip and one transaction.
    arguments[0] = guard + "; " + arguments[0];
    var statement = (PreparedStatement) Proxies.invoke(connection, method, arguments);
    return Proxies.of(
        PreparedStatement.class,
        (proxy, called, values) -> invokeGuarded(statement, called, values));
  }

  private Object invokeGuarded(PreparedStatement statement, Method method, Object[] arguments)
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

  private void requireUnchanged() throws SQLException {
    try {
      Jdbc.execute(connection, guard);
    } catch (SQLException e) {
      throw PostgresHistory.translate(e);
    }
  }
}
