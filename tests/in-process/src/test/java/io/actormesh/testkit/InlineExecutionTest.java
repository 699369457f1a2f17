package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.netty.channel.epoll.Epoll;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the handlers and callbacks that run on the thread of an event loop. */
@Tag("extended")
class InlineExecutionTest {

  sealed interface Command {}

  /** Replies whether the handler runs on a loop's thread. If so, it can block first. */
  record Probe(boolean block, ActorRef<Boolean> replyTo) implements Command {}

  private static final ServiceContract<Command> AUTO = ServiceContract.of("auto", Command.class);
  private static final ServiceContract<Command> OTHER = ServiceContract.of("other", Command.class);
  private static final ServiceContract<Command> POOL = ServiceContract.of("pool", Command.class);

  private final CompletableFuture<Boolean> blocked = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  @SuppressWarnings("NullAway.Init")
  private MeshCluster mesh;

  @BeforeEach
  void start() {
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(
                """
                actormesh.link.loops = 1
                actormesh.services.pool.execution = dispatcher
                """)
            .each(
                (node, index) -> {
                  if (index == 0) {
                    List.of(AUTO, OTHER, POOL).forEach(each -> node.host(each, this::service));
                  }
                })
            .start();
    assumeTrue(Epoll.isAvailable());
  }

  @AfterEach
  void stop() {
    released.complete(true);
    mesh.close();
  }

  private static boolean isOnLoopThread() {
    return Thread.currentThread().getName().contains("-link-");
  }

  private Behavior<Command> service() {
    return Behaviors.receiveMessage(
        message -> {
          Probe probe = (Probe) message;
          if (probe.block() && isOnLoopThread()) {
            blocked.complete(true);
            released.join();
          }
          probe.replyTo().tell(isOnLoopThread());
          return Behaviors.same();
        });
  }

  private CompletionStage<Boolean> probe(ServiceContract<Command> contract, boolean block) {
    ServiceClient<Command> client = mesh.node(1).asService().client(contract);
    return client.ask(to -> new Probe(block, to));
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(30, SECONDS);
  }

  @Test
  void blockedHandlerHoldsUpNoOtherServiceAndAnExplicitDispatcherIsKept() throws Exception {
    CompletableFuture<Boolean> last = CompletableFuture.completedFuture(false);
    while (!blocked.isDone()) {
      assertThat(get(probe(POOL, false))).isFalse();
      last = probe(AUTO, true).toCompletableFuture();
      var unused = get(CompletableFuture.anyOf(last, blocked));
    }

    for (int i = 0; i < 200; i++) {
      assertThat(get(probe(OTHER, false))).isNotNull();
      assertThat(get(probe(POOL, false))).isFalse();
    }
    assertThat(last).isNotDone();
    released.complete(true);
    assertThat(get(last)).isTrue();
  }

  @Test
  void callbackOnALoopsThreadCanWaitForAnotherCall() throws Exception {
    boolean waitedOnLoop = false;
    while (!waitedOnLoop) {
      waitedOnLoop =
          get(
              probe(AUTO, false)
                  .thenApply(
                      reply ->
                          isOnLoopThread()
                              && probe(OTHER, false).toCompletableFuture().join() != null));
    }

    assertThat(get(probe(AUTO, false))).isNotNull();
  }
}
