package io.actormesh.durable.acknowledgements;

import static io.actormesh.test.Stages.failure;
import static io.actormesh.test.Stages.get;
import static io.actormesh.test.Stages.succeeds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.acknowledgements.Notebooks.Line;
import io.actormesh.durable.acknowledgements.Notebooks.Write;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.MeshCluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a source whose new consumer or subscriber cannot register at first. */
@Tag("full")
class RegistrationTest {
  private static final ServiceContract<Write> SOURCE = Notebooks.contract(Notebooks.FUNCTIONS);

  private static final Topic<Line> NEWS = Topic.of("news", Line.class);

  record Notify(String text, ActorRef<Done> replyTo) {}

  private final List<String> received = new CopyOnWriteArrayList<>();

  @Test
  void sourceStoresNoEventBeforeItsConsumerIsRegistered() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      start(database, "earlier").close();
      database.execute(
          "alter table actormesh_consumer add constraint refuse check (name <> 'mail')");

      try (MeshCluster mesh = start(database, "mail")) {
        MeshFailure failure = failure(mesh.client(SOURCE).tell(new Write("ann", "first")));
        assertThat(failure.started()).isEqualTo(Started.NO);
        assertThat(failure).hasMessageContaining("Failed to register the consumer 'mail'");

        database.execute("alter table actormesh_consumer drop constraint refuse");
        await()
            .atMost(60, SECONDS)
            .until(() -> succeeds(mesh.client(SOURCE).tell(new Write("ann", "second"))));
        await().atMost(60, SECONDS).until(() -> received.contains("second"));
        assertThat(database.count("event_journal where persistence_id = 'functions|ann'"))
            .isEqualTo(received.size());
      }
    }
  }

  @Test
  void subscriberReceivesWhatIsPublishedBetweenItsStartAndItsRegistration() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      try (MeshCluster mesh = subscribe(database, "earlier")) {
        get(mesh.publisher(NEWS).publish("ann", new Line("history")));
      }
      database.execute(
          "alter table actormesh_consumer add constraint refuse check (name <> 'mail-from-news')");
      try (MeshCluster mesh = subscribe(database, "mail")) {
        get(mesh.publisher(NEWS).publish("ann", new Line("waiting")));

        database.execute("alter table actormesh_consumer drop constraint refuse");

        await().atMost(60, SECONDS).until(() -> received.contains("mail waiting"));
        assertThat(received).doesNotContain("mail history");
      }
    }
  }

  private MeshCluster subscribe(PostgresDatabase database, String subscriber) {
    ServiceContract<Notify> contract = ServiceContract.of(subscriber, Notify.class);
    Behavior<Notify> inbox =
        Behaviors.receiveMessage(
            notify -> {
              received.add(subscriber + " " + notify.text());
              notify.replyTo().tell(Done.done());
              return Behaviors.same();
            });
    return MeshCluster.builder()
        .nodes(1)
        .config(database.settings())
        .each(
            (node, index) ->
                node.host(NEWS)
                    .host(contract, () -> inbox)
                    .subscribe(
                        Subscription.fromNow(NEWS, contract),
                        (message, client) ->
                            client.<Done>ask(to -> new Notify(message.value().text(), to))))
        .start();
  }

  private MeshCluster start(PostgresDatabase database, String consumer) {
    return MeshCluster.builder()
        .nodes(1)
        .config(database.settings())
        .each(
            (node, index) ->
                node.host(Notebooks.entity(), Placement.keyed("id"))
                    .consume(
                        EventConsumer.fromNow(consumer, SOURCE, Line.class),
                        (event, clients) -> completedFuture(received.add(event.value().text()))))
        .start();
  }
}
