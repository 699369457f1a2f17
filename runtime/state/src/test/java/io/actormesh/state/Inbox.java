package io.actormesh.state;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/** A service that records the texts that any of its instances receives. */
final class Inbox {

  sealed interface Command {}

  record Put(String key, String text, ActorRef<StatusReply<Done>> replyTo) implements Command {}

  final ServiceContract<Command> contract;

  /** The texts to which the service replies with an error. */
  final Set<String> refused = ConcurrentHashMap.newKeySet();

  private final Queue<String> received = new ConcurrentLinkedQueue<>();

  Inbox(String name) {
    contract = ServiceContract.of(name, Command.class);
  }

  /** Returns the received texts that have the given prefix, in order and with duplicates. */
  List<String> received(String prefix) {
    return received.stream().filter(text -> text.startsWith(prefix)).toList();
  }

  Behavior<Command> create() {
    return Behaviors.receive(Command.class).onMessage(Put.class, this::onPut).build();
  }

  private Behavior<Command> onPut(Put put) {
    if (refused.contains(put.text())) {
      put.replyTo().tell(StatusReply.error("refused " + put.text()));
    } else {
      received.add(put.text());
      put.replyTo().tell(StatusReply.ack());
    }
    return Behaviors.same();
  }
}
