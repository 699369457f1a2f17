package io.actormesh.durable.entities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/**
 * Tests the request and the MDC in the side effects and unstashed commands of a persistent actor.
 */
class PersistentContextTest {

  sealed interface Command {}

  /** Replies from a side effect, and unstashes all commands. */
  record Write(ActorRef<String> replyTo) implements Command {}

  /** Stays in the stash until the first write, and then replies with its priority. */
  record Read(ActorRef<String> replyTo) implements Command {}

  /** Pipes a message without a reply reference to the entity, which then writes. */
  record WriteLater(ActorRef<String> replyTo) implements Command {}

  private record Continue() implements Command {}

  private static final String ID = "persistent-context";
  private static final ServiceContract<Command> CONTRACT = ServiceContract.of(ID, Command.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final AtomicInteger stashed = new AtomicInteger();

  private final class Entity extends EventSourcedBehavior<Command, String, Integer> {
    private final ActorContext<Command> context;
    private ActorRef<String> waiting;

    Entity(ActorContext<Command> context) {
      super(PersistenceId.ofUniqueId(ID));
      this.context = context;
      this.waiting = context.getSystem().ignoreRef();
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Command, String, Integer> commandHandler() {
      return (writes, command) -> {
        if (command instanceof Write write) {
          return Effect()
              .persist("written")
              .thenRun(() -> write.replyTo().tell(describe(write.replyTo())))
              .thenUnstashAll();
        }
        if (command instanceof Read read) {
          if (writes > 0) {
            return Effect().reply(read.replyTo(), priority(read.replyTo()));
          }
          stashed.incrementAndGet();
          return Effect().stash();
        }
        if (command instanceof WriteLater later) {
          waiting = later.replyTo();
          context.pipeToSelf(
              CompletableFuture.completedFuture(1), (one, failure) -> new Continue());
          return Effect().none();
        }
        return Effect().persist("written").thenRun(() -> waiting.tell(describe(waiting)));
      };
    }

    @Override
    public EventHandler<Integer, String> eventHandler() {
      return (count, event) -> count + 1;
    }
  }

  private static String describe(ActorRef<String> replyTo) {
    return priority(replyTo) + " " + MDC.get("operation");
  }

  private static String priority(ActorRef<String> replyTo) {
    return MeshRequest.of(replyTo).context().map(call -> call.priority().name()).orElse("none");
  }

  @Test
  void sideEffectsLogTheirCommandAndUnstashedCommandsKeepTheirRequest() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(FakeStore.SETTINGS)
            .each(
                (node, index) ->
                    node.host(CONTRACT, Placement.keyed(), key -> Behaviors.setup(Entity::new)))
            .start()) {
      ServiceClient<Command> client = mesh.client(CONTRACT).forKey("k").withDeadline(TIMEOUT);
      CompletableFuture<String> first = client.ask(Read::new);
      CompletableFuture<String> second = client.withPriority(Priority.SHEDDABLE).ask(Read::new);
      await().atMost(TIMEOUT).until(() -> stashed.get() == 2);

      CompletableFuture<String> write = client.withPriority(Priority.HIGH).ask(Write::new);

      assertThat(write).succeedsWithin(TIMEOUT).isEqualTo("HIGH write");
      assertThat(first).succeedsWithin(TIMEOUT).isEqualTo("NORMAL");
      assertThat(second).succeedsWithin(TIMEOUT).isEqualTo("SHEDDABLE");

      CompletableFuture<String> later = client.withPriority(Priority.CRITICAL).ask(WriteLater::new);
      assertThat(later).succeedsWithin(TIMEOUT).isEqualTo("CRITICAL write-later");
    }
  }
}
