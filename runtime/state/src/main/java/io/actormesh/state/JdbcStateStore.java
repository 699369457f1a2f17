package io.actormesh.state;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.actormesh.membership.arbiter.ArbiterStore;
import io.actormesh.membership.database.AnnouncementStore;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.controller.PolicyArchive;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.runtime.state.IdempotencyStore;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StateStore;
import io.actormesh.runtime.state.StoreMarkers;
import io.actormesh.state.connection.ConnectFailures;
import io.actormesh.state.connection.Connections;
import io.actormesh.state.connection.JdbcStoreMarkers;
import io.actormesh.state.connection.PostgresSession;
import io.actormesh.state.connection.RevocableConnections;
import io.actormesh.state.connection.StateDriver;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.idempotency.JdbcIdempotencyStore;
import io.actormesh.state.journal.DurableStatePlugin;
import io.actormesh.state.journal.PluginDispatcher;
import io.actormesh.state.journal.PortableJournal;
import io.actormesh.state.journal.PostgresJournal;
import io.actormesh.state.journal.SnapshotPlugin;
import io.actormesh.state.membership.ArbiterSchema;
import io.actormesh.state.membership.JdbcAnnouncements;
import io.actormesh.state.membership.MemberTable;
import io.actormesh.state.membership.PolicyCopies;
import io.actormesh.state.membership.PolicyRows;
import io.actormesh.state.reminder.ReminderTable;
import io.actormesh.state.schema.IdempotencySql;
import io.actormesh.state.schema.ViewSchema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.DatabaseBreaker;
import io.actormesh.state.sql.NodeSignals;
import java.sql.Driver;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * A {@link StateStore} for any database that the Pekko JDBC plugin supports. If no database is
 * configured, state is stored in local files using embedded H2.
 */
public final class JdbcStateStore implements StateStore {

  private static final String SHARED_DB_PATH = "pekko-persistence-jdbc.shared-databases.slick";

  private static final List<String> PLUGINS =
      List.of(
          "jdbc-journal", "jdbc-snapshot-store", "jdbc-read-journal", "jdbc-durable-state-store");

  /**
   * The H2 setting that makes identifiers case-insensitive. It is required because the plugin
   * quotes H2 table names in some statements but not in others.
   */
  private static final String CASE_INSENSITIVE = "CASE_INSENSITIVE_IDENTIFIERS";

  /**
   * The number of pooled connections for each concurrent write transaction that the journal may
   * run. Events that arrive while the maximum number of transactions is open are batched into the
   * next transaction. Limiting the transactions therefore reduces the number of commits on a busy
   * node, and leaves connections available for recovering actors.
   */
  private static final int CONNECTIONS_PER_WRITER = 10;

  /**
   * The shortest idle timeout that HikariCP accepts. The pool is unused once its node has joined.
   */
  private static final long UNVERIFIED_IDLE_MILLIS = 10_000;

  /** The ID by which the connection pools of this store find its markers. */
  private final String id = UUID.randomUUID().toString();

  private final HistoryGate history = new HistoryGate();
  private final RevocableConnections connections = new RevocableConnections();
  private final NodeSignals signals = new NodeSignals();

  /** Creates the store. {@link java.util.ServiceLoader} calls this constructor. */
  public JdbcStateStore() {}

  /**
   * Returns the effective JDBC URL. The write delay of embedded H2 is disabled, so that a committed
   * event is written to disk before its command is acknowledged. The event then survives a crash of
   * the process.
   */
  static String url(StateSettings settings) {
    String url =
        settings.embedded()
            ? "jdbc:h2:file:"
                + settings.directory().toAbsolutePath().resolve("state")
                + ";WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE"
            : settings.url();
    return url.startsWith("jdbc:h2:") && !url.toUpperCase(Locale.ROOT).contains(CASE_INSENSITIVE)
        ? url + ";" + CASE_INSENSITIVE + "=TRUE"
        : url;
  }

  @Override
  public List<Finding> validate(StateSettings settings) {
    String url = url(settings);
    Optional<Database> database = Database.of(url);
    if (database.isEmpty()) {
      return invalidUrl(
          "'"
              + settings
              + "' is not the JDBC URL of a supported database. Supported databases: "
              + Database.names());
    }
    Driver driver;
    try {
      driver =
          Class.forName(database.get().driver())
              .asSubclass(Driver.class)
              .getConstructor()
              .newInstance();
    } catch (ReflectiveOperationException e) {
      return invalidUrl(
          "the JDBC driver "
              + database.get().driver()
              + " is not on the class path. Add the dependency "
              + database.get().artifact());
    }
    return UrlParameters.check(database.get(), url, driver);
  }

  private static List<Finding> invalidUrl(String problem) {
    return List.of(Finding.error("actormesh.state.url", "", problem, ""));
  }

  @Override
  public Optional<String> unmetRequirement(StateSettings settings) {
    return ConnectFailures.unmetRequirement(url(settings), settings);
  }

