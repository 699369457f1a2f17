package com.example.hello;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.throttle.Rate;
import java.util.List;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.stream.javadsl.Source;

/** A service that streams greetings, at a rate that all nodes share. */
public final class Invitations {
  public static final ServiceContract<Invite> CONTRACT =
      ServiceContract.of("invitations", Invite.class);

  public record Invite(List<String> names, ActorRef<Source<Greeter.Greeting, NotUsed>> replyTo) {}

  private Invitations() {}

  public static Behavior<Invite> create(ServiceClients clients) {
    return clients
        .handlers(CONTRACT)
        .on(Invite.class, Invite::replyTo, Invitations::invite)
        .build();
  }

  private static Source<Greeter.Greeting, NotUsed> invite(Invite invite, ServiceClients clients) {
    var greeter = clients.client(Greeter.CONTRACT);
    return Source.from(invite.names())
        .via(clients.throttle("invitations", Rate.perSecond(2)))
        .mapAsync(4, name -> greeter.ask(Greeter.Greet::new, name));
  }
}
