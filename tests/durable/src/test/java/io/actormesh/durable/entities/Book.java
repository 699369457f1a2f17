package io.actormesh.durable.entities;

import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** A library book, written for plain Pekko: open interfaces, classes and no key in its commands. */
final class Book extends EventSourcedBehavior<Book.Command, Book.Event, Book.State> {

  interface Command {}

  static final class Borrow implements Command {
    final String reader;
    final ActorRef<StatusReply<Done>> replyTo;

    Borrow(String reader, ActorRef<StatusReply<Done>> replyTo) {
      this.reader = reader;
      this.replyTo = replyTo;
    }
  }

  static final class GetState implements Command {
    final ActorRef<State> replyTo;

    GetState(ActorRef<State> replyTo) {
      this.replyTo = replyTo;
    }
  }

  interface Event {}

  static final class Borrowed implements Event {
    final String reader;

    Borrowed(String reader) {
      this.reader = reader;
    }
  }

  static final class State {
    final String reader;

    State(String reader) {
      this.reader = reader;
    }
  }

  Book(String isbn) {
    super(PersistenceId.of("Book", isbn));
  }

  @Override
  public State emptyState() {
    return new State("");
  }

  @Override
  public CommandHandler<Command, Event, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(GetState.class, (state, get) -> Effect().reply(get.replyTo, state))
        .onCommand(
            Borrow.class,
            (state, borrow) ->
                state.reader.isEmpty()
                    ? Effect()
                        .persist(new Borrowed(borrow.reader))
                        .thenReply(borrow.replyTo, lent -> StatusReply.ack())
                    : Effect().reply(borrow.replyTo, StatusReply.error("The book is on loan")))
        .build();
  }

  @Override
  public EventHandler<State, Event> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(Borrowed.class, borrowed -> new State(borrowed.reader))
        .build();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(1, 1);
  }
}
