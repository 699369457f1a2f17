package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import org.apache.pekko.actor.typed.ActorRef;

/** The contract of docs/how-to/entities.md. */
public final class Counter {
  public sealed interface Command {}

  public record Add(String id, long amount, ActorRef<Count> replyTo) implements Command {}

  public record Get(String id, ActorRef<Count> replyTo) implements Command {}

  public record Added(long amount) {}

  public record Count(long value) {}

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("counter", Command.class);
}
