package io.actormesh.benchmarks.aged;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity without snapshots, whose state is its last text and the number of its events. */
public final class Diary extends EventSourcedBehavior<Diary.Command, Diary.Written, Diary.State> {

  public sealed interface Command {}

  public record Write(String id, int bytes, ActorRef<Long> replyTo) implements Command {}

  public record Count(String id, ActorRef<Long> replyTo) implements Command {}

  public record Written(String text) {}

  public record State(long events, String text) {}

  Diary(String service, String id) {
    super(PersistenceId.of(service, id));
  }

  @Override
  public State emptyState() {
    return new State(0, "");
  }

  @Override
  public CommandHandler<Command, Written, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Write.class,
            write ->
                Effect()
                    .persist(new Written("x".repeat(write.bytes())))
                    .thenReply(write.replyTo(), State::events))
        .onCommand(Count.class, (state, count) -> Effect().reply(count.replyTo(), state.events()))
        .build();
  }

  @Override
  public EventHandler<State, Written> eventHandler() {
    return (state, written) -> new State(state.events() + 1, written.text());
  }
}
