package io.actormesh.state;

import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.DatabaseClock;
import io.actormesh.runtime.state.LifecycleStore;
import io.actormesh.runtime.state.PrefixSample;
import io.actormesh.runtime.state.SchemaStore;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StoredSnapshots;
import io.actormesh.runtime.state.view.ViewStore;
import io.actormesh.runtime.time.Timers;
import io.actormesh.state.connection.CombinedCheck;
import io.actormesh.state.connection.ConsumerTables;
import io.actormesh.state.connection.JdbcStoreMarkers;
import io.actormesh.state.connection.PoolTrimmer;
import io.actormesh.state.connection.PostgresWarnings;
import io.actormesh.state.connection.StateDriver;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.consumer.ConsumerErasure;
import io.actormesh.state.consumer.JdbcConsumerStore;
import io.actormesh.state.idempotency.IdempotencyWrites;
import io.actormesh.state.journal.CommitListeners;
import io.actormesh.state.journal.EntityTables;
import io.actormesh.state.journal.ErasureMarkers;
import io.actormesh.state.journal.PortableJournal;
import io.actormesh.state.journal.PostgresJournal;
import io.actormesh.state.journal.SequenceCheck;
import io.actormesh.state.row.PositionCheck;
import io.actormesh.state.row.RecentCommits;
import io.actormesh.state.schema.ConsumerSchema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NodeSignals;
import io.actormesh.state.sql.PooledStatements.Work;
import io.actormesh.state.sql.SqlErrors;
import io.actormesh.state.sql.SqlTemplate;
import io.actormesh.state.view.JdbcViewStore;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.jdbc.db.SlickDatabase;
import org.apache.pekko.persistence.jdbc.db.SlickExtension;
import org.apache.pekko.persistence.jdbc.db.SlickExtensionImpl;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;
import slick.jdbc.hikaricp.HikariCPJdbcDataSource;

/**
 * A {@link StateDatabase} that checks and queries the database through the JDBC plugin's connection
 * pool. This class is thread-safe.
 */
final class JdbcStateDatabase implements StateDatabase {

  private final StateSettings settings;
  private final Optional<JdbcStoreMarkers> markers;
  private final Database database;
  private final Tables tables;
  private final EntityTables entities;
  private final SqlTemplate journal;
  private final ConsumerErasure consumerErasure;
  private final CommitListeners listeners;
  private final RecentCommits commits;
  private final PositionCheck positions;
  private final ConsumerStore consumers;
  private final ViewStore views;
  private final StoredSnapshots snapshots;
  private final boolean meshJournal;
  private final HikariDataSource pool;
  private final NodeSignals signals;
  private final Optional<CombinedCheck> combined;
  private final Runnable trim;
  private final ActorSystem<?> system;
  private volatile @Nullable EventAdapters adapters;
  private volatile boolean verified;

  JdbcStateDatabase(
      ActorSystem<?> system,
      String storeId,
      String url,
      StateSettings settings,
      NodeSignals signals) {
    this(
        system,
        storeId,
        url,
        settings,
        signals,
        ((HikariCPJdbcDataSource) slick(system).database().source()).ds(),
        slick(system).profile()::quoteIdentifier);
  }

  /**
   * Creates an instance that uses another pool.
   *
   * @param quote quotes an identifier as the plugin does
   */
  JdbcStateDatabase(
      ActorSystem<?> system,
      String storeId,
      String url,
      StateSettings settings,
      NodeSignals signals,
      HikariDataSource pool,
      UnaryOperator<String> quote) {
    Config config = system.settings().config();
    this.system = system;
    this.settings = settings;
    this.markers = JdbcStoreMarkers.of(storeId);
    this.database = Database.of(url).orElseThrow();
    this.tables = new Tables(url, settings);
    this.entities = new EntityTables(config, database, quote);
    this.pool = pool;
    this.signals = signals;
    this.combined =
        markers
            .filter(any -> database.hasSignals())
            .map(verifying -> new CombinedCheck(database, pool, verifying, signals));
    this.trim = PoolTrimmer.of(pool, database, settings);
    this.journal = ConsumerSchema.journal(config);
    this.consumerErasure =
        new ConsumerErasure(new ConsumerTables(database, journal, settings), journal);
    this.listeners = CommitListeners.of(system.classicSystem());
    this.commits = RecentCommits.of(system.classicSystem());
    markers.ifPresent(verifying -> verifying.watch(commits));
    this.positions = new PositionCheck(database, journal);
    this.consumers =
        new JdbcConsumerStore(system.classicSystem(), database, pool, settings, positions, signals);
    this.views =
        new JdbcViewStore(
            system.classicSystem(),
            pool,
            database,
            settings,
            tables,
            journal,
            positions,
            signals.check());
    this.snapshots = new JdbcSnapshots(system.classicSystem(), this, quote);
    this.meshJournal = usesMeshJournal(config);
  }

