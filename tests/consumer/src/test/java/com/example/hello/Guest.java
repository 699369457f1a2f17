package com.example.hello;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** The contract of a guest. */
public final class Guest {
  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("guest", Command.class)
          .operation(AddVisit.class, op -> op.deduplicated(Duration.ofDays(1)).internal())
          .operation(Find.class, op -> op.idempotent())
          .errors(NotFound.class)
          .build();

  public sealed interface Command {}

  public record AddVisit(String name, int nights, ActorRef<State> replyTo) implements Command {}

  public record Find(String name, ActorRef<StatusReply<State>> replyTo) implements Command {}

  public record Visited(int nights) {}

  public record State(int visits, long nights) {}

  public static final class NotFound extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NotFound(String message) {
      super(message);
    }
  }

  private Guest() {}
}
