package io.actormesh.durable.testkit;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.reminder.Reminders;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity that counts visits, with correct and defective operations. Each returns the count. */
final class Visits extends EventSourcedBehavior<Visits.Command, Visits.Visited, Visits.State> {

  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("visits", Command.class)
          .operation(AddMisdeclared.class, OperationBuilder::idempotent)
          .operation(AddIfAbsent.class, OperationBuilder::idempotent)
          .operation(AddDeduplicated.class, op -> op.deduplicated(Duration.ofHours(1)))
          .operation(Remind.class, OperationBuilder::idempotent)
          .operation(Count.class, OperationBuilder::idempotent)
          .build();

  sealed interface Command {}

  record Add(String id, ActorRef<Integer> replyTo) implements Command {}

  /** An operation that is declared idempotent, but is not. */
  record AddMisdeclared(String id, ActorRef<Integer> replyTo) implements Command {}

  record AddIfAbsent(String id, String visit, ActorRef<Integer> replyTo) implements Command {}

  record AddDeduplicated(String id, ActorRef<Integer> replyTo) implements Command {}

  /** An operation that counts in a field of the actor instead of an event. */
  record AddToField(String id, ActorRef<Integer> replyTo) implements Command {}

  /** Schedules a reminder that is due immediately, with {@link AddIfAbsent} or {@link Add}. */
  record Remind(String id, String name, String visit, boolean idempotent, ActorRef<Integer> replyTo)
      implements Command {}

  record Count(String id, ActorRef<Integer> replyTo) implements Command {}

  record Visited(String visit) {}

  record State(List<String> visits) {}

  private final Reminders<Command> reminders;
  private int unstored;

  private Visits(String id, Reminders<Command> reminders) {
    super(PersistenceId.of("visits", id));
    this.reminders = reminders;
  }

  static void host(MeshNodeBuilder node) {
    node.hostWith(
        CONTRACT,
        Placement.keyed("id").storing(Visited.class, State.class),
        (clients, id) -> new Visits(id, clients.reminders(CONTRACT)));
  }

  @Override
  public State emptyState() {
    return new State(List.of());
  }

  @Override
  public CommandHandler<Command, Visited, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Add.class, add -> add("", add.replyTo()))
        .onCommand(AddMisdeclared.class, add -> add("", add.replyTo()))
        .onCommand(AddDeduplicated.class, add -> add("", add.replyTo()))
        .onCommand(
            AddIfAbsent.class,
            (state, add) ->
                state.visits().contains(add.visit())
                    ? Effect().reply(add.replyTo(), state.visits().size())
                    : add(add.visit(), add.replyTo()))
        .onCommand(Remind.class, this::remind)
        .onCommand(AddToField.class, add -> Effect().reply(add.replyTo(), ++unstored))
        .onCommand(
            Count.class, (state, count) -> Effect().reply(count.replyTo(), state.visits().size()))
        .build();
  }

  private Effect<Visited, State> remind(State state, Remind remind) {
    var stored =
        reminders.<Integer>at(
            remind.name(),
            Instant.now(),
            replyTo ->
                remind.idempotent()
                    ? new AddIfAbsent(remind.id(), remind.visit(), replyTo)
                    : new Add(remind.id(), replyTo));
    MeshReplies.reply(remind.replyTo(), stored.thenApply(done -> state.visits().size()));
    return Effect().none();
  }

  private Effect<Visited, State> add(String visit, ActorRef<Integer> replyTo) {
    return Effect().persist(new Visited(visit)).thenReply(replyTo, state -> state.visits().size());
  }

  @Override
  public EventHandler<State, Visited> eventHandler() {
    return (state, event) ->
        new State(Stream.concat(state.visits().stream(), Stream.of(event.visit())).toList());
  }
}
