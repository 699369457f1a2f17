package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.time.Instant;
import java.time.InstantSource;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** A durable counter, which also reports the time of the application clock. */
public final class Counters extends DurableStateBehavior<Counters.Increment, Counters.Count> {

  public static final ServiceContract<Increment> CONTRACT =
      ServiceContract.of("page-counter", Increment.class);

  /** A request to increment the counter with the given name. */
  public record Increment(String name, ActorRef<Count> replyTo) {}

  /** The value of a counter, and the time of its last increment. */
  public record Count(int value, Instant at) {}

  private final InstantSource clock;

  private Counters(String name, InstantSource clock) {
    super(PersistenceId.of("page-counter", name));
    this.clock = clock;
  }

  public static void host(MeshNodeBuilder node) {
    node.hostWith(
        CONTRACT,
        Placement.keyed("name").storing(Count.class),
        (clients, name) -> new Counters(name, clients.clock()));
  }

  public static Count increment(ServiceClient<Increment> client, String name) {
    return client.asService().<Count>ask(replyTo -> new Increment(name, replyTo)).join();
  }

  @Override
  public Count emptyState() {
    return new Count(0, Instant.EPOCH);
  }

  @Override
  public CommandHandler<Increment, Count> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onAnyCommand(
            (count, command) ->
                Effect()
                    .persist(new Count(count.value() + 1, clock.instant()))
                    .thenReply(command.replyTo(), state -> state));
  }
}
