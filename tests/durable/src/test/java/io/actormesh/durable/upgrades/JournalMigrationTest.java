package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.durable.upgrades.Account.Deposit;
import io.actormesh.fixtures.Counter;
import io.actormesh.fixtures.Journal;
import io.actormesh.runtime.config.PekkoOverrides;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.runtime.state.StateStore;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/coming-from-pekko.md, including each rollback. */
@Tag("full")
class JournalMigrationTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final int JACKSON_JSON = 31;

  private static final ServiceContract<Account.Command> TREASURY =
      ServiceContract.of("treasury", Account.Command.class);

  private static final String BINDINGS =
      """
      pekko.actor.serialization-bindings {
        "io.actormesh.durable.upgrades.Account$Cbor" = jackson-cbor
        "io.actormesh.durable.upgrades.Account$Json" = jackson-json
        "io.actormesh.fixtures.Counter$Count" = jackson-cbor
      }
      """;

  private static final String MIGRATIONS =
      """
      pekko.serialization.jackson.migrations {
        "com.example.Credited" = "io.actormesh.durable.upgrades.Account$FromCredited"
      }
      """;

  private static final String PLUGINS =
      """
      pekko.persistence {
        journal.plugin = jdbc-journal
        snapshot-store.plugin = jdbc-snapshot-store
        state.plugin = jdbc-durable-state-store
      }
      pekko-persistence-jdbc.shared-databases.slick {
        profile = "slick.jdbc.%sProfile$"
        db { url = "%s", driver = "%s", user = shop, password = "", numThreads = 2, maxConnections = 2, minConnections = 1 }
      }
      jdbc-journal.use-shared-db = slick
      jdbc-snapshot-store.use-shared-db = slick
      jdbc-durable-state-store.use-shared-db = slick
      """;

  private static final String KEEP_FORMAT = "actormesh.state.serializer = application\n";

  private String url = "";
  private String plugins = "";

  /** The number of times that each entity has been updated since the plain Pekko application. */
  private int updates;

  @Test
  void h2(@TempDir Path folder) throws Exception {
    url = "jdbc:h2:file:" + folder.resolve("journal");
    // The plugin's durable state store needs this option on H2. The mesh adds it itself.
    plugins = PLUGINS.formatted("H2", url + ";CASE_INSENSITIVE_IDENTIFIERS=TRUE", "org.h2.Driver");
    migrate();
  }

  @Test
  void postgresql() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      url = database.url();
      plugins = PLUGINS.formatted("Postgres", url, "org.postgresql.Driver");
      migrate();
    }
  }

  @Test
  void everyKeyThatTheStoreSetsHasRule() {
    for (String database :
        List.of("jdbc:h2:mem:a", "jdbc:postgresql://db/a", "jdbc:oracle:thin:@db")) {
      var settings = new StateSettings(database, "", "", Path.of("unused"), 10, true);
      assertThat(PekkoOverrides.keysWithoutRule(new JdbcStateStore().persistenceConfig(settings)))
          .isEmpty();
    }
  }

  private void migrate() throws Exception {
    writeWithPlainPekko();
    String ownPlugins = plugins + BINDINGS + "actormesh.state.url = \"\"\n";
    String meshStore = Sql.settings(url);

    // Step 1: the application keeps its plugins and bindings.
    try (MeshCluster mesh = start(ownPlugins, false)) {
      update(mesh);
      assertThat(get(mesh.client(TREASURY).<Long>ask(replyTo -> new Deposit("", 1, replyTo))))
          .isEqualTo(501);
    }

    // Step 2: the mesh connects to the database, and the format does not change.
    try (CapturedLogs log = CapturedLogs.root().start();
        MeshCluster mesh =
            start(meshStore + BINDINGS + KEEP_FORMAT + "jdbc-journal.slick.db.url = old", true)) {
      log.awaitMessage("jdbc-journal.slick.db.url");
      update(mesh);
      assertThat(get(mesh.entities("account").keys("", 10))).contains("ann", "bob");
    }
    assertThat(eventsInMeshFormat()).isZero();
    updateWithPlainPekko();

    // Step 3: the mesh writes its own format. The bindings may stay, or be removed.
    try (MeshCluster mesh = start(meshStore + BINDINGS, true)) {
      update(mesh);
    }
    assertThat(eventsInMeshFormat()).isEqualTo(2);
    try (MeshCluster mesh = start(meshStore, true)) {
      update(mesh);
      assertQueryReadsBothFormats(mesh.node(0));
      assertJacksonReadsOnlyStoredTypes(mesh.node(0));
    }

    // A rollback to the application's plugins needs storing(...), but not actormesh-state.
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(new WithoutStateModule(loader));
    try (MeshCluster mesh = start(ownPlugins + KEEP_FORMAT, true)) {
      update(mesh);
    } finally {
      Thread.currentThread().setContextClassLoader(loader);
    }
    assertThat(eventsInMeshFormat()).isEqualTo(4);
  }

  private void writeWithPlainPekko() throws Exception {
    ActorTestKit pekko = plainPekko();
    try {
      get(SchemaUtils.createIfNotExists(pekko.system()));
      ActorRef<Account.Command> ann = pekko.spawn(new Account("ann"));
      ask(pekko, ann, (ActorRef<Long> replyTo) -> new Deposit("ann", 50, replyTo));
      ask(pekko, ann, (ActorRef<Long> replyTo) -> new Account.PayBonus("ann", replyTo));
      ask(pekko, ann, (ActorRef<Long> replyTo) -> new Deposit("ann", 7, replyTo));
      deposit(pekko, "bob", 1);
      deposit(pekko, "treasury", 500);
      increment(pekko);
      await().atMost(TIMEOUT).until(() -> count("snapshot", "true") == 1);
    } finally {
      pekko.shutdownTestKit();
    }
    try (Connection connection = Sql.connect(url);
        PreparedStatement rewrite =
            connection.prepareStatement(
                "update \"event_journal\" set \"event_ser_id\" = ?, \"event_ser_manifest\" = ?,"
                    + " \"event_payload\" = ? where \"persistence_id\" = ? and \"sequence_number\""
                    + " = 1")) {
      // Ann's balance is now correct only if her snapshot is read, and Bob's only if the migration
      // of his event runs.
      rewrite.setInt(1, JACKSON_JSON);
      rewrite.setString(2, "com.example.Credited");
      rewrite.setBytes(3, "{\"euros\":3}".getBytes(UTF_8));
      for (String id : List.of("BankAccount:ann", "BankAccount:bob")) {
        rewrite.setString(4, id);
        assertThat(rewrite.executeUpdate()).isOne();
      }
    }
  }

  private void update(MeshCluster mesh) {
    var accounts = mesh.client(Account.CONTRACT);
    assertUpdated(
        get(accounts.<Long>ask(replyTo -> new Deposit("ann", 1, replyTo))),
        get(accounts.<Long>ask(replyTo -> new Deposit("bob", 1, replyTo))),
        get(
            mesh.client(Counter.CONTRACT)
                .<Counter.Count>ask(replyTo -> new Counter.Increment("visits", replyTo))));
  }

  private void updateWithPlainPekko() {
    ActorTestKit pekko = plainPekko();
    try {
      assertUpdated(deposit(pekko, "ann", 1), deposit(pekko, "bob", 1), increment(pekko));
    } finally {
      pekko.shutdownTestKit();
    }
  }

  private void assertUpdated(long ann, long bob, Counter.Count visits) {
    updates++;
    assertThat(ann).isEqualTo(1057 + updates);
    assertThat(bob).isEqualTo(300 + updates);
    assertThat(visits.value()).isEqualTo(1 + updates);
  }

  private void assertQueryReadsBothFormats(MeshNode node) throws Exception {
    var journal =
        PersistenceQuery.get(node.system())
            .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier());
    long stored = count("event_journal", "\"persistence_id\" like 'BankAccount:%'");

    assertThat(
            get(
                journal
                    .eventsByTag("accounts", Offset.noOffset())
                    .take(stored)
                    .runWith(Sink.seq(), node.system())))
        .allMatch(envelope -> envelope.event() instanceof Account.Event);
  }

  private static void assertJacksonReadsOnlyStoredTypes(MeshNode node) {
    var serialization = SerializationExtension.get(node.system());
    byte[] json = "{\"cents\":1}".getBytes(UTF_8);

    assertThat(serialization.deserialize(json, JACKSON_JSON, Account.Balance.class.getName()).get())
        .isInstanceOf(Account.Balance.class);
    assertThat(
            serialization
                .deserialize(json, JACKSON_JSON, Account.BalanceReport.class.getName())
                .failed()
                .get())
        .hasMessageContaining("Only classes that are listed as allowed");
  }

  private long eventsInMeshFormat() throws Exception {
    return count("event_journal", "\"event_ser_id\" = " + StateSerializer.IDENTIFIER);
  }

  private long count(String table, String condition) throws Exception {
    return Sql.count(url, "\"" + table + "\" where " + condition);
  }

  private static MeshCluster start(String settings, boolean storing) {
    KeyedPlacement accounts = Placement.keyed("id");
    KeyedPlacement counters = Placement.keyed("name");
    return MeshCluster.builder()
        .nodes(1)
        .config(
            MIGRATIONS
                + Journal.QUERY_SETTINGS
                + "actormesh.services.default.deadline = 30 s\n"
                + settings)
        .each(
            (node, index) ->
                node.host(
                        Account.CONTRACT,
                        storing
                            ? accounts.storing(Account.Event.class, Account.Balance.class)
                            : accounts,
                        Account::new)
                    .host(
                        Counter.CONTRACT,
                        storing ? counters.storing(Counter.Count.class) : counters,
                        Counter::new)
                    .host(TREASURY, Placement.single(), () -> new Account("treasury")))
        .start();
  }

  private ActorTestKit plainPekko() {
    return ActorTestKit.create(
        ConfigFactory.load(
            ConfigFactory.parseString(
                plugins
                    + BINDINGS
                    + MIGRATIONS
                    + "pekko.actor { provider = local, testkit.typed.system-shutdown-default = 60 s"
                    + " }")));
  }

  private static long deposit(ActorTestKit pekko, String id, long cents) {
    return ask(
        pekko,
        pekko.spawn(new Account(id)),
        (ActorRef<Long> replyTo) -> new Deposit(id, cents, replyTo));
  }

  private static Counter.Count increment(ActorTestKit pekko) {
    return ask(
        pekko,
        pekko.spawn(new Counter("visits")),
        (ActorRef<Counter.Count> replyTo) -> new Counter.Increment("visits", replyTo));
  }

  private static <C, R> R ask(
      ActorTestKit pekko, ActorRef<C> actor, Function<ActorRef<R>, C> message) {
    return get(AskPattern.<C, R>ask(actor, message::apply, TIMEOUT, pekko.scheduler()));
  }

  /** Hides the store of this module, as if the module were not on the class path. */
  private static final class WithoutStateModule extends ClassLoader {
    WithoutStateModule(ClassLoader parent) {
      super(parent);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
      return name.endsWith(StateStore.class.getName())
          ? Collections.emptyEnumeration()
          : super.getResources(name);
    }
  }
}
