package io.actormesh.runtime.node;

import io.actormesh.runtime.contract.ServiceContract;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A counter that can run as a keyed or singleton service. */
public final class Tally {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("tally", Command.class);

  public sealed interface Command {}

  public record Add(String key, ActorRef<Total> replyTo) implements Command {}

  public record Total(int value) {}

  private Tally() {}

  public static Behavior<Command> create() {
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
