package io.actormesh.runtime.node;

import io.actormesh.runtime.contract.ServiceContract;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A counter that can run as a keyed or singleton service. */
final class Tally {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("tally", Command.class);

  sealed interface Command {}

  record Add(String key, ActorRef<Total> replyTo) implements Command {}

  record Total(int value) {}

  private Tally() {}

  static Behavior<Command> create() {
    return counting(1);
  }

  private static Behavior<Command> counting(int next) {
    return Behaviors.receiveMessage(
        command -> {
          ((Add) command).replyTo().tell(new Total(next));
          return counting(next + 1);
        });
  }
}
