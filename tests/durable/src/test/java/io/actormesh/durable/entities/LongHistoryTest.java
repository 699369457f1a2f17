package io.actormesh.durable.entities;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Diary;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.Connection;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the erasure of long histories in a mesh on PostgreSQL. */
@Tag("full")
class LongHistoryTest {

  private static final ServiceContract<Diary.Command> ARCHIVE = Diary.contract("archive");

  private static PostgresDatabase database;
  private static MeshCluster mesh;

  @BeforeAll
  static void start() throws Exception {
    database = PostgresDatabase.create();
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(database.settings())
            .each(
                (node, index) ->
                    node.host(
                            Diary.CONTRACT,
                            Diary.placement(),
                            key -> new Diary(PersistenceId.of("diary", key)))
                        .host(
                            ARCHIVE,
                            Diary.placement(),
                            key -> new Diary(PersistenceId.of("archive", key)))
                        .consume(
                            EventConsumer.fromNow("mail", Diary.CONTRACT, Diary.Entry.class),
                            (event, clients) -> CompletableFuture.completedFuture(true)))
            .start();
    mesh.awaitConsumers("mail");
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
    if (database != null) {
      database.close();
    }
  }

  private static int append(ServiceContract<Diary.Command> service, String key) {
    return get(
        mesh.client(service).<Integer>ask(replyTo -> new Diary.Append(key, "text", replyTo)));
  }

  /** Copies the only event of an entity, which must not be running afterward. */
  private static void lengthen(String id, int events) throws Exception {
    try (Connection connection = Sql.connect(database.url())) {
      Sql.execute(
          connection,
          """
          insert into event_journal (persistence_id, sequence_number, writer, write_timestamp,
              adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
            select persistence_id, n, writer, write_timestamp, adapter_manifest, event_ser_id, event_ser_manifest, event_payload
              from event_journal, generate_series(2, ?) n where persistence_id = ?
          """,
          events,
          id);
    }
  }

  @Test
  void erasureThatFailsHalfwayLeavesTheEntityUnavailableAndCompletesByItself() throws Exception {
    assertThat(append(ARCHIVE, "ann")).isOne();
    lengthen("archive|ann", 9000);
    database.execute(
        """
        create function refuse() returns trigger language plpgsql as 'begin raise exception ''refused''; end';
        create trigger refuse before delete on event_journal for each row
          when (old.persistence_id = 'archive|ann' and old.sequence_number = 5000) execute function refuse()
        """);
    String events = "event_journal where persistence_id = 'archive|ann'";

    assertThatThrownBy(() -> get(mesh.entities("archive").erase("ann")))
        .hasMessageContaining("continues in the background");
    assertThatThrownBy(() -> get(mesh.entities("archive").events("ann", 1, 10)))
        .hasMessageContaining("being erased");
    assertThat(database.count(events)).isEqualTo(5000);
    assertThatThrownBy(() -> append(ARCHIVE, "ann")).hasMessageContaining("MESH-STATE-UNAVAILABLE");

    database.execute("drop trigger refuse on event_journal");
    await().atMost(60, SECONDS).until(() -> database.count(events) == 0);
    await().atMost(60, SECONDS).ignoreExceptions().until(() -> append(ARCHIVE, "ann") == 1);
    assertThat(database.count("actormesh_reminder where service = '$erasure'")).isZero();
  }

  @Test
  void keyCanBeErasedWhileItsConsumerIsPaused() throws Exception {
    var consumers = mesh.node(0).consumers();
    get(consumers.change("mail", ConsumerChange.PAUSE, "", 0));
    assertThat(append(Diary.CONTRACT, "bob")).isOne();
    lengthen("diary|bob", 5000);

    assertThatThrownBy(() -> get(mesh.entities("diary").erase("bob")))
        .hasMessageContaining("<key> all");
    assertThat(get(consumers.skip("mail", "bob", Long.MAX_VALUE))).isTrue();
    assertThat(get(mesh.entities("diary").erase("bob"))).isEqualTo(5000);
  }
}
