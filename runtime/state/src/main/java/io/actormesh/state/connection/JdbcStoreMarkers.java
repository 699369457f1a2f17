package io.actormesh.state.connection;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.runtime.state.StoreMarkers;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.state.row.RecentCommits;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The {@link StoreMarkers} of a node, and the checks of its pooled connections. The markers are
 * read and written on unpooled connections, because the pools are closed until the database is
 * trusted. This class is thread-safe.
 */
public final class JdbcStoreMarkers implements StoreMarkers {

  private static final Duration RENEWAL_INTERVAL = Duration.ofHours(1);

  /** The open instances by store ID. A pool can pass only strings to {@link StateDriver}. */
  private static final Map<String, JdbcStoreMarkers> OPEN = new ConcurrentHashMap<>();

  private final String storeId;
  private final String url;
  private final StateSettings settings;
  private final String node;
  private final MarkerTable table;
  private final HistoryGate gate;

  /** The servers of a PostgreSQL database, or null for another database. */
  private final @Nullable Primaries primaries;

  /** The action for a lost marker, or null while the database is not trusted. */
  private final AtomicReference<@Nullable Runnable> trusted = new AtomicReference<>();

  private final RevocableConnections connections;

  private volatile long renewedMillis;
  private volatile @Nullable RecentCommits commits;

  private JdbcStoreMarkers(
      String storeId,
      String url,
      StateSettings settings,
      String node,
      HistoryGate gate,
      RevocableConnections connections) {
    Database database = Database.of(url).orElseThrow();
    this.storeId = storeId;
    this.url = url;
    this.settings = settings;
    this.node = node;
    this.table = new MarkerTable(database);
    this.gate = gate;
    this.connections = connections;
    this.primaries = database == Database.POSTGRESQL ? new Primaries(url, gate) : null;
  }

  public static JdbcStoreMarkers open(
      String storeId,
      String url,
      StateSettings settings,
      String node,
      HistoryGate gate,
      RevocableConnections connections) {
    JdbcStoreMarkers markers =
        new JdbcStoreMarkers(storeId, url, settings, node, gate, connections);
    OPEN.put(storeId, markers);
    return markers;
  }

  /** Returns the markers of a store, or empty if its node does not verify the database. */
  public static Optional<JdbcStoreMarkers> of(String storeId) {
    return Optional.ofNullable(OPEN.get(storeId));
  }

  @Override
  public Optional<String> read() {
    return run(connection -> table.read(connection, node));
  }

  @Override
  public boolean contains(String other) {
    return run(connection -> table.read(connection, other)).isPresent();
  }

  @Override
  public Optional<String> identity() {
    return run(table::identity);
  }

  @Override
  public String identify(String proposal) {
    return run(connection -> table.identify(connection, proposal));
  }

  @Override
  public void create() {
    var unused =
        run(
            connection -> {
              new Tables(url, settings).ensure(connection);
              table.write(connection, node, node);
              return true;
            });
  }

  @Override
  public String write(String other, String token) {
    try (Connection connection = connect(Connections.credentials(url, settings))) {
      String previous = table.read(connection, other).orElse("");
      table.write(connection, other, token);
      return previous;
    } catch (SQLException e) {
      throw unavailable(e);
    }
  }

  @Override
  public void trust(Runnable onMarkerLost) {
    trusted.set(onMarkerLost);
  }

  /** Returns a query that has a row if this node's marker exists. */
  String markerQuery() {
    return table.query(node);
  }

  HistoryGate gate() {
    return gate;
  }

  /** Fails unless the database is trusted. Does not access the database. */
  public void requireTrusted() throws SQLException {
    connections.requireNotRevoked();
    if (trusted.get() == null) {
      throw notVerified();
    }
  }

  /** Opens a connection to the trusted database, which obeys the {@link HistoryGate}. */
  Connection connect(Properties properties) throws SQLException {
    Primaries.Session session = primaries == null ? null : primaries.open(properties);
    Connection connection =
        session == null ? StateDriver.open(url, properties) : session.connection();
    try {
      requireMarker(connection);
      connections.add(connection.unwrap(Connection.class));
      if (session == null) {
        return connection;
      }
      observe(connection, session.history());
      gate.awaitConfirmation();
      return HistoryConnection.wrap(session, gate);
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  /** Sets the writes that must have survived a restart of the server. */
  public void watch(RecentCommits recent) {
    commits = recent;
  }

  private void observe(Connection connection, DatabaseHistory history) throws SQLException {
    HistoryGate.Positions positions = PostgresHistory.positions(connection, history);
    DatabaseHistory before = gate.state().history();
    RecentCommits recent = commits;
    boolean restarted = before != null && !history.isSameAs(before) && history.isRestartOf(before);
    // A restored server can have a longer log than the original, so its position proves nothing.
    boolean lost = restarted && recent != null && !recent.existIn(connection);
    gate.observe(history, lost ? new HistoryGate.Positions(0, positions.flushed()) : positions);
    if (recent != null && !gate.isIntact()) {
      recent.clear();
    }
  }

  /** Returns whether a new connection succeeds. */
  public boolean canConnect() {
    try {
      connect(Connections.credentials(url, settings)).close();
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  /** Returns a warning for each former primary that is running. */
  public List<String> warnings() {
    return primaries == null
        ? List.of()
        : primaries.warnings(Connections.credentials(url, settings));
  }

  /**
   * Repeats the checks of a new connection, because a restore can replace tables while it is open.
   */
  public void verify(Connection connection) throws SQLException {
    DatabaseHistory history = gate.state().history();
    requireMarker(connection);
    if (history != null) {
      gate.observe(history, PostgresHistory.positions(connection, history));
    }
  }

  /** Fails unless the database is trusted and the connection sees this node's marker. */
  private void requireMarker(Connection connection) throws SQLException {
    requireTrusted();
    // No DNS record or proxy can replace a database that runs in this process.
    if (!StateSettings.isInProcess(url) && table.read(connection, node).isEmpty()) {
      Runnable onMarkerLost = trusted.getAndSet(null);
      if (onMarkerLost != null) {
        onMarkerLost.run();
      }
      throw notVerified();
    }
  }

  /** Renews this node's marker once per hour of the database's clock. */
  public void renewIfDue(Connection connection, long nowMillis) throws SQLException {
    if (Math.abs(nowMillis - renewedMillis) >= RENEWAL_INTERVAL.toMillis()) {
      table.renew(connection, node);
      renewedMillis = nowMillis;
    }
  }

  private static SQLException notVerified() {
    return new SQLException("The node has not verified that this is its mesh's database", "08004");
  }

  private <T> T run(PooledStatements.Work<T> work) {
    try (Connection connection =
        primaries == null
            ? Connections.open(url, settings)
            : primaries.open(Connections.credentials(url, settings)).connection()) {
      connections.requireNotRevoked();
      return work.execute(connection);
    } catch (SQLException e) {
      throw unavailable(e);
    }
  }

  private StoreUnavailableException unavailable(SQLException cause) {
    return new StoreUnavailableException(
        "Failed to access the state database " + settings + ": " + SqlErrors.describe(cause),
        cause);
  }

  @Override
  public void close() {
    OPEN.remove(storeId, this);
  }
}
