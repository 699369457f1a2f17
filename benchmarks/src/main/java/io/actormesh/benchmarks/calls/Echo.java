package io.actormesh.benchmarks.calls;

import io.actormesh.runtime.contract.ServiceContract;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The echo service that all contenders call. The request and the reply each carry 47 characters and
 * a number.
 */
public final class Echo {

  public static final ServiceContract<Command> CONTRACT = ServiceContract.of("echo", Command.class);
  public static final String TEXT = "The quick brown fox jumps over the lazy dog 123";

  /** The protocol. It extends {@link Wire} only because plain Pekko needs a serializer binding. */
  public sealed interface Command extends Wire {}

  /** A marker interface that is bound to Pekko's serializer. */
  public interface Wire {}

  public record Say(String text, int number, ActorRef<Said> replyTo) implements Command {}

  public record Said(String text, int number) implements Wire {}

  private Echo() {}

  /** Creates an actor that echoes each request. */
  public static Behavior<Command> create() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Say.class,
            say -> {
              say.replyTo().tell(new Said(say.text(), say.number()));
              return Behaviors.same();
            })
        .build();
  }
}
