package io.actormesh.state.consumer;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.ConsumerBacklog;
import io.actormesh.runtime.state.ConsumerRegistration;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.Counted;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.runtime.state.WorkflowIndex;
import io.actormesh.state.connection.ConsumerTables;
import io.actormesh.state.connection.PostgresWarnings;
import io.actormesh.state.journal.CommitListeners;
import io.actormesh.state.row.ConsumerRegistry;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.row.PositionCheck;
import io.actormesh.state.schema.ConsumerSchema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NodeSignals;
import io.actormesh.state.sql.PooledStatements.Work;
import io.actormesh.state.sql.Signals;
import io.actormesh.state.sql.SqlErrors;
import io.actormesh.state.sql.SqlTemplate;
import io.actormesh.state.view.ViewRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.serialization.SerializationExtension;

/** The {@link ConsumerStore} for PostgreSQL and H2. It uses the connection pool of the journal. */
public final class JdbcConsumerStore implements ConsumerStore {

  private final DataSource pool;
  private final StateSettings settings;
  private final ConsumerTables tables;
  private final Registrar registrar;
  private final Redeliveries redeliveries;
  private final PostgresWarnings warnings;
  private final PositionCheck positions;
  private final PendingKeys keys;
  private final SharedReads events;
  private final Acknowledgements acknowledgements;
  private final Backlogs backlogs;
  private final WorkflowIndex workflows;
  private final LaneStore lanes;
  private final InstantSource clock;
  private final ConsumerCleanUp cleanUp;
  private final CommitListeners listeners;
  private final Database database;
  private final Signals signals;

  public JdbcConsumerStore(
      ActorSystem system,
      Database database,
      DataSource pool,
      StateSettings settings,
      PositionCheck positions,
      NodeSignals signals) {
    this.clock = ApplicationClock.of(system);
    SqlTemplate journal = ConsumerSchema.journal(system.settings().config());
    OpenWriters writers = new OpenWriters(database, journal);
    this.database = database;
    this.pool = pool;
    this.signals = signals.check();
    this.settings = settings;
    this.tables = new ConsumerTables(database, journal, settings);
    this.keys = new PendingKeys(database);
    this.registrar = new Registrar(writers, new Backfill(database, journal, keys), clock);
    this.listeners = CommitListeners.of(system);
    var pending = new PendingEvents(database, journal, SerializationExtension.get(system));
    this.events = new SharedReads(pending, listeners, this::run);
    this.acknowledgements = new Acknowledgements(database, journal);
    this.redeliveries = new Redeliveries(journal, clock);
    this.warnings = PostgresWarnings.of(system);
    this.positions = positions;
    this.backlogs = new Backlogs(database, clock);
    this.workflows =
        new JdbcWorkflowIndex(database, clock, this::runUpgraded, signals.inspection());
    this.lanes = new JdbcLaneStore(database, clock, this::runUpgraded, events, acknowledgements);
    this.cleanUp = new ConsumerCleanUp(database, journal, writers, clock);
  }

  @Override
  public RegisteredConsumer register(ConsumerRegistration registration) {
    warnings.require(
        PostgresWarnings.WRITE,
        "actormesh_consumer",
        "actormesh_pending",
        "actormesh_consumer_pause",
        "actormesh_lane",
        "actormesh_failed");
    return run(
        connection -> {
          tables.ensure(connection);
          RegisteredConsumer consumer = registrar.register(connection, registration);
          if (consumer.active()) {
            positions.watch(consumer);
          }
          return consumer;
        });
  }

  @Override
  public List<RegisteredConsumer> consumers() {
    return run(
        connection -> tables.exist(connection) ? ConsumerRegistry.all(connection) : List.of());
  }

  @Override
  public boolean retire(String name) {
    return run(
        connection ->
            tables.exist(connection)
                && ViewRegistry.retire(
                    connection, settings, name, it -> ConsumerRegistry.retire(it, name)));
  }

  @Override
  public BitSet pendingPartitions(RegisteredConsumer consumer, BitSet partitions) {
    return run(connection -> keys.partitions(connection, consumer.id(), partitions));
  }

  @Override
  public List<PendingKey> pendingKeys(
      RegisteredConsumer consumer, int partition, String afterKey, int limit) {
    return readPage(
        connection -> PendingKeys.page(connection, consumer.id(), partition, afterKey, limit));
  }

  @Override
  public Map<String, PendingKey> firstPending(RegisteredConsumer consumer, Collection<String> all) {
    return runUpgraded(connection -> keys.first(connection, consumer, all));
  }

  @Override
  public List<StoredEvent> events(
      RegisteredConsumer consumer, String key, EventPosition after, int limit) {
    return events.page(consumer, key, after, limit);
  }

  @Override
  public List<StoredEvent> eventForRetry(RegisteredConsumer consumer, String key) {
    return events.retry(consumer, key);
  }

  @Override
  public void acknowledge(RegisteredConsumer consumer, List<Acknowledgement> all) {
    run(
        connection -> {
          acknowledgements.acknowledge(connection, consumer, all);
          return true;
        });
  }

  @Override
  public void acknowledge(
      RegisteredConsumer consumer, List<Acknowledgement> all, Transaction work) {
    inTransaction(
        transaction -> {
          work.run(
              transaction, acknowledgements.acknowledgeExclusively(transaction, consumer, all));
          return true;
        });
  }