  private static SlickDatabase slick(ActorSystem<?> system) {
    return ((SlickExtensionImpl) SlickExtension.get(system.classicSystem()))
        .database(system.settings().config().getConfig("jdbc-journal"));
  }

  private static boolean usesMeshJournal(Config config) {
    return config.getString("pekko.persistence.journal.plugin").equals("jdbc-journal")
        && List.of(PostgresJournal.class.getName(), PortableJournal.class.getName())
            .contains(config.getString("jdbc-journal.class"));
  }

  @Override
  public void check(DatabaseClock clock, boolean inspects) {
    try {
      boolean unchanged =
          verified && combined.isPresent() && combined.get().passes(clock, inspects);
      try (Connection connection = pool.getConnection()) {
        if (!unchanged) {
          checkSeparately(connection, clock);
        }
        if (database == Database.POSTGRESQL) {
          SequenceCheck.of(system.classicSystem()).runIfDue(connection);
        }
        if (markers.isPresent()) {
          markers.get().renewIfDue(connection, clock.millis());
        }
      }
      trim.run();
    } catch (SQLException e) {
      // A connection can pass the pool's validation even though its server has become a standby, or
      // H2 has closed the database after an I/O error. Evict all connections, so that new
      // connections find the primary or reopen H2.
      if (!(e instanceof SQLTransientConnectionException)) {
        pool.getHikariPoolMXBean().softEvictConnections();
      }
      throw accessFailure(e);
    }
  }

  private void checkSeparately(Connection connection, DatabaseClock clock) throws SQLException {
    // The marker comes first, so that another database gets no tables and does not set the clock.
    if (markers.isPresent()) {
      markers.get().verify(connection);
    }
    clock.synchronize(() -> readTimeOfPrimary(connection));
    if (!verified || !Tables.allExist(connection)) {
      tables.ensure(connection);
      verified = true;
    }
  }

