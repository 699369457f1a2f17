package com.example.hello;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.throttle.Rate;
import java.util.List;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;

/** A service that streams greetings, at a rate that all nodes share. */
public final class Invitations {
  public static final ServiceContract<Invite> CONTRACT =
      ServiceContract.of("invitations", Invite.class);

  public record Invite(List<String> names, ActorRef<Source<Greeter.Greeting, NotUsed>> replyTo) {}

  private Invitations() {}

  public static Behavior<Invite> create(ServiceClients clients) {
    var greeter = clients.client(Greeter.CONTRACT).asService();
    return Behaviors.receiveMessage(
        invite -> {
          Source<Greeter.Greeting, NotUsed> greetings =
              Source.from(invite.names())
                  .via(clients.throttle("invitations", Rate.perSecond(2)))
                  .mapAsync(4, name -> greeter.ask(replyTo -> new Greeter.Greet(name, replyTo)));
          invite.replyTo().tell(greetings);
          return Behaviors.same();
        });
  }
}
