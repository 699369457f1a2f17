package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.typesafe.config.ConfigFactory;
import io.actormesh.durable.upgrades.Tally.Add;
import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.MariaDbServer;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deploys releases with different stored types on one database. */
@Tag("extended")
class StoredSchemaCheckTest {
  private static final ServiceContract<Add> ACCOUNT = Tally.contract("account");
  private static final String SCHEMAS = "actormesh_reminder WHERE service = '$schema'";

  record Paid(long amount) {}

  @FormerName("Paid")
  record Careless(long cents) {}

  @FormerName("Paid")
  record Careful(@FormerName("amount") long cents) {}

  interface Later {
    record Paid(long amount, long fee) {}
  }

  interface Patched {
    @JsonIgnoreProperties("fee")
    record Paid(long amount) {}
  }

  @FormerName("Add")
  record Append(String id, int count, ActorRef<Integer> replyTo) {}

  record Total(int count) {}

  record Sum(int events) {}

  private String url = Tally.newH2();

  private static <E> Tally<E, Total> tally(Class<E> type, E event) {
    return new Tally<>(ACCOUNT, type, event, Total.class, Total::new, Total::count);
  }

  private static Consumer<MeshNodeBuilder> host(Tally<?, ?> tally) {
    return node -> node.host(tally.entity().build(), Placement.keyed("id"));
  }

  private static final Consumer<MeshNodeBuilder> FIRST = host(tally(Paid.class, new Paid(100)));
  private static final Consumer<MeshNodeBuilder> CARELESS =
      host(tally(Careless.class, new Careless(100)));
  private static final Consumer<MeshNodeBuilder> CAREFUL =
      host(tally(Careful.class, new Careful(100)));
  private static final Consumer<MeshNodeBuilder> WITH_FEE =
      host(tally(Later.Paid.class, new Later.Paid(100, 3)));

  /** Starts a release, stores one event, and returns the number of the entity's events. */
  private int add(Consumer<MeshNodeBuilder> release) {
    try (MeshCluster mesh = Tally.start(url, "", release)) {
      return Tally.add(mesh.client(ACCOUNT), "ann", 1);
    }
  }

  private void assertRejected(Consumer<MeshNodeBuilder> release, String... texts) {
    assertThatThrownBy(() -> Tally.start(url, "", release).close())
        .isInstanceOf(StartException.class)
        .hasMessageContainingAll(texts);
  }

  @Test
  void renamedFieldIsRejectedUntilItIsAnnotatedOnH2() throws SQLException {
    renameField();
    renameFieldOfReminder();
  }

