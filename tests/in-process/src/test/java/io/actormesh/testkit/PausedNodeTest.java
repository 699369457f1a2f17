package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.EndpointLost;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the calls in flight to a paused node, with the acceptable pause of a production node. */
@Tag("extended")
@MeshTest(
    nodes = 3,
    config =
        "actormesh.cluster { failure-detector.acceptable-pause = 5 s, split-brain.stable-after = 3 s }")
class PausedNodeTest {

  sealed interface Command {}

  record Open(ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("held", Command.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final BlockingQueue<Open> RECEIVED = new LinkedBlockingQueue<>();

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 2) {
      node.host(
          CONTRACT,
          () ->
              Behaviors.receive(Command.class)
                  .onMessage(
                      Open.class,
                      open -> {
                        RECEIVED.add(open);
                        return Behaviors.same();
                      })
                  .build());
    }
  }

  @Test
  void callAndStreamSurvivePause(MeshCluster mesh) throws Exception {
    CompletableFuture<String> element = new CompletableFuture<>();
    CompletableFuture<Source<String, NotUsed>> opened = open(mesh);
    RECEIVED.take().replyTo().tell(Source.completionStage(element));
    CompletionStage<List<String>> stream = opened.get().runWith(Sink.seq(), mesh.node(0).system());
    CompletableFuture<Source<String, NotUsed>> call = open(mesh);
    Open started = RECEIVED.take();

    mesh.pause(mesh.node(2));
    await().during(Duration.ofSeconds(2)).until(() -> !call.isDone());
    mesh.resume(mesh.node(2));
    started.replyTo().tell(Source.empty());
    element.complete("late");

    assertThat(call).succeedsWithin(TIMEOUT);
    assertThat(stream).succeedsWithin(TIMEOUT).isEqualTo(List.of("late"));
  }

  @Tag("full")
  @Test
  void callFailsWhenNodeIsMarkedUnreachable(MeshCluster mesh) throws Exception {
    CompletableFuture<Source<String, NotUsed>> call = open(mesh);
    RECEIVED.take();

    mesh.pause(mesh.node(2));

    // A call that had waited for the removal would report that the node has left the cluster.
    assertThat(call)
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .havingCause()
        .isInstanceOf(EndpointLost.class)
        .withMessageContaining("stopped responding");
    mesh.kill(mesh.node(2));
  }

  private static CompletableFuture<Source<String, NotUsed>> open(MeshCluster mesh) {
    mesh.awaitVisible(CONTRACT.name(), 1);
    ServiceClient<Command> client = mesh.node(0).asService().client(CONTRACT).withDeadline(TIMEOUT);
    return client.ask(Open::new);
  }
}
