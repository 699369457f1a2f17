package io.actormesh.state.connection;

import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.state.sql.Proxies;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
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

  private HistoryConnection(Primaries.Session session, HistoryGate gate) {
    this.connection = session.connection();
    this.history = session.history();
    this.gate = gate;
  }

  static Connection wrap(Primaries.Session session, HistoryGate gate) {
    PoolerConnection.guard(session.connection(), PostgresHistory.guard(session.history()));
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
    return Proxies.invoke(connection, method, arguments);
  }
}
