package io.actormesh.state.connection;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * A connection that refuses a former primary, and is replaced after any failure. It does not come
 * from a pool, so that busy entities cannot delay it. The methods block, and only {@link #close}
 * may be called concurrently.
 */
public final class DedicatedConnection implements AutoCloseable {

  /** The preparation of each new connection. The history is null except on PostgreSQL. */
  @FunctionalInterface
  public interface Setup {
    void run(Connection connection, @Nullable DatabaseHistory history) throws SQLException;
  }

  /**
   * The socket timeout. Canceling a statement instead would end its wait for a synchronous standby.
   */
  private static final int TIMEOUT_MILLIS = 4_000;

  private final String name;
  private final String url;
  private final StateSettings settings;
  private final HistoryGate gate;
  private final Primaries primaries;
  private final Map<String, String> postgresProperties;
  private final Setup setup;
  private volatile @Nullable Connection connection;
  private volatile @Nullable DatabaseHistory history;
  private volatile boolean closed;

  /**
   * Creates an instance that connects on its first use.
   *
   * @param name the name of the database in error messages
   */
  public DedicatedConnection(
      String name,
      String url,
      StateSettings settings,
      HistoryGate gate,
      Map<String, String> postgresProperties,
      Setup setup) {
    this.name = name;
    this.url = url;
    this.settings = settings;
    this.gate = gate;
    this.primaries = new Primaries(url, gate);
    this.postgresProperties = postgresProperties;
    this.setup = setup;
  }

  /**
   * Returns a separate instance with the same settings, whose connections end with the given ones.
   */
  public DedicatedConnection revokedWith(RevocableConnections connections) {
    Setup revocable =
        (opened, server) -> {
          connections.add(opened.unwrap(Connection.class));
          setup.run(opened, server);
        };
    return new DedicatedConnection(name, url, settings, gate, postgresProperties, revocable);
  }

  public <T> T run(PooledStatements.Work<T> work) {
    boolean succeeded = false;
    try {
      Connection current = connection;
      current = current == null ? connect() : current;
      Optional<String> refusal = Optional.ofNullable(history).flatMap(primaries::refusal);
      if (refusal.isPresent()) {
        throw new SQLException(refusal.get());
      }
      T result = work.execute(current);
      succeeded = true;
      return result;
    } catch (SQLException e) {
      throw new StoreUnavailableException(
          "Failed to access the " + name + " " + settings + ": " + SqlErrors.describe(e), e);
    } finally {
      if (!succeeded || closed) {
        disconnect();
      }
    }
  }

  public Database database() throws SQLException {
    return Database.of(url).orElseThrow(() -> new SQLException("The database is not supported"));
  }

  /** Returns the history at the start of the connection, or null except on PostgreSQL. */
  public @Nullable DatabaseHistory history() {
    return history;
  }

  /** Fails if a pooler has sent a statement to another server, which may be a former primary. */
  public void requireSameServer(String fingerprint) throws SQLException {
    DatabaseHistory server = history;
    if (connection == null || server == null || !fingerprint.startsWith(server.process())) {
      throw new SQLException("The server has restarted or failed over");
    }
  }

  private Connection connect() throws SQLException {
    Properties properties = Connections.credentials(url, settings);
    Connection opened;
    if (database() == Database.POSTGRESQL) {
      properties.putAll(postgresProperties);
      Primaries.Session session = primaries.open(properties);
      opened = session.connection();
      history = session.history();
    } else {
      opened = StateDriver.open(url, properties);
    }
    connection = opened;
    opened.setNetworkTimeout(Runnable::run, TIMEOUT_MILLIS);
    setup.run(opened, history);
    return opened;
  }

  /** Closes the current connection. The next use opens another one. */
  public void disconnect() {
    Connection current = connection;
    connection = null;
    try {
      if (current != null) {
        current.close();
      }
    } catch (SQLException e) {
      // The server ends the session by its own timeouts.
    }
  }

  /** Closes the current connection, and makes each concurrent or later use close its own. */
  @Override
  public void close() {
    closed = true;
    disconnect();
  }
}
