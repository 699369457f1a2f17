package io.actormesh.durable.consumers;

import static io.actormesh.test.Stages.cause;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Partitions;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.ConsumerStats;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.Stages;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The delivery guarantees of consumers, which hold on every supported database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class ConsumerDeliveryContract {
  private static final ServiceContract<Audit> AUDIT = ServiceContract.of("audit", Audit.class);

  sealed interface Audit {}

  record Note(ActorRef<Done> replyTo) implements Audit {}

  final BlogReader reader = new BlogReader();
  final Queue<Event<Blog.Entry>> allEntries = new ConcurrentLinkedQueue<>();
  final Queue<CallContext> audited = new ConcurrentLinkedQueue<>();
  MeshCluster mesh;
  String url;

  /** Starts the database and returns its JDBC URL. */
  abstract String startDatabase() throws Exception;

  abstract void stopDatabase();

  @BeforeAll
  void start() throws Exception {
    url = startDatabase();
    String settings =
        """
        actormesh.keyed.partitions = 16
        actormesh.services.default.deadline = 30 s
        actormesh.services.audit.access.rules = [{ allow = ["service:blog"] }, { deny = [anyone] }]
        """;
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(Sql.settings(url) + settings)
            .each((node, index) -> describe(node))
            .start();
    awaitBalanced();
  }

  /** Waits for the end of partition moves, each of which may deliver an event a second time. */
  void awaitBalanced() {
    Partitions.awaitBalanced(mesh, Blog.CONTRACT.name(), 2);
  }

  private void describe(MeshNodeBuilder node) {
    Blog.host(node);
    node.host(
            AUDIT,
            () ->
                Behaviors.receiveMessage(
                    note -> {
                      ActorRef<Done> replyTo = ((Note) note).replyTo();
                      audited.add(MeshRequest.of(replyTo).context().orElseThrow());
                      replyTo.tell(Done.done());
                      return Behaviors.same();
                    }))
        .consume(
            EventConsumer.fromNow("reader", Blog.CONTRACT, Blog.Posted.class)
                .withTimeout(Duration.ofSeconds(3)),
            reader)
        .consume(
            EventConsumer.fromNow("all", Blog.CONTRACT, Blog.Entry.class),
            (event, clients) -> completedFuture(allEntries.add(event)));
  }

  @AfterAll
  void stop() {
    if (mesh != null) {
      mesh.close();
    }
    stopDatabase();
  }

  Consumers consumers() {
    return mesh.nodes().get(0).consumers();
  }

  Optional<ParkedKey> parked(String key) {
    return get(consumers().parked("reader", 100)).stream()
        .filter(each -> each.key().equals(key))
        .findAny();
  }

  ParkedKey awaitParked(String key) {
    return await().atMost(30, SECONDS).until(() -> parked(key), Optional::isPresent).orElseThrow();
  }

  void awaitTexts(String key, String... texts) {
    await()
        .atMost(30, SECONDS)
        .untilAsserted(() -> assertThat(reader.texts(key)).containsExactly(texts));
  }

  @Test
  void eventsOfEachKeyArriveInOrder() {
    for (int round = 0; round < 5; round++) {
      String text = "round " + round;
      IntStream.range(0, 40)
          .mapToObj(i -> Blog.write(mesh, "ordered-" + i, text, "#" + text))
          .toList()
          .forEach(Stages::get);
    }
    mesh.awaitConsumers();

    for (int i = 0; i < 40; i++) {
      assertThat(reader.events("ordered-" + i).stream().map(Event::sequenceNumber).distinct())
          .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
    }
    assertThat(reader.texts("ordered-0")).contains("round 4", "#round 4");
  }

  @Test
  void failingEventDelaysOnlyItsOwnKeyAndConsumer() {
    reader.failOn("poison");
    get(Blog.write(mesh, "poisoned", "before", "poison"));
    ParkedKey parked = awaitParked("poisoned");
    get(Blog.write(mesh, "poisoned", "after"));
    get(Blog.write(mesh, "bystander", "healthy"));

    awaitTexts("bystander", "healthy");
    mesh.awaitConsumers("all");
    assertThat(parked.sequenceNumber()).isEqualTo(2);
    assertThat(parked.error()).contains("IllegalStateException: poison");
    assertThat(reader.texts("poisoned")).containsExactly("before");

    reader.accept("poison");
    assertThat(get(consumers().retry("reader", "poisoned"))).isLessThanOrEqualTo(1);
    awaitTexts("poisoned", "before", "poison", "after");
  }

  static CompletionStage<Done> note(ServiceClients clients) {
    return clients.client(AUDIT).ask(Note::new);
  }

  @Test
  void eventsBeyondTheBufferAreReadFromTheDatabase() {
    CompletableFuture<Done> gate = new CompletableFuture<>();
    reader.on("gate", (event, clients) -> gate);
    get(Blog.write(mesh, "large", "gate"));
    String large = "x".repeat(200_000);
    for (int i = 0; i < 50; i++) {
      get(Blog.write(mesh, "large", i + large));
    }
    List<ConsumerStats> stats = new ArrayList<>();
    mesh.nodes().forEach(node -> stats.addAll(node.consumers().stats()));
    gate.complete(Done.done());
    mesh.awaitConsumers();

    assertThat(stats).allMatch(each -> each.bufferedBytes() <= 8 << 20);
    assertThat(reader.events("large").stream().map(Event::sequenceNumber).distinct())
        .hasSize(51)
        .isSorted();
  }

  @Test
  void runningConsumerCannotBeRemovedAndUnknownNamesAreRejected() {
    assertThat(cause(consumers().remove("reader"))).hasMessageContaining("still runs on");
    assertThat(cause(consumers().retry("typo", null))).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> mesh.awaitConsumers("typo")).hasMessageContaining("[all, reader]");
  }
}
