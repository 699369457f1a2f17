package com.example.hello;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.ServiceClients;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/** A stateless service that greets a guest and records the visit. */
public final class Reception {
  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("reception", Command.class)
          .operation(CheckIn.class, op -> op.forwardIdempotencyKey())
          .build();

  public sealed interface Command {}

  public record CheckIn(String name, int nights, ActorRef<StatusReply<Welcome>> replyTo)
      implements Command {}

  public record Welcome(String text, int visits) {}

  private Reception() {}

  public static Behavior<Command> create(ServiceClients clients) {
    return Behaviors.receive(Command.class)
        .onMessage(CheckIn.class, checkIn -> onCheckIn(clients, checkIn))
        .build();
  }

  private static Behavior<Command> onCheckIn(ServiceClients clients, CheckIn checkIn) {
    if (checkIn.nights() < 1) {
      checkIn.replyTo().tell(StatusReply.error("nights must be at least 1"));
      return Behaviors.same();
    }
    var greeter = clients.client(Greeter.CONTRACT).onBehalfOf(checkIn.replyTo());
    var guests = clients.client(Guest.CONTRACT).onBehalfOf(checkIn.replyTo());

    CompletionStage<Greeter.Greeting> greeting =
        greeter.ask(replyTo -> new Greeter.Greet(checkIn.name(), replyTo));
    CompletionStage<Guest.State> guest =
        guests.ask(replyTo -> new Guest.AddVisit(checkIn.name(), checkIn.nights(), replyTo));
    MeshReplies.replyWithStatus(
        checkIn.replyTo(),
        greeting.thenCombine(guest, (hello, state) -> new Welcome(hello.text(), state.visits())));
    return Behaviors.same();
  }
}
