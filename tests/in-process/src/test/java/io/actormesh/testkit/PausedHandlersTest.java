package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a paused node runs no handler, whichever threads its service uses. */
@Tag("extended")
class PausedHandlersTest {

  record Start(ActorRef<Boolean> replyTo) implements Command {}

  record Step() implements Command {}

  sealed interface Command {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("busy", Command.class);

  private final AtomicInteger steps = new AtomicInteger();
  private final AtomicBoolean running = new AtomicBoolean(true);

  @ParameterizedTest
  @ValueSource(strings = {"auto", "dispatcher", "blocking"})
  void actorThatMessagesItselfStandsStillUntilItsNodeResumes(String execution) {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config("actormesh.services.busy.execution = " + execution)
            .each((node, index) -> node.host(CONTRACT, this::busy))
            .start()) {
      assertThat(mesh.client(CONTRACT).<Boolean>ask(Start::new).join()).isTrue();
      await().until(() -> steps.get() > 0);

      mesh.pause(mesh.node(0));
      await().during(Duration.ofMillis(300)).until(() -> steps.getAndSet(0) == 0);
      mesh.resume(mesh.node(0));

      await().until(() -> steps.get() > 0);
      running.set(false);
    }
  }

  private Behavior<Command> busy() {
    return Behaviors.receive(
        (context, command) -> {
          if (command instanceof Start start) {
            start.replyTo().tell(true);
          }
          steps.incrementAndGet();
          if (running.get()) {
            context.getSelf().tell(new Step());
          }
          return Behaviors.same();
        });
  }
}
