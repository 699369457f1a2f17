package io.actormesh.it;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.ServiceClients;
import java.util.concurrent.CompletionException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/** A test service that calls the {@link Probe} service for each call that it receives. */
final class Relay {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("relay", Command.class);

  sealed interface Command {}

  record Pass(int millis, ActorRef<Passed> replyTo) implements Command {}

  /** Requests the memory usage of the relay's JVM. */
  record Weigh(ActorRef<Numbers.Weight> replyTo) implements Command {}

  /**
   * The result of the nested call: either the serving node or the failure code. The other field is
   * empty.
   */
  record Passed(String by, String failure) {}

  sealed interface Internal extends Command {}

  private record Back(ActorRef<Passed> replyTo, Passed passed) implements Internal {}

  private final ActorContext<Command> context;
  private final ServiceClient<Probe.Command> probe;

  private Relay(ActorContext<Command> context, ServiceClient<Probe.Command> probe) {
    this.context = context;
    this.probe = probe;
  }

  static Behavior<Command> create(ServiceClients clients) {
    return Behaviors.setup(context -> new Relay(context, clients.client(Probe.CONTRACT)).receive());
  }

  private Behavior<Command> receive() {
    return Behaviors.receive(Command.class)
        .onMessage(Pass.class, this::pass)
        .onMessage(Weigh.class, Relay::weigh)
        .onMessage(Back.class, this::onResult)
        .build();
  }

  private Behavior<Command> pass(Pass message) {
    context.pipeToSelf(
        probe
            .onBehalfOf(message.replyTo())
            .<Probe.Served>ask(r -> new Probe.Work(message.millis(), r)),
        (served, failure) -> new Back(message.replyTo(), toReply(served, failure)));
    return Behaviors.same();
  }

  private Behavior<Command> onResult(Back message) {
    message.replyTo().tell(message.passed());
    return Behaviors.same();
  }

  private static Behavior<Command> weigh(Weigh weigh) {
    weigh.replyTo().tell(Numbers.memoryUsage("relay"));
    return Behaviors.same();
  }

  private static Passed toReply(Probe.@Nullable Served served, @Nullable Throwable failure) {
    return served != null ? new Passed(served.by(), "") : new Passed("", errorCode(failure));
  }

  /**
   * Returns the error code of a failed call, or the exception as text if it is not a mesh failure.
   */
  static String errorCode(@Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException e ? e.getCause() : failure;
    return cause instanceof MeshFailure meshFailure
        ? meshFailure.code().code()
        : String.valueOf(cause);
  }
}
