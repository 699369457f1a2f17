package io.actormesh.it;

import io.actormesh.it.Counter.Serve;
import io.actormesh.it.Counter.Served;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * A chain of services in which each depends on the next: the first calls the second, which calls a
 * {@link Counter}.
 */
final class ChainedServices {

  static final ServiceContract<Command> FIRST = ServiceContract.of("first-hop", Command.class);
  static final ServiceContract<Command> SECOND = ServiceContract.of("second-hop", Command.class);

  static final ServiceContract<Counter.Command> LAST =
      ServiceContract.of("last-counter", Counter.Command.class);

  sealed interface Command {}

  record Pass(ActorRef<StatusReply<Served>> replyTo) implements Command {}

  private ChainedServices() {}

  static Behavior<Command> first(ServiceClients clients) {
    return create(clients, bound -> bound.client(SECOND).askWithStatus(Pass::new));
  }

  static Behavior<Command> second(ServiceClients clients) {
    return create(clients, bound -> bound.client(LAST).ask(Serve::new));
  }

  private static Behavior<Command> create(
      ServiceClients clients, Function<ServiceClients, CompletionStage<Served>> next) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Pass.class,
            pass -> {
              var unused =
                  next.apply(clients.onBehalfOf(pass.replyTo()))
                      .whenComplete(
                          (served, failure) -> pass.replyTo().tell(reply(served, failure)));
              return Behaviors.same();
            })
        .build();
  }

  private static StatusReply<Served> reply(@Nullable Served served, @Nullable Throwable failure) {
    return served != null
        ? StatusReply.success(served)
        : StatusReply.error(Relay.errorCode(failure));
  }
}
