package com.example.hello.first;

import com.example.hello.Greeter;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** A stateless service that greets a guest and records the visit. */
public final class Reception {
  public static final ServiceContract<CheckIn> CONTRACT =
      ServiceContract.of("reception", CheckIn.class);

  public record CheckIn(String name, int nights, ActorRef<Welcome> replyTo) {}

  public record Welcome(String text, int visits) {}

  private Reception() {}

  public static Behavior<CheckIn> create(ServiceClients clients) {
    return clients
        .handlers(CONTRACT)
        .onAsync(CheckIn.class, CheckIn::replyTo, Reception::checkIn)
        .build();
  }

  private static CompletionStage<Welcome> checkIn(CheckIn checkIn, ServiceClients clients) {
    var greeting = clients.client(Greeter.CONTRACT).ask(Greeter.Greet::new, checkIn.name());
    var guest =
        clients.client(Guest.CONTRACT).ask(Guest.AddVisit::new, checkIn.name(), checkIn.nights());
    return greeting.thenCombine(guest, (hello, state) -> new Welcome(hello.text(), state.visits()));
  }
}
