package com.example.hello;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A durable entity that counts the visits of one guest. */
public final class Guest extends EventSourcedBehavior<Guest.Command, Guest.Event, Guest.State> {
  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("guest", Command.class)
          .operation(AddVisit.class, op -> op.deduplicated(Duration.ofDays(1)).internal())
          .operation(Find.class, op -> op.idempotent())
          .errors(NotFound.class)
          .build();

  public sealed interface Command {}

  public record AddVisit(String name, int nights, ActorRef<State> replyTo) implements Command {}

  public record Find(String name, ActorRef<StatusReply<State>> replyTo) implements Command {}

  public sealed interface Event {}

  public record Visited(int nights) implements Event {}

  public record State(int visits, long nights) {}

  public static final class NotFound extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NotFound(String message) {
      super(message);
    }
  }

  public Guest(String name) {
    super(PersistenceId.ofUniqueId("guest|" + name));
  }

  @Override
  public State emptyState() {
    return new State(0, 0);
  }

  @Override
  public CommandHandler<Command, Event, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(AddVisit.class, this::onAddVisit)
        .onCommand(Find.class, this::onFind)
        .build();
  }

  private Effect<Event, State> onAddVisit(AddVisit add) {
    return Effect().persist(new Visited(add.nights())).thenReply(add.replyTo(), state -> state);
  }

  private Effect<Event, State> onFind(State state, Find find) {
    StatusReply<State> reply =
        state.visits() == 0
            ? StatusReply.error(new NotFound("Unknown guest: " + find.name()))
            : StatusReply.success(state);
    return Effect().reply(find.replyTo(), reply);
  }

  @Override
  public EventHandler<State, Event> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(
            Visited.class,
            (state, event) -> new State(state.visits() + 1, state.nights() + event.nights()))
        .build();
  }
}
