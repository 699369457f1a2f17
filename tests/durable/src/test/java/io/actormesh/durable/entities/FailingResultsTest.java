package io.actormesh.durable.entities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests asynchronous results that throw in an entity that is writing or recovering. */
@Tag("extended")
class FailingResultsTest {
  sealed interface Command {}

  record Divide(String key, int divisor, ActorRef<Integer> replyTo) implements Command {}

  record Write(String key, ActorRef<Integer> replyTo) implements Command {}

  sealed interface Internal extends Command {}

  private record Ready(Divide request) implements Internal {}

  private static final String ID = "failing-results";
  private static final ServiceContract<Command> CONTRACT = ServiceContract.of(ID, Command.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final CompletableFuture<Boolean> dependency = new CompletableFuture<>();

  private final class Entity extends EventSourcedBehavior<Command, String, Integer> {
    private final ActorContext<Command> context;

    Entity(ActorContext<Command> context) {
      super(PersistenceId.ofUniqueId(ID));
      this.context = context;
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Command, String, Integer> commandHandler() {
      return (state, command) -> {
        if (command instanceof Write write) {
          return Effect().persist("written").thenReply(write.replyTo(), count -> count);
        }
        if (command instanceof Ready ready) {
          return Effect().reply(ready.request().replyTo(), 100 / ready.request().divisor());
        }
        context.pipeToSelf(dependency, (done, failure) -> new Ready((Divide) command));
        return Effect().none();
      };
    }

    @Override
    public EventHandler<Integer, String> eventHandler() {
      return (count, event) -> count + 1;
    }
  }

  @Test
  void eachExceptionFailsOnlyItsOwnCall() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(FakeStore.SETTINGS)
            .each(
                (node, index) ->
                    node.host(
                        CONTRACT, Placement.keyed("key"), key -> Behaviors.setup(Entity::new)))
            .start()) {
      ServiceClient<Command> client = mesh.client(CONTRACT).withDeadline(TIMEOUT);
      List<CompletableFuture<Integer>> faulty = new ArrayList<>();
      List<CompletableFuture<Integer>> healthy = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        faulty.add(client.ask(r -> new Divide("k", 0, r)));
        healthy.add(client.ask(r -> new Divide("k", 4, r)));
      }
      await().atMost(TIMEOUT).until(() -> dependency.getNumberOfDependents() == 10);
      FakeStore store = FakeStore.of(ID);
      store.block();
      CompletableFuture<Integer> write = client.ask(r -> new Write("k", r));
      await().atMost(TIMEOUT).until(() -> store.pendingWrites() == 1);

      dependency.complete(true);
      store.unblock();

      assertThat(write).succeedsWithin(TIMEOUT).isEqualTo(1);
      healthy.forEach(call -> assertThat(call).succeedsWithin(TIMEOUT).isEqualTo(25));
      faulty.forEach(
          call ->
              assertThat(call)
                  .failsWithin(TIMEOUT)
                  .withThrowableThat()
                  .withMessageContaining("/ by zero"));
    }
  }
}