  /** Returns the database's time in milliseconds, and fails if the connection is read-only. */
  private long readTimeOfPrimary(Connection connection) throws SQLException {
    String readOnlyColumn =
        switch (database) {
          case POSTGRESQL -> ", current_setting('transaction_read_only')::boolean";
          case MARIADB, MYSQL -> ", @@read_only";
          case H2 -> ", READONLY()";
          case SQLSERVER, ORACLE -> "";
        };
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(database.timeQuery() + readOnlyColumn)) {
      if (row.next() && !readOnlyColumn.isEmpty() && row.getBoolean(2)) {
        throw new SQLException(
            "The connection is read-only (expected: a writable primary)", "25006");
      }
      return row.getLong(1);
    }
  }

  @Override
  public PoolStats pool() {
    HikariPoolMXBean stats = pool.getHikariPoolMXBean();
    return new PoolStats(
        stats.getActiveConnections(),
        stats.getIdleConnections(),
        stats.getThreadsAwaitingConnection());
  }

  @Override
  public List<String> persistenceIds(String prefix, String after, int limit) {
    return run(connection -> entities.ids(connection, prefix, after, limit));
  }

  @Override
  public List<PrefixSample> samplePrefixes(String after, int limit) {
    return run(connection -> entities.samplePrefixes(connection, after, limit));
  }

  @Override
  public List<Row> read(String persistenceId, long from, int limit) {
    return run(connection -> entities.read(connection, persistenceId, from, limit));
  }

  @Override
  public Erased erase(Erasure erasure, Duration maxTime) {
    return erase(erasure, maxTime, true);
  }

  @Override
  public Erased resumeErasure(Erasure erasure, Duration maxTime) {
    return erase(erasure, maxTime, false);
  }

  private Erased erase(Erasure erasure, Duration maxTime, boolean mayBegin) {
    ErasureSteps steps =
        new ErasureSteps(
            erasure,
            database,
            entities,
            consumerErasure,
            IdempotencyWrites.get(system.classicSystem()));
    boolean begun = run(steps::resume);
    if (!begun && !mayBegin) {
      // Stored data can contain the marker of an erasure that is already complete.
      return run(
          connection -> {
            ErasureMarkers.remove(connection, erasure);
            return new Erased(0, true);
          });
    }
    // The rows are about to change, which must not be taken for lost commits.
    commits.onErased(erasure.persistenceId());
    long start = Timers.system().nowNanos();
    boolean complete;
    do {
      try {
        complete = run(connection -> Jdbc.inTransaction(connection, steps::step));
      } catch (IllegalStateException e) {
        String prefix =
            "The erasure is incomplete and continues in the background. The entity is unavailable until it ends. ";
        throw begun ? new IllegalStateException(prefix + e.getMessage(), e) : e;
      }
      begun = true;
    } while (!complete && Timers.system().nowNanos() - start < maxTime.toNanos());
    listeners.onErased(erasure.persistenceId());
    return new Erased(steps.deleted(), complete);
  }

  @Override
  public LifecycleStore lifecycle() {
    return new JdbcLifecycleStore(system, this, database, entities.journal, entities);
  }

  @Override
  public List<String> incompleteErasures(String service) {
    return signals.check().isEmpty(ErasureMarkers.ALL)
        ? List.of()
        : run(connection -> ErasureMarkers.keys(connection, database, service));
  }

  @Override
  public Optional<String> erasureObstacle(String persistenceId, Handled handled) {
    return run(
        connection ->
            consumerErasure.obstacle(
                connection,
                persistenceId,
                handled,
                entities.tombstones.exist(connection, persistenceId)));
  }

  @Override
  public StoredSnapshots snapshots() {
    return snapshots;
  }

  @Override
  public SchemaStore schemas() {
    return new JdbcSchemaStore(this, database);
  }

  @Override
  public int releaseKeys(String persistenceId) {
    return run(
        connection ->
            IdempotencyWrites.releasePossiblyApplied(connection, database, persistenceId));
  }

  @Override
  public boolean clear() {
    commits.clear();
    return run(connection -> StateDeletion.clear(connection, entities));
  }

  @Override
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(serverWarnings());
    warnings.addAll(run(positions::warnings));
    settings
        .passwordFile()
        .map(StateDriver::passwordFile)
        .ifPresent(
            file -> {
              file.refresh();
              file.warning().ifPresent(warnings::add);
            });
    markers.ifPresent(verifying -> warnings.addAll(verifying.warnings()));
    return warnings;
  }

  private List<String> serverWarnings() {
    if (database == Database.H2) {
      return run(connection -> checkH2(connection.getMetaData().getDatabaseProductVersion()));
    }
    if (database != Database.POSTGRESQL) {
      return List.of();
    }
    List<String> warnings = new ArrayList<>(SequenceCheck.of(system.classicSystem()).warnings());
    warnings.addAll(
        run(
            connection ->
                PostgresWarnings.of(system.classicSystem())
                    .find(connection, signals.inspection())));
    return warnings;
  }

  static List<String> checkH2(String version) {
    return version.matches("2\\.[0-4]\\..*")
        ? List.of()
        : List.of(
            "H2 "
                + version
                + " is not supported, and can lose events in a file that H2 2.4.240 wrote. Use"
                + " 2.4.240 (in Spring Boot, set the property h2.version).");
  }

  @Override
  public ConsumerStore consumers() {
    requireConsumerSupport();
    return consumers;
  }

  @Override
  public ViewStore views() {
    requireConsumerSupport();
    return views;
  }

  private void requireConsumerSupport() {
    if (!ConsumerSchema.supports(database)) {
      throw new IllegalArgumentException(
          "Event consumers, views and topics require PostgreSQL or H2, but actormesh.state.url is "
              + settings);
    }
    if (!meshJournal) {
      throw new IllegalArgumentException(
          "Event consumers, views and topics require the Actormesh journal. Remove the settings"
              + " pekko.persistence.journal.plugin and jdbc-journal.class");
    }
  }

  @Override
  public List<Object> fromJournal(Object event, String adapterManifest) {
    EventAdapter adapter = adapters().get(event.getClass());
    return CollectionConverters.asJava(adapter.fromJournal(event, adapterManifest).events());
  }

  /**
   * Returns the journal's event adapters. They are obtained lazily, because that starts the
   * journal, and are cached, because Pekko merges the configuration in every lookup.
   */
  private EventAdapters adapters() {
    EventAdapters cached = adapters;
    if (cached == null) {
      cached = Persistence.get(system).adaptersFor("jdbc-journal");
      adapters = cached;
    }
    return cached;
  }

  /** Returns the journal rows of a topic, without accessing the database. */
  TopicTable topic(String name) {
    return new TopicTable(this, journal, name);
  }

  <T> T run(Work<T> work) {
    try (Connection connection = pool.getConnection()) {
      return work.execute(connection);
    } catch (SQLException e) {
      throw accessFailure(e);
    }
  }

  private IllegalStateException accessFailure(SQLException cause) {
    return new IllegalStateException(
        "Failed to access the state database " + settings + ": " + SqlErrors.describe(cause),
        cause);
  }
}
