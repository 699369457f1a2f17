package io.actormesh.consumers.probe;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** The services of the black-box suite, and a plain {@code main} that hosts them. */
public final class Probes {

  public static final ServiceContract<Add> COUNTER = ServiceContract.of("counter", Add.class);

  /** A service that all nodes host. */
  public static final ServiceContract<Whoami> SHARED = ServiceContract.of("shared", Whoami.class);

  /** A service that only the node under test hosts. */
  public static final ServiceContract<Whoami> OWN = ServiceContract.of("own", Whoami.class);

  /** A request to add to a durable counter. */
  public record Add(String name, int amount, ActorRef<Count> replyTo) {}

  /** The value of a counter. */
  public record Count(int value) {}

  /** A request that returns the caller's identity after a delay. */
  public record Whoami(int delay, ActorRef<StatusReply<Caller>> replyTo) {}

  /** The identity that a handler sees. */
  public record Caller(String identity) {}

  private Probes() {}

  public static void main(String[] arguments) {
    MeshNodeBuilder node = MeshNode.builder();
    host(node, () -> true);
    expose(node);
    node.start();
  }

  /**
   * Hosts the services.
   *
   * @param connected returns whether the application's connections, which the handlers use, are
   *     open
   */
  public static void host(MeshNodeBuilder node, BooleanSupplier connected) {
    node.host(COUNTER, Placement.keyed("name").storing(Count.class), Counter::new)
        .host(SHARED, () -> whoami(connected))
        .host(OWN, () -> whoami(connected));
  }

  public static void expose(MeshNodeBuilder node) {
    node.expose(COUNTER, http -> http.post("/counters/{name}/{amount}", Add.class))
        .expose(SHARED, http -> http.post("/shared/after/{delay}", Whoami.class))
        .expose(OWN, http -> http.post("/own/after/{delay}", Whoami.class));
  }

  private static Behavior<Whoami> whoami(BooleanSupplier connected) {
    return Behaviors.receiveMessage(
        request -> {
          Caller caller =
              new Caller(
                  MeshRequest.of(request.replyTo())
                      .context()
                      .map(CallContext::identity)
                      .orElse(""));
          if (request.delay() > 0) {
            System.out.println("Replying after " + request.delay() + " ms");
          }
          CompletableFuture.delayedExecutor(request.delay(), TimeUnit.MILLISECONDS)
              .execute(
                  () ->
                      request
                          .replyTo()
                          .tell(
                              connected.getAsBoolean()
                                  ? StatusReply.success(caller)
                                  : StatusReply.error("The connections are closed")));
          return Behaviors.same();
        });
  }

  private static final class Counter extends DurableStateBehavior<Add, Count> {

    Counter(String name) {
      super(PersistenceId.of("counter", name));
    }

    @Override
    public Count emptyState() {
      return new Count(0);
    }

    @Override
    public CommandHandler<Add, Count> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onAnyCommand(
              (count, add) ->
                  Effect()
                      .persist(new Count(count.value() + add.amount()))
                      .thenReply(add.replyTo(), state -> state));
    }
  }
}
