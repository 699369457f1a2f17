package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.testkit.Greeter.Command;
import io.actormesh.testkit.Greeter.Greet;
import io.actormesh.testkit.Greeter.Greeting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a blocking handler or callback does not hold back the other calls of its burst. Node 0
 * hosts the service.
 */
@SharesMesh
@Tag("extended")
class BatchedCallsTest {

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("batched", Command.class);
  private static final int BURST = 32;
  private static final String BLOCK = "block";
  private static final Semaphore MAY_CONTINUE = new Semaphore(0);

  @BeforeAll
  static void host() throws Exception {
    SharedMesh.host(CONTRACT, BatchedCallsTest::greeter, "deadline = 60 s");
  }

  @Test
  void repliesArriveWhileALaterHandlerBlocks(MeshCluster mesh) throws Exception {
    ServiceClient<Command> client = warmClient(mesh);
    List<CompletableFuture<Greeting>> earlier = burst(client);
    CompletableFuture<Greeting> blocked = greet(client, BLOCK);
    try {
      awaitAll(earlier);
      assertThat(blocked).isNotDone();
    } finally {
      MAY_CONTINUE.release();
    }
    assertThat(blocked.get(30, SECONDS)).isEqualTo(new Greeting(BLOCK));
  }

  @Test
  void callbacksOfABurstCanWaitForFurtherCalls(MeshCluster mesh) throws Exception {
    ServiceClient<Command> client = warmClient(mesh);
    // The burst queues behind this call, so that the callbacks are registered before the replies.
    CompletableFuture<Greeting> blocked = greet(client, BLOCK);
    List<CompletableFuture<Greeting>> nested =
        burst(client).stream()
            .map(reply -> reply.thenApply(greeting -> greet(client, "Bob").join()))
            .toList();
    MAY_CONTINUE.release();
    assertThat(blocked.get(30, SECONDS)).isEqualTo(new Greeting(BLOCK));
    awaitAll(nested);
  }

  /** Returns a client after enough fast calls for both nodes to batch their work. */
  private static ServiceClient<Command> warmClient(MeshCluster mesh) throws Exception {
    ServiceClient<Command> client = mesh.node(1).asService().client(CONTRACT);
    for (int i = 0; i < 300; i++) {
      awaitAll(burst(client));
    }
    return client;
  }

  private static List<CompletableFuture<Greeting>> burst(ServiceClient<Command> client) {
    return IntStream.range(0, BURST).mapToObj(i -> greet(client, "Ann")).toList();
  }

  private static CompletableFuture<Greeting> greet(ServiceClient<Command> client, String name) {
    return client.ask(replyTo -> new Greet(name, replyTo));
  }

  private static void awaitAll(List<CompletableFuture<Greeting>> replies) throws Exception {
    for (CompletableFuture<Greeting> reply : replies) {
      assertThat(reply.get(30, SECONDS)).isNotNull();
    }
  }

  private static Behavior<Command> greeter() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Greet.class,
            greet -> {
              if (greet.name().equals(BLOCK)) {
                MAY_CONTINUE.acquire();
              }
              greet.replyTo().tell(new Greeting(greet.name()));
              return Behaviors.same();
            })
        .build();
  }
}
