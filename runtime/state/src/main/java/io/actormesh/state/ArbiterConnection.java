package io.actormesh.state;

import io.actormesh.runtime.config.StartRejectedException;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.runtime.state.StoreUnavailableException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A dedicated connection to the arbiter's tables, which is replaced after any failure. It does not
 * come from a pool, so that busy entities cannot delay it. The methods block, and only {@link
 * #close} may be called concurrently.
 */
final class ArbiterConnection implements AutoCloseable {

  /**
   * The socket timeout. Canceling a statement instead would end its wait for a synchronous standby.
   */
  private static final int TIMEOUT_MILLIS = 4_000;

  private final StateSettings settings;
  private final HistoryGate gate;
  private final Primaries primaries;
  private volatile Primaries.@Nullable Session session;
  private volatile boolean closed;

  ArbiterConnection(StateSettings settings, HistoryGate gate) {
    this.settings = settings;
    this.gate = gate;
    this.primaries = new Primaries(settings.url(), gate);
  }

  /** Verifies the tables if the database is reachable. */
  void prepare() {
    try {
      var unused = run(connection -> true);
    } catch (StoreUnavailableException e) {
      // The first renewal reports the outage.
    } catch (IllegalStateException e) {
      throw new StartRejectedException(
          "This node cannot use its arbiter.", List.of(e.getMessage() + "."), e);
    }
  }

  <T> T run(PooledStatements.Work<T> work) {
    boolean succeeded = false;
    try {
      Primaries.Session current = session;
      current = current == null ? connect() : current;
      Optional<String> refusal = primaries.refusal(current.history());
      if (refusal.isPresent()) {
        throw new SQLException(refusal.get());
      }
      T result = work.execute(current.connection());
      succeeded = true;
      return result;
    } catch (SQLException e) {
      throw new StoreUnavailableException(
          "Failed to access the arbiter " + settings + ": " + SqlErrors.describe(e), e);
    } finally {
      if (!succeeded || closed) {
        disconnect();
      }
    }
  }

  /** Fails if a pooler has sent a statement to another server, which may be a former primary. */
  void requireSameServer(String fingerprint) throws SQLException {
    Primaries.Session current = session;
    if (current == null || !fingerprint.startsWith(current.history().process())) {
      throw new SQLException("The server has restarted or failed over");
    }
  }

  private Primaries.Session connect() throws SQLException {
    Primaries.Session opened = primaries.open(Connections.credentials(settings.url(), settings));
    session = opened;
    opened.connection().setNetworkTimeout(Runnable::run, TIMEOUT_MILLIS);
    ArbiterSchema.ensure(opened.connection(), settings);
    gate.learn(opened.history());
    return opened;
  }

  private void disconnect() {
    Primaries.Session current = session;
    session = null;
    try {
      if (current != null) {
        current.connection().close();
      }
    } catch (SQLException e) {
      // The server ends the session by its own timeouts.
    }
  }

  @Override
  public void close() {
    closed = true;
    disconnect();
  }
}
