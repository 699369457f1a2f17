package io.actormesh.runtime.ingress;

import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;

/** A protocol with data that routes hide or bind. */
sealed interface Logins {

  ServiceContract<Logins> CONTRACT = ServiceContract.of("logins", Logins.class);

  record Ticket(Optional<String> name, String token) {}

  record Name(String name) {}

  sealed interface Outcome {}

  record Granted(String token) implements Outcome {}

  record Denied() implements Outcome {}

  record Reset(Optional<String> user, ActorRef<Ticket> replyTo) implements Logins {}

  record Lookup(List<String> tags, ActorRef<Name> replyTo) implements Logins {}

  record Login(ActorRef<Outcome> replyTo) implements Logins {}

  record Purge() implements Logins {}

  record Attach(String title, FormFile file, ActorRef<String> replyTo) implements Logins {}

  record Export(Optional<String> user, ActorRef<Source<Ticket, NotUsed>> replyTo)
      implements Logins {}

  record Import(Source<String, NotUsed> lines, ActorRef<Ticket> replyTo) implements Logins {}
}
