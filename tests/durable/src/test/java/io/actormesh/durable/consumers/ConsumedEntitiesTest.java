package io.actormesh.durable.consumers;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Diary;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.test.CapturedLogs;
import io.actormesh.testkit.MeshCluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the erasure and the persistence IDs of entities whose events have a consumer. */
@Tag("extended")
class ConsumedEntitiesTest {

  private static final ServiceContract<Diary.Command> ARCHIVE = Diary.contract("archive");
  private static final List<String> received = new CopyOnWriteArrayList<>();
  private static final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config("actormesh.services.default.deadline = 30 s")
            .each(
                (node, index) ->
                    node.host(Diary.CONTRACT, Diary.placement(), key -> new Diary(id(key)))
                        .host(ARCHIVE, Diary.placement(), key -> new Diary(archiveId(key)))
                        .consume(
                            EventConsumer.fromNow("mail", Diary.CONTRACT, Diary.Entry.class),
                            (event, clients) -> handle(event)))
            .start();
    mesh.awaitConsumers("mail");
  }

  private static PersistenceId id(String key) {
    return PersistenceId.ofUniqueId(key.equals("odd") ? "odd" : "diary-" + key);
  }

  /** Returns an ID that has the prefix of the diary for one key, which startup cannot detect. */
  private static PersistenceId archiveId(String key) {
    return PersistenceId.ofUniqueId((key.equals("bob") ? "diary-" : "archive-") + key);
  }

  private static CompletionStage<?> handle(Event<Diary.Entry> event) {
    received.add(event.key() + " " + event.sequenceNumber() + " " + event.value().text());
    return event.key().equals("held") ? released : CompletableFuture.completedFuture(true);
  }

  @AfterAll
  static void stop() {
    released.complete(true);
    mesh.close();
  }

  private static int append(ServiceContract<Diary.Command> service, String key, String text) {
    return get(mesh.client(service).<Integer>ask(replyTo -> new Diary.Append(key, text, replyTo)));
  }

  @Test
  void erasureWaitsForTheDeliveryAndAReusedKeyIsDeliveredAgain() {
    assertThat(append(Diary.CONTRACT, "ann", "old")).isEqualTo(1);
    get(mesh.entities("diary").erase("ann"));
    assertThat(received).contains("ann 1 old");

    assertThat(append(Diary.CONTRACT, "ann", "new")).isEqualTo(1);
    await().atMost(30, SECONDS).until(() -> received.contains("ann 1 new"));
  }

  @Test
  void erasureFailsWhileAnEventCannotBeDelivered() {
    assertThat(append(Diary.CONTRACT, "held", "one")).isEqualTo(1);

    assertThatThrownBy(() -> get(mesh.entities("diary").erase("held")))
        .hasMessageContainingAll("'mail'", "pending events");
    assertThat(append(Diary.CONTRACT, "held", "two")).isEqualTo(2);
    released.complete(true);
  }

  @Test
  void writeFailsIfNoConsumerWouldRecognizeItsPersistenceId() {
    assertThatThrownBy(() -> append(Diary.CONTRACT, "odd", "lost"))
        .isInstanceOf(RuntimeException.class);

    assertThat(get(mesh.entities("diary").events("odd", 1, 10))).isEmpty();
  }

  @Test
  void overlapThatDependsOnTheKeyIsReported() {
    try (CapturedLogs log = CapturedLogs.root().start()) {
      assertThat(append(ARCHIVE, "bob", "one")).isEqualTo(1);

      log.awaitMessage("The consumers of diary also receive events of archive");
    }
  }
}
