package io.actormesh.it;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/** Test services that call each other, to produce a realistic service graph. */
final class Shop {

  static final ServiceContract<Command> CHECKOUT = ServiceContract.of("checkout", Command.class);
  static final ServiceContract<Command> PRICING = ServiceContract.of("pricing", Command.class);
  static final ServiceContract<Command> INVENTORY = ServiceContract.of("inventory", Command.class);
  static final ServiceContract<Command> PAYMENTS = ServiceContract.of("payments", Command.class);

  private Shop() {}

  sealed interface Command {}

  record Buy(String item, ActorRef<Bought> replyTo) implements Command {}

  record Bought(String item) {}

  private record Asked(ActorRef<Bought> replyTo, Bought bought) implements Internal {}

  sealed interface Internal extends Command {}

  /**
   * Returns a behavior that replies immediately, except that it never replies for the item {@code
   * lost}.
   */
  static Behavior<Command> leaf() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Buy.class,
            buy -> {
              if (!buy.item().equals("lost")) {
                buy.replyTo().tell(new Bought(buy.item()));
              }
              return Behaviors.same();
            })
        .build();
  }

  /**
   * Returns a behavior that calls all given services and replies when every call has succeeded or
   * failed.
   */
  static Behavior<Command> calling(
      ServiceClients clients, List<ServiceContract<Command>> dependencies) {
    List<ServiceClient<Command>> services = dependencies.stream().map(clients::client).toList();
    return Behaviors.setup(
        context ->
            Behaviors.receive(Command.class)
                .onMessage(
                    Buy.class,
                    buy -> {
                      context.pipeToSelf(
                          CompletableFuture.allOf(
                              services.stream()
                                  .map(service -> service.onBehalfOf(buy.replyTo()))
                                  .map(service -> service.<Bought>ask(r -> new Buy(buy.item(), r)))
                                  .toArray(CompletableFuture[]::new)),
                          (@Nullable Void all, @Nullable Throwable failure) ->
                              new Asked(buy.replyTo(), new Bought(buy.item())));
                      return Behaviors.same();
                    })
                .onMessage(
                    Asked.class,
                    asked -> {
                      asked.replyTo().tell(asked.bought());
                      return Behaviors.same();
                    })
                .build());
  }
}