  @Tag("full")
  @Test
  void renamedFieldIsRejectedUntilItIsAnnotatedOnPostgres() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      url = database.url();
      renameField();
      renameFieldOfReminder();
    }
  }

  @Tag("full")
  @Test
  void renamedFieldIsRejectedUntilItIsAnnotatedOnMariaDb() throws Exception {
    MariaDbServer server = MariaDbServer.start();
    try {
      url = server.createDatabase("shop");
      renameField();
      renameFieldOfReminder();
    } finally {
      server.stop();
    }
  }

  private void renameField() throws SQLException {
    assertThat(add(FIRST)).isOne();
    long recorded = Sql.count(url, SCHEMAS);

    assertRejected(CARELESS, "account/paid.amount", "@FormerName(\"amount\")");

    assertThat(Sql.count(url, SCHEMAS)).isEqualTo(recorded);
    assertThat(add(CAREFUL)).isEqualTo(2);
    assertRejected(CARELESS, "@FormerName(\"amount\")");
  }

  private void renameFieldOfReminder() throws SQLException {
    Sql.execute(
        url,
        "INSERT INTO actormesh_reminder VALUES ('account', 'ann', 'later', 9e12, 0, 9e12, 0, '1/account/add', '')");
    var entity =
        DurableEntity.builder(
                ServiceContract.of("account", Append.class), Careful.class, Total.class)
            .emptyState(id -> new Total(0))
            .fold((total, event) -> total)
            .on(Append.class, Append::replyTo, (total, append) -> EntityDecision.reply(0))
            .build();

    assertRejected(
        node -> node.host(entity, Placement.keyed("id")),
        "Reminders are pending",
        "account/add.events");

    Sql.execute(
        url,
        "UPDATE actormesh_reminder SET every = -1, message_type = '2/0 9 * * * UTC;1/account/add' WHERE name = 'later'");
    assertRejected(node -> node.host(entity, Placement.keyed("id")), "Reminders are pending");
  }

  @Test
  void dataWithoutASchemaIsSampled() throws SQLException {
    assertThat(add(FIRST)).isOne();
    Sql.execute(url, "DELETE FROM " + SCHEMAS);

    assertRejected(CARELESS, "Careless.cents", "@FormerName(\"amount\")");
  }

  @Test
  void rollbackStartsAndParksWhatItCannotRead() throws SQLException {
    Queue<String> received = new ConcurrentLinkedQueue<>();
    Tally<Paid, Total> first = tally(Paid.class, new Paid(100));
    Tally.start(url, "", FIRST).close();
    assertThat(add(WITH_FEE)).isOne();

    try (MeshCluster mesh =
        Tally.start(url, "", FIRST.andThen(node -> first.consume(node, "audit", received)))) {
      assertThatThrownBy(() -> first.add(mesh, "ann", 1)).hasMessageContaining("MESH-STATE");
      assertThat(first.add(mesh, "bob", 1)).isOne();
      await()
          .atMost(Duration.ofSeconds(30))
          .until(
              () ->
                  received.contains("bob1")
                      && Sql.count(url, "actormesh_pending WHERE last_error LIKE '%''fee''%'")
                          == 1);
      assertThat(received).doesNotContain("ann1");
    }

    assertThat(add(host(tally(Patched.Paid.class, new Patched.Paid(100))))).isEqualTo(2);
  }

  @Test
  void typesWithoutDataAndSnapshotsChangeFreely() {
    Tally.start(url, "", FIRST).close();

    assertThat(add(CARELESS)).isOne();

    assertThat(
            add(
                host(
                    new Tally<>(
                        ACCOUNT,
                        Careless.class,
                        new Careless(1),
                        Sum.class,
                        Sum::new,
                        Sum::events))))
        .isEqualTo(2);
  }

  @Tag("full")
  @Test
  void failedStartRecordsNothing() {
    assertThat(add(FIRST)).isOne();

    assertRejected(
        WITH_FEE.andThen(
            node ->
                node.guardian(
                    Behaviors.setup(
                        context -> {
                          throw new IllegalStateException("broken guardian");
                        }))),
        "broken guardian");

    assertThat(add(CAREFUL)).isEqualTo(2);
  }

  @Tag("full")
  @Test
  void nodeThatStartsDuringAnOutageStopsWhenItFindsTheChange() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      url = database.url();
      assertThat(add(FIRST)).isOne();
      String user = database.name() + "_late";
      MeshNodeBuilder builder =
          MeshNode.builder()
              .environment(Map.of())
              .config(
                  ConfigFactory.parseString(
                      database.settings()
                          + """

                          actormesh {
                            state.user = %s
                            policies.directory = none
                            cluster.port = 0
                            link.port = 0
                            ingress.port = ""
                            admin.port = 0
                            drain.quiet-period = 0 s
                          }
                          pekko.coordinated-shutdown { run-by-jvm-shutdown-hook = off, exit-jvm = off }
                          """
                              .formatted(user)));
      CARELESS.accept(builder);

      try (CapturedLogs log = CapturedLogs.root().start();
          MeshNode node = builder.start()) {
        assertThat(node.notReadyReasons()).isNotEmpty();
        database.execute("create user " + user + " superuser");

        await()
            .atMost(Duration.ofSeconds(60))
            .until(() -> node.whenTerminated().toCompletableFuture().isDone());
        log.awaitMessage("terminated", "@FormerName(\"amount\")");
      }
    }
  }

  private static <S, V> Workflow<S> orders(Class<S> state, Class<V> signal) {
    return Workflow.builder("orders", state)
        .await("approval", signal, Duration.ofDays(1), (order, approval) -> order)
        .build();
  }

  @Tag("full")
  @Test
  void stateAndSignalsOfAWorkflowAreCompared() {
    Workflow<Paid> first = orders(Paid.class, Total.class);
    try (MeshCluster mesh = Tally.start(url, "", node -> node.host(first))) {
      var unused = get(first.client(mesh).start("o-1", new Paid(100)));
    }

    assertRejected(
        node -> node.host(orders(Careless.class, Sum.class)),
        "orders/state.amount",
        "orders/signal-approval.count");

    Workflow<Careful> withoutSignal =
        Workflow.builder("orders", Careful.class).delay("pause", Duration.ofDays(1)).build();
    Tally.start(url, "", node -> node.host(withoutSignal)).close();
  }
}