  @Override
  public Config persistenceConfig(StateSettings settings) {
    Database database = Database.of(url(settings)).orElseThrow();
    Map<String, Object> values = new HashMap<>();
    values.put("pekko.persistence.journal.plugin", "jdbc-journal");
    values.put("pekko.persistence.snapshot-store.plugin", "jdbc-snapshot-store");
    values.put("pekko.persistence.state.plugin", DurableStatePlugin.ID);
    values.put(DurableStatePlugin.ID + ".class", DurableStatePlugin.class.getName());
    PLUGINS.forEach(plugin -> values.put(plugin + ".use-shared-db", "slick"));
    values.put(
        "jdbc-journal.parallelism", Math.max(1, settings.connections() / CONNECTIONS_PER_WRITER));
    // Each actor has at most one write in flight, so the number of actors already bounds the write
    // buffer. With a size of Integer.MAX_VALUE, the buffer grows on demand instead of being
    // preallocated.
    values.put("jdbc-journal.bufferSize", Integer.MAX_VALUE);
    // Disable global response ordering and the replay filter, because each adds an actor hop and
    // neither is needed: a persistent actor waits only for its own write, and the primary key
    // rejects the events of a second writer.
    values.put("jdbc-journal.write-response-global-order", false);
    values.put("jdbc-journal.replay-filter.mode", "off");
    if (database == Database.SQLSERVER || database == Database.ORACLE) {
      values.put("jdbc-journal.circuit-breaker", DatabaseBreaker.SETTINGS);
    } else {
      Class<?> journal =
          database == Database.POSTGRESQL ? PostgresJournal.class : PortableJournal.class;
      values.put("jdbc-journal.class", journal.getName());
      // Effectively disable Pekko's circuit breaker. These journals use DatabaseBreaker, which
      // ignores failures that affect only one key.
      values.put("jdbc-journal.circuit-breaker.max-failures", Integer.MAX_VALUE);
    }
    values.putAll(PluginDispatcher.SETTINGS);
    values.put("jdbc-snapshot-store.class", SnapshotPlugin.class.getName());
    values.put("jdbc-snapshot-store.circuit-breaker.max-failures", Integer.MAX_VALUE);
    values.put(SHARED_DB_PATH + ".profile", database.profile());
    values.put(SHARED_DB_PATH + ".db", pool(settings, database));
    return ConfigFactory.parseMap(values, "actormesh state settings");
  }

  private Map<String, Object> pool(StateSettings settings, Database database) {
    Map<String, Object> pool = new HashMap<>();
    pool.put("url", StateDriver.wrap(id, url(settings)));
    pool.put("driver", StateDriver.class.getName());
    pool.put("properties", Connections.properties(database, settings));
    pool.put("user", settings.user());
    pool.put("password", settings.password());
    pool.put("numThreads", settings.connections());
    pool.put("maxConnections", settings.connections());
    pool.put("minConnections", database == Database.H2 ? 1 : settings.idleConnections());
    pool.put("connectionTimeout", 2000);
    pool.put("validationTimeout", 1000);
    if (database == Database.POSTGRESQL) {
      pool.put("connectionInitSql", PostgresSession.INIT_SQL);
    }
    return pool;
  }

  @Override
  public CompletionStage<Done> warmUp(ActorSystem<?> system, StateSettings settings) {
    String warmUpId = WarmUp.id();
    return WarmUp.run(system, warmUpId)
        .thenApplyAsync(
            done -> {
              new Tables(url(settings), settings).discard(warmUpId);
              return done;
            },
            system.dispatchers().lookup(DispatcherSelector.blocking()));
  }

  @Override
  public StateDatabase database(ActorSystem<?> system, StateSettings settings) {
    return new JdbcStateDatabase(system, id, url(settings), settings, signals);
  }

  @Override
  public StateDatabase unverifiedDatabase(ActorSystem<?> system, StateSettings settings) {
    // No markers are registered under this ID, so the driver does not verify the connections.
    String unverified = id + "-unverified";
    HikariConfig config =
        Connections.lazyPool("actormesh-view-reads", unverified, url(settings), settings);
    config.setIdleTimeout(UNVERIFIED_IDLE_MILLIS);
    if (Database.of(url(settings)).orElseThrow() == Database.POSTGRESQL) {
      config.setConnectionInitSql(PostgresSession.INIT_SQL);
    }
    HikariDataSource pool = new HikariDataSource(config);
    var unused = system.getWhenTerminated().thenRun(pool::close);
    return new JdbcStateDatabase(
        system, unverified, url(settings), settings, new NodeSignals(), pool, ViewSchema::quote);
  }

  @Override
  public IdempotencyStore idempotencyKeys(ActorSystem<?> system, StateSettings settings) {
    return JdbcIdempotencyStore.open(system, url(settings), settings, signals.check());
  }

  @Override
  public boolean supportsIdempotencyKeys(StateSettings settings) {
    return Database.of(url(settings)).filter(IdempotencySql::supports).isPresent();
  }

  @Override
  public StoreMarkers markers(StateSettings settings, String node) {
    return JdbcStoreMarkers.open(id, url(settings), settings, node, history, connections);
  }

  @Override
  public void revoke() {
    connections.revoke();
  }

  @Override
  public HistoryGate history() {
    return history;
  }

  @Override
  public boolean checkHistory() {
    return JdbcStoreMarkers.of(id).filter(JdbcStoreMarkers::canConnect).isPresent();
  }

  @Override
  public ArbiterStore arbiter(StateSettings settings, String mesh) {
    ArbiterSchema.verify(settings, history);
    return new MemberTable(ArbiterSchema.connection(settings, history), mesh);
  }

  @Override
  public AnnouncementStore announcements(StateSettings settings) {
    return new JdbcAnnouncements(url(settings), settings, history, signals.announcement());
  }

  @Override
  public PolicyArchive policies(StateSettings settings, PolicyArchive.Owner owner) {
    return owner.arbiter()
        ? new PolicyCopies(
            ArbiterSchema.connection(settings, history).revokedWith(connections), owner)
        : new PolicyRows(url(settings), settings, history, connections, owner);
  }

  @Override
  public ReminderStore reminders(StateSettings settings) {
    return ReminderTable.of(id, url(settings), settings, signals);
  }

  @Override
  public void prepare(StateSettings settings) {
    new Tables(url(settings), settings).prepare();
  }
}
