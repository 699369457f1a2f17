package io.actormesh.durable.testkit;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Counter;
import io.actormesh.fixtures.Tally;
import io.actormesh.fixtures.Tally.Count;
import io.actormesh.fixtures.Tally.Counted;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.view.View;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link MeshCluster#resetState}. */
@Tag("full")
class ResetStateTest {

  record Row(int count) {}

  private static final Topic<Counted> TOPIC = Topic.of("counted", Counted.class);
  private static final ServiceContract<Tally.Command> AUDIT =
      ServiceContract.of("audit", Tally.Command.class);
  private static final View<Row> VIEW =
      View.of("tallies", 1, Tally.CONTRACT, Row.class)
          .fold(
              Counted.class,
              (row, event) -> Optional.of(new Row(row.map(Row::count).orElse(0) + 1)));
  private static final List<String> TABLES =
      List.of(
          "event_journal",
          "snapshot",
          "durable_state",
          "actormesh_pending",
          "actormesh_idempotency_key",
          "actormesh_reminder WHERE service = 'tally'");

  private final List<String> received = new CopyOnWriteArrayList<>();
  private final AtomicBoolean poisonSeen = new AtomicBoolean();

  @Test
  void resetsH2() throws Exception {
    String url = "jdbc:h2:mem:reset-state;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
    checkReset(url, 2);
  }

  @Test
  void resetsPostgres() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      checkReset(database.url(), 1);
    }
  }

  private void checkReset(String url, int nodes) throws Exception {
    try (MeshCluster mesh =
        MeshCluster.builder().nodes(nodes).config(Sql.settings(url)).each(this::host).start()) {
      TestProbe<Tally.Command> audit = mesh.stub(AUDIT);
      for (int round = 0; round < 2; round++) {
        checkEmptyMeshWorks(mesh);
        assertThat(audit.expectMessageClass(Count.class).text()).isEqualTo("first");
        poisonSeen.set(false);
        assertThat(count(mesh, "ann", "poison")).isEqualTo(2);
        await().untilTrue(poisonSeen);
        Sql.execute(
            url,
            "INSERT INTO snapshot (persistence_id, sequence_number, created, snapshot_ser_id,"
                + " snapshot_ser_manifest, snapshot_payload) VALUES ('tally|bo', 1, 0, 0, '', '')");
        for (String table : TABLES) {
          await().untilAsserted(() -> assertThat(Sql.count(url, table)).as(table).isPositive());
        }

        mesh.resetState();

        for (String table : TABLES) {
          assertThat(Sql.count(url, table)).as(table).isZero();
        }
        assertThat(Sql.count(url, "actormesh_reminder WHERE message_type = '1/node'"))
            .isEqualTo(nodes);
        assertThat(get(mesh.view(VIEW).get("ann"))).isEmpty();
        audit = mesh.stub(AUDIT);
        received.clear();
      }
    }
  }

  private void checkEmptyMeshWorks(MeshCluster mesh) {
    assertThat(count(mesh, "ann", "first")).isEqualTo(1);
    assertThat(count(mesh, "ann", "first")).isEqualTo(1);
    assertThat(
            get(
                mesh.client(Counter.CONTRACT)
                    .<Counter.Count>ask(r -> new Counter.Increment("c", r))))
        .isEqualTo(new Counter.Count(1));
    mesh.awaitConsumers();
    assertThat(received).containsOnly("first");
    assertThat(get(mesh.view(VIEW).get("ann"))).contains(new Row(1));
  }

  private static int count(MeshCluster mesh, String identity, String text) {
    return get(
        mesh.as(identity)
            .client(Tally.CONTRACT)
            .withIdempotencyKey(text)
            .<Integer>ask(r -> new Count("ann", text, r)));
  }

  private void host(MeshNodeBuilder node, int index) {
    node.hostWith(
            Tally.CONTRACT,
            Placement.keyed("key").storing(Counted.class),
            (clients, key) -> {
              var unused =
                  clients
                      .reminders(Tally.CONTRACT)
                      .<Integer>at(
                          "later",
                          Instant.parse("2100-01-01T00:00:00Z"),
                          r -> new Tally.Get(key, r));
              return new Tally(key);
            })
        .host(Counter.CONTRACT, Placement.keyed("name").storing(Counter.Count.class), Counter::new)
        .host(TOPIC)
        .view(VIEW)
        .consume(
            EventConsumer.fromBeginning("forwarder", Tally.CONTRACT, Counted.class),
            (event, clients) -> {
              if (event.value().text().equals("poison")) {
                poisonSeen.set(true);
                throw new IllegalStateException("The event stays pending");
              }
              var unused =
                  clients.client(AUDIT).<Integer>ask(r -> new Count("", event.value().text(), r));
              return clients.publisher(TOPIC).publish(event.key(), event.value());
            })
        .subscribe(
            Subscription.fromBeginning(TOPIC, Counter.CONTRACT),
            (message, counter) ->
                CompletableFuture.completedFuture(received.add(message.value().text())));
  }

  @Test
  void resetsDefaultDatabaseAndScopesIdempotencyKeysByIdentity() {
    try (MeshCluster mesh = MeshCluster.builder().each(ResetStateTest::hostTally).start()) {
      assertThat(count(mesh, "ann", "a")).isEqualTo(1);
      assertThat(count(mesh, "bob", "a")).isEqualTo(2);
      assertThat(count(mesh, "ann", "a")).isEqualTo(1);

      mesh.resetState();

      assertThat(count(mesh, "bob", "a")).isEqualTo(1);
    }
  }

  @Test
  void resetsDatabaseOfTheEnvironment() {
    Map<String, String> variables = Map.of("MESH_STATE_URL", "jdbc:h2:mem:reset-variable");
    try (MeshCluster mesh =
        MeshCluster.builder()
            .environment(index -> variables)
            .each(ResetStateTest::hostTally)
            .start()) {
      assertThat(count(mesh, "ann", "a")).isEqualTo(1);

      mesh.resetState();

      assertThat(count(mesh, "ann", "b")).isEqualTo(1);
    }
  }

  @Test
  void refusesDatabaseOfAConfigurationFile(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("application.conf");
    Files.writeString(file, Sql.settings("jdbc:h2:mem:real-state"));

    String config = "include file(\"" + file + "\")";
    try (MeshCluster mesh =
        MeshCluster.builder().config(config).each(ResetStateTest::hostTally).start()) {
      assertThat(count(mesh, "ann", "a")).isEqualTo(1);

      assertThatThrownBy(mesh::resetState)
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("Refusing to reset the database");

      assertThat(count(mesh, "ann", "b")).isEqualTo(2);
    }
  }

  private static void hostTally(MeshNodeBuilder node, int index) {
    node.host(Tally.CONTRACT, Placement.keyed("key").storing(Counted.class), Tally::new);
  }
}
