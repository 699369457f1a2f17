package io.actormesh.durable.acknowledgements;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.acknowledgements.Notebooks.Line;
import io.actormesh.durable.acknowledgements.Notebooks.Write;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests one-way calls of handlers to stateless services that fail once for each message. */
@Tag("extended")
class TellInDeliveryTest {
  record Send(String text) {}

  private static final ServiceContract<Send> FUNCTION = ServiceContract.of("function", Send.class);
  private static final ServiceContract<Send> ACTOR = ServiceContract.of("actor", Send.class);
  private static final ServiceContract<Write> SOURCE = Notebooks.contract(Notebooks.FUNCTIONS);

  private static final Workflow<Line> MAILING =
      Workflow.builder("mailing", Line.class)
          .step("send", (line, run) -> send(run.client(ACTOR), line.text()))
          .build();

  private static final Map<String, Integer> ATTEMPTS = new ConcurrentHashMap<>();

  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .each(
                (node, index) ->
                    node.host(Notebooks.entity(), Placement.keyed("id"))
                        .host(MAILING)
                        .hostWith(
                            FUNCTION,
                            clients ->
                                clients
                                    .handlers(FUNCTION)
                                    .onOneWay(Send.class, (send, bound) -> attempt(send))
                                    .build())
                        .host(ACTOR, TellInDeliveryTest::mailer)
                        .consume(
                            EventConsumer.fromNow("mail", SOURCE, Line.class),
                            (event, clients) -> {
                              String text = event.value().text();
                              return send(
                                  clients.client(text.endsWith("actor") ? ACTOR : FUNCTION), text);
                            }))
            .start();
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
  }

  private static Behavior<Send> mailer() {
    return Behaviors.receiveMessage(
        send -> {
          attempt(send);
          return Behaviors.same();
        });
  }

  private static void attempt(Send send) {
    if (ATTEMPTS.merge(send.text(), 1, Integer::sum) == 1) {
      throw new IllegalStateException("The mail server is down");
    }
  }

  /** Sends a message in the way that its first word names. */
  private static CompletionStage<Done> send(ServiceClient<Send> client, String text) {
    Send send = new Send(text);
    switch (text.substring(0, text.indexOf(' '))) {
      case "returned" -> {
        return client.tell(send);
      }
      case "recovered" -> {
        return client.tell(send).exceptionally(failure -> Done.done());
      }
      case "ref" -> client.ref().tell(send);
      default -> {
        var unused = client.tell(send);
      }
    }
    return completedFuture(Done.done());
  }

  @Test
  void consumerIsRetriedUnlessItHasRecoveredFromTheFailure() {
    List<String> retried =
        List.of("returned function", "returned actor", "ignored function", "ref actor");
    retried.forEach(text -> get(mesh.client(SOURCE).tell(new Write(text, text))));
    get(mesh.client(SOURCE).tell(new Write("recovered", "recovered actor")));

    await().atMost(60, SECONDS).until(() -> mesh.node(0).consumers().behind().isEmpty());
    assertThat(retried).allSatisfy(text -> assertThat(ATTEMPTS).containsEntry(text, 2));
    assertThat(ATTEMPTS).containsEntry("recovered actor", 1);
  }

  @Test
  void failingStubRepeatsTheDeliveryAndAProbeAcknowledgesIt() {
    List<String> retried = List.of("returned stub actor", "ignored stub actor", "ref stub actor");
    mesh.stub(ACTOR, mailer());
    TestProbe<Send> probe = mesh.stub(FUNCTION);
    try {
      retried.forEach(text -> get(mesh.client(SOURCE).tell(new Write(text, text))));
      get(mesh.client(SOURCE).tell(new Write("probe", "returned probe")));

      await().atMost(60, SECONDS).until(() -> mesh.node(0).consumers().behind().isEmpty());
      assertThat(retried).allSatisfy(text -> assertThat(ATTEMPTS).containsEntry(text, 2));
      probe.expectMessage(new Send("returned probe"));
    } finally {
      mesh.removeStubs();
    }
  }

  @Test
  void workflowStepIsRetried() {
    List<String> texts = List.of("returned step", "ignored step");
    texts.forEach(text -> get(MAILING.client(mesh).start(text, new Line(text))));

    for (String text : texts) {
      get(MAILING.client(mesh).result(text, Duration.ofSeconds(30)));
      assertThat(ATTEMPTS).containsEntry(text, 2);
    }
  }

  @Test
  void tellOutsideADeliveryDoesNotWaitForAStatelessService() {
    assertThat(get(mesh.client(FUNCTION).tell(new Send("plain")))).isEqualTo(Done.done());
  }
}
