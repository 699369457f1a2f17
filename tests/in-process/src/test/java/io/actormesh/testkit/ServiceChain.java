package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/**
 * A chain of three services, each of which calls the next. The last service replies when the test
 * triggers the reply.
 */
final class ServiceChain {

  static final List<ServiceContract<Command>> CONTRACTS =
      List.of(contract("first"), contract("second"), contract("third"));

  sealed interface Command {}

  record Go(String label, ActorRef<StatusReply<Gone>> replyTo) implements Command {}

  record Gone() {}

  /**
   * A call that a service has started to process. It records the service's position in the chain,
   * the time that remained until the deadline, and an action that sends the reply.
   */
  record Run(String label, int position, long remainingMicros, Runnable reply) {}

  /** All calls that have been started, in order. */
  static final Queue<Run> RUNS = new ConcurrentLinkedQueue<>();

  private ServiceChain() {}

  private static ServiceContract<Command> contract(String name) {
    return ServiceContract.builder(name, Command.class).build();
  }

  static Behavior<Command> create(int position, ServiceClients clients) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Go.class,
            go -> {
              if (go.label().equals("trip")) {
                throw new IllegalStateException("tripped");
              }
              RUNS.add(new Run(go.label(), position, remainingMicros(go), () -> reply(go)));
              if (position < CONTRACTS.size() - 1) {
                forward(go, clients.client(CONTRACTS.get(position + 1)));
              }
              return Behaviors.same();
            })
        .build();
  }

  private static long remainingMicros(Go go) {
    long deadline = MeshRequest.of(go.replyTo()).context().orElseThrow().deadlineNanos();
    return MICROSECONDS.convert(Duration.ofNanos(deadline - Ticker.system().nowNanos()));
  }

  private static void reply(Go go) {
    go.replyTo().tell(StatusReply.success(new Gone()));
  }

  private static void forward(Go go, ServiceClient<Command> next) {
    var unused =
        next.onBehalfOf(go.replyTo())
            .<StatusReply<Gone>>ask(replyTo -> new Go(go.label(), replyTo))
            .whenComplete(
                (reply, failure) ->
                    go.replyTo()
                        .tell(failure == null ? reply : StatusReply.error(failure.toString())));
  }
}