  @Override
  public void recordFailure(RegisteredConsumer consumer, String key, DeliveryFailure failure) {
    runUpgraded(
        connection -> {
          DeliveryFailures.record(connection, consumer, key, failure);
          return true;
        });
  }

  @Override
  public List<PendingKey> failingKeys(RegisteredConsumer consumer, String afterKey, int limit) {
    return readPage(
        connection -> DeliveryFailures.page(connection, consumer.id(), afterKey, limit));
  }

  @Override
  public boolean retry(RegisteredConsumer consumer, String key) {
    return runUpgraded(
        connection -> DeliveryFailures.retry(connection, consumer.id(), key, clock.millis()));
  }

  @Override
  public int retryAll(RegisteredConsumer consumer) {
    Work<Integer> retry =
        it -> DeliveryFailures.retryAll(it, database, consumer.id(), clock.millis());
    if (database == Database.POSTGRESQL) {
      return runUpgraded(retry);
    }
    // In H2, a claim waits for locked rows, so both must take the consumer's lock first.
    return inTransaction(
        transaction -> {
          var unused = ConsumerRegistry.lock(transaction, consumer.id());
          return retry.execute(transaction);
        });
  }

  @Override
  public long skip(RegisteredConsumer consumer, String key, long upTo) {
    long skipped = 0;
    for (long end = Long.MIN_VALUE; end < upTo; ) {
      long last =
          inTransaction(transaction -> PendingKeys.rows(consumer, key).bound(transaction, database))
              .map(bound -> Math.min(upTo, (Long) bound))
              .orElse(upTo);
      skipped +=
          inTransaction(transaction -> acknowledgements.skip(transaction, consumer, key, last));
      end = last;
    }
    backlogs.invalidate(consumer.id());
    return skipped;
  }

  @Override
  public Counted<ConsumerBacklog> backlog(RegisteredConsumer consumer, Instant deadline) {
    return runUpgraded(connection -> backlogs.get(connection, consumer, deadline));
  }

  @Override
  public Set<Integer> paused() {
    String sql = "SELECT consumer_id FROM actormesh_consumer_pause WHERE consumer_id > 0";
    return run(
        connection ->
            tables.hasPauseTable(connection)
                ? Set.copyOf(Jdbc.query(connection, sql, row -> row.getInt(1)))
                : Set.of());
  }

  @Override
  public void setPaused(RegisteredConsumer consumer, boolean paused) {
    String sql =
        paused
            ? "INSERT INTO actormesh_consumer_pause VALUES (?)"
            : "DELETE FROM actormesh_consumer_pause WHERE consumer_id = ?";
    if (paused().contains(consumer.id()) != paused) {
      run(
          connection -> {
            tables.ensurePauseTable(connection);
            return Jdbc.update(connection, sql, consumer.id());
          });
    }
  }

  @Override
  public long redeliver(RegisteredConsumer consumer, String key, long from) {
    long added = inTransaction(transaction -> redeliveries.add(transaction, consumer, key, from));
    backlogs.invalidate(consumer.id());
    return added;
  }

  @Override
  public boolean reevaluate(RegisteredConsumer consumer, String key) {
    return runUpgraded(
        connection -> DeliveryFailures.reevaluate(connection, consumer.id(), key, clock.millis()));
  }

  @Override
  public boolean hasProgressingEvents(RegisteredConsumer consumer, Instant before) {
    return run(
        connection ->
            DeliveryFailures.hasProgressingEvents(connection, database, consumer.id(), before));
  }

  @Override
  public WorkflowIndex workflows() {
    return workflows;
  }

  @Override
  public LaneStore lanes() {
    return lanes;
  }

  @Override
  public boolean cleanUp() {
    return run(connection -> tables.verify(connection) && cleanUp.run(connection));
  }

  @Override
  public boolean hadNothingPending(RegisteredConsumer consumer) {
    return signals.isEmpty(
        "SELECT 1 FROM actormesh_pending WHERE consumer_id = "
            + consumer.id()
            + PendingKeys.IN_ORDER);
  }

  @Override
  public Optional<String> version() {
    return Signals.join(
        List.of(
            signals.version("actormesh_consumer", "id"),
            signals.version("actormesh_consumer_pause", "consumer_id"),
            signals.read(tables.triggerCount()),
            ConsumerCleanUp.idleSignal(signals)));
  }

  @Override
  public CompletableFuture<Boolean> nextCheck() {
    return signals.next().copy();
  }

  @Override
  public Subscription listen(EventSource source, Listener listener) {
    return listeners.add(source, listener);
  }

  private <T> T readPage(Work<T> work) {
    return runUpgraded(connection -> IndexOrder.run(connection, database, work));
  }

  @CanIgnoreReturnValue
  private <T> T inTransaction(Work<T> work) {
    return runUpgraded(connection -> Jdbc.inTransaction(connection, work));
  }

  /**
   * Runs work that needs {@link ConsumerSchema#upgrade}, which a node without consumers may also
   * do.
   */
  @CanIgnoreReturnValue
  private <T> T runUpgraded(Work<T> work) {
    return run(
        connection -> {
          tables.ensureUpgraded(connection);
          return work.execute(connection);
        });
  }

  @CanIgnoreReturnValue
  private <T> T run(Work<T> work) {
    try (Connection connection = pool.getConnection()) {
      return work.execute(connection);
    } catch (SQLException e) {
      throw new StoreUnavailableException(
          "Failed to access the state database " + settings + ": " + SqlErrors.describe(e), e);
    }
  }
}
