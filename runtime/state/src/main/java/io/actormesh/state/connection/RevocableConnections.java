package io.actormesh.state.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections that are closed if their node is rejected. Thread-safe. */
public final class RevocableConnections {
  private static final Logger LOG = LoggerFactory.getLogger(RevocableConnections.class);

  /** The references are weak, because the pools do not report which connections they close. */
  @GuardedBy("this") private final Set<Connection> open = Collections.newSetFromMap(new WeakHashMap<>());

  private volatile boolean revoked;

  /**
   * Adds a new connection of the driver, without its proxies, or fails if the node has been
   * rejected.
   */
  synchronized void add(Connection connection) throws SQLException {
    requireNotRevoked();
    open.add(connection);
  }

  void requireNotRevoked() throws SQLException {
    if (revoked) {
      throw new SQLException("The node has been rejected and no longer uses the database", "08004");
    }
  }

  /** Ends all connections and their statements. Blocks. */
  public void revoke() {
    List<Connection> all;
    synchronized (this) {
      revoked = true;
      all = new ArrayList<>(open);
      open.clear();
    }
    // All connections end first, so that a canceled write is not repeated on another one.
    List<Object> executors = new ArrayList<>();
    for (Connection connection : all) {
      attempt(() -> executors.add(postgresExecutor(connection)));
      attempt(() -> connection.abort(Runnable::run));
    }
    // PostgreSQL would commit a statement that waits for a lock even after its client has gone.
    for (Object executor : executors) {
      attempt(() -> executor.getClass().getMethod("sendQueryCancel").invoke(executor));
    }
    // H2 ignores an abort.
    all.forEach(connection -> attempt(connection::close));
  }

  /** Returns the object of PostgreSQL's driver that can cancel a statement after an abort. */
  private static Object postgresExecutor(Connection connection)
      throws SQLException, ReflectiveOperationException {
    // The application supplies the driver, so this module cannot refer to its classes.
    return connection.getClass().getMethod("getQueryExecutor").invoke(connection);
  }

  private interface Step {
    void run() throws SQLException, ReflectiveOperationException;
  }

  private static void attempt(Step step) {
    try {
      step.run();
    } catch (SQLException | ReflectiveOperationException | RuntimeException e) {
      LOG.debug("Skipped a step while ending a connection", e);
    }
  }
}
