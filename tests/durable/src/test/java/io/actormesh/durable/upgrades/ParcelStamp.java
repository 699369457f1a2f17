package io.actormesh.durable.upgrades;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity that can fail after its commit, which version 3 of the idempotency keys stores. */
final class ParcelStamp
    extends EventSourcedBehavior<ParcelStamp.Command, ParcelStamp.Stamped, Integer> {

  sealed interface Command {}

  record Stamp(String id, ActorRef<Done> replyTo) implements Command {}

  record Stamped() {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("stamp", Command.class)
          .operation(Stamp.class, operation -> operation.deduplicated(Duration.ofDays(1)))
          .build();

  private final boolean failing;

  private ParcelStamp(String id, boolean failing) {
    super(PersistenceId.of("stamp", id));
    this.failing = failing;
  }

  static void host(MeshNodeBuilder node, boolean failing) {
    node.host(
        CONTRACT, Placement.keyed("id").storing(Stamped.class), id -> new ParcelStamp(id, failing));
  }

  /** Runs a step, and returns {@code stamped} or the code of a failure after its start. */
  static CompletionStage<String> stamp(ServiceClients clients, String id) {
    return clients
        .client(CONTRACT)
        .step("stamp")
        .<Done>ask(replyTo -> new Stamp(id, replyTo))
        .handle((done, failure) -> failure == null ? "stamped" : codeOf(failure));
  }

  private static String codeOf(Throwable failure) {
    Throwable cause = failure instanceof MeshFailure ? failure : failure.getCause();
    if (cause instanceof MeshFailure known && known.started() != Started.NO) {
      return known.code().name();
    }
    // A starting node can lack a route, so the event must be redelivered.
    throw new CompletionException(failure);
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Command, Stamped, Integer> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Stamp.class,
            stamp ->
                Effect()
                    .persist(new Stamped())
                    .thenRun(
                        () -> {
                          if (failing) {
                            throw new IllegalStateException("Out of ink");
                          }
                        })
                    .thenReply(stamp.replyTo(), count -> Done.done()))
        .build();
  }

  @Override
  public EventHandler<Integer, Stamped> eventHandler() {
    return (count, event) -> count + 1;
  }
}
