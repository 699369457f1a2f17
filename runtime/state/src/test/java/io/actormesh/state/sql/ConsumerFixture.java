package io.actormesh.state.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.ConsumerRegistration;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.state.Notes;
import io.actormesh.test.database.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A {@link ConsumerStore} and a journal in a local actor system, with helpers to write events. */
public final class ConsumerFixture implements AutoCloseable {

  static final int PARTITIONS = 8;

  private static final AtomicInteger SOURCES = new AtomicInteger();

  public final String url;
  public final ActorTestKit kit;
  public final StateDatabase database;
  public final ApplicationClock clock = new ApplicationClock();

  public ConsumerFixture(String url) {
    this(url, true, "");
  }

  public ConsumerFixture(String url, boolean createsTables, String config) {
    StateSettings settings =
        new StateSettings(url, "shop", "", Path.of("unused"), 6, createsTables);
    JdbcStateStore state = new JdbcStateStore();
    state.prepare(settings);
    this.url = url;
    Config all =
        ConfigFactory.parseString(
                """
                pekko.actor.provider = local
                pekko.actor.testkit.typed.system-shutdown-default = 60 s
                jdbc-journal.circuit-breaker.call-timeout = 60 s
                """
                    + config)
            .withFallback(state.persistenceConfig(settings));
    ActorSystemSetup setup = ActorSystemSetup.create(BootstrapSetup.create(all), clock);
    this.kit = ActorTestKit.create(ActorSystem.create(Behaviors.empty(), "fixture", setup));
    this.database = state.database(kit.system(), settings);
  }

  public ConsumerStore store() {
    return database.consumers();
  }

  /**
   * Erases the entity with a persistence ID of the form {@code service|key}, and returns the
   * deleted rows.
   */
  public int erase(String id) {
    return database.erase(erasure(id), Duration.ofMinutes(5)).rows();
  }

  public static StateDatabase.Erasure erasure(String id) {
    int separator = id.indexOf('|');
    return new StateDatabase.Erasure(
        id.substring(0, separator), id.substring(separator + 1), id, StateDatabase.Handled.NONE);
  }

  public static String h2(String name) {
    return "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
  }

  /** Returns a source that no other test uses. */
  public static EventSource newSource() {
    String service = "source" + SOURCES.incrementAndGet();
    return new EventSource(service, service + "|", PARTITIONS);
  }

  @CanIgnoreReturnValue
  public RegisteredConsumer register(String name, EventSource source, boolean fromBeginning) {
    return register(new ConsumerRegistration(name, source, fromBeginning));
  }

  @CanIgnoreReturnValue
  public RegisteredConsumer register(ConsumerRegistration registration) {
    return await()
        .atMost(120, SECONDS)
        .pollDelay(Duration.ZERO)
        .ignoreException(StoreUnavailableException.class)
        .until(() -> store().register(registration), RegisteredConsumer::active);
  }

  /** Persists the events atomically through a new actor, and returns all events of the key. */
  @CanIgnoreReturnValue
  public List<Object> persist(EventSource source, String key, Object... events) throws Exception {
    var actor = kit.spawn(new Notes(source.persistenceId(key)));
    CompletableFuture<List<Object>> all = new CompletableFuture<>();
    actor.tell(new Notes.Add(List.of(events), all));
    try {
      return all.get(60, SECONDS);
    } finally {
      kit.stop(actor, Duration.ofSeconds(30));
    }
  }

  /** Inserts one event with plain SQL, like a node that knows nothing about consumers. */
  public static void insert(Connection connection, EventSource source, String key, long number)
      throws SQLException {
    Jdbc.update(
        connection,
        """
        INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp,
            adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
          VALUES (?, ?, 'other', 1, '', 20, '', ?)\
        """,
        source.persistenceId(key),
        number,
        ("e" + number).getBytes(UTF_8));
  }

  /** Opens a connection whose transaction stays open until the test commits it. */
  /** Stores a range of events with plain SQL. Each is a text of the given size. */
  public void fill(String id, long from, long to, int bytes) throws SQLException {
    String numbers =
        url.startsWith("jdbc:h2:") ? "SYSTEM_RANGE(%d, %d) n(x)" : "generate_series(%d, %d) n(x)";
    try (Connection connection = Sql.connect(url)) {
      Jdbc.update(
          connection,
          """
          INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp,
              adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
            SELECT ?, x, 'other', 1, '', 20, '', ? FROM
          """
              + String.format(Locale.ROOT, numbers, from, to),
          id,
          "e".repeat(bytes).getBytes(UTF_8));
    }
  }

  public Connection begin() throws SQLException {
    Connection connection = Sql.connect(url);
    connection.setAutoCommit(false);
    return connection;
  }

  public List<StoredEvent> pending(RegisteredConsumer consumer, String key) {
    return store().events(consumer, key, EventPosition.START, 1000);
  }

  public List<Object> payloads(RegisteredConsumer consumer, String key) {
    return pending(consumer, key).stream().map(event -> event.payload().get()).toList();
  }

  /** Returns the pending keys of all partitions, which it reads in small pages. */
  public List<String> keys(RegisteredConsumer consumer) {
    BitSet all = new BitSet();
    all.set(0, consumer.source().partitions());
    List<String> keys = new ArrayList<>();
    for (int partition : store().pendingPartitions(consumer, all).stream().toArray()) {
      List<PendingKey> page = store().pendingKeys(consumer, partition, "", 3);
      while (!page.isEmpty()) {
        page.forEach(pending -> keys.add(pending.key()));
        page = store().pendingKeys(consumer, partition, keys.get(keys.size() - 1), 3);
      }
    }
    return keys;
  }

  public static List<Acknowledgement> acknowledgement(List<StoredEvent> events) {
    StoredEvent first = events.get(0);
    EventPosition last = events.get(events.size() - 1).position();
    return List.of(new Acknowledgement(first.key(), first.sequenceNumber(), last));
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }
}
