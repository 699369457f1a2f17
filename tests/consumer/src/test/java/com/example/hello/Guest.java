package com.example.hello;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** A durable entity that counts the visits of one guest. */
public final class Guest {
  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("guest", Command.class)
          .operation(AddVisit.class, op -> op.deduplicated(Duration.ofDays(1)).internal())
          .operation(Find.class, op -> op.idempotent())
          .errors(NotFound.class)
          .build();

  public static final DurableEntity<Command, Visited, State> ENTITY =
      DurableEntity.builder(CONTRACT, Visited.class, State.class)
          .emptyState(name -> new State(0, 0))
          .fold((state, event) -> new State(state.visits() + 1, state.nights() + event.nights()))
          .on(
              AddVisit.class,
              AddVisit::replyTo,
              (state, add) -> persist(new Visited(add.nights()), next -> next))
          .onStatus(Find.class, Find::replyTo, (state, find) -> reply(known(state, find.name())))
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

  private static State known(State state, String name) {
    if (state.visits() == 0) {
      throw new NotFound("Unknown guest: " + name);
    }
    return state;
  }
}
