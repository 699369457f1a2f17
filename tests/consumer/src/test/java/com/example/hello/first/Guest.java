package com.example.hello.first;

import io.actormesh.runtime.contract.ServiceContract;
import org.apache.pekko.actor.typed.ActorRef;

/** The contract of a guest. */
public final class Guest {
  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("guest", Command.class);

  public sealed interface Command {}

  public record AddVisit(String name, int nights, ActorRef<State> replyTo) implements Command {}

  public record Find(String name, ActorRef<State> replyTo) implements Command {}

  public record Visited(int nights) {}

  public record State(int visits, long nights) {}

  private Guest() {}
}
