package com.example.hello;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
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
    return clients
        .handlers(CONTRACT)
        .onStatusAsync(CheckIn.class, CheckIn::replyTo, Reception::checkIn)
        .build();
  }

  private static CompletionStage<Welcome> checkIn(CheckIn checkIn, ServiceClients clients) {
    if (checkIn.nights() < 1) {
      throw new StatusReply.ErrorMessage("nights must be at least 1");
    }
    var greeting = clients.client(Greeter.CONTRACT).ask(Greeter.Greet::new, checkIn.name());
    var guest =
        clients.client(Guest.CONTRACT).ask(Guest.AddVisit::new, checkIn.name(), checkIn.nights());
    return greeting.thenCombine(guest, (hello, state) -> new Welcome(hello.text(), state.visits()));
  }
}
