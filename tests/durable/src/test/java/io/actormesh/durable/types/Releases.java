package io.actormesh.durable.types;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** Three releases of a state, and entities that store it as events or as a durable state. */
@SuppressWarnings("SameNameButDifferent") // The releases use the same type names.
final class Releases {
  static final ServiceContract<Command> EVENTS = ServiceContract.of("ledger", Command.class);
  static final ServiceContract<Command> STATES = ServiceContract.of("profile", Command.class);

  sealed interface Command {}

  /** Adds points unless they are zero, and replies with the text of the state. */
  record Add(String id, int points, ActorRef<String> replyTo) implements Command {}

  record Added(int points) {}

  /** A release's empty state, and its way of adding points. */
  record Logic<S>(Class<S> type, S empty, BiFunction<S, Integer, S> add) {}

  interface First {
    record State(int count) {}

    Logic<State> LOGIC =
        new Logic<>(State.class, new State(0), (state, points) -> new State(state.count() + 1));
  }

  interface Second {
    record State(int count, int total) {}

    Logic<State> LOGIC =
        new Logic<>(
            State.class,
            new State(0, 0),
            (state, points) -> new State(state.count() + 1, state.total() + points));
  }

  interface Third {
    @JsonIgnoreProperties("total")
    record State(int count) {}

    Logic<State> LOGIC =
        new Logic<>(State.class, new State(0), (state, points) -> new State(state.count() + 1));
  }

  /** Saves a snapshot after every second event. A key that starts with "pruned" deletes events. */
  static final class Ledger<S> extends EventSourcedBehavior<Command, Added, S> {
    private final String id;
    private final Logic<S> logic;

    Ledger(String id, Logic<S> logic) {
      super(PersistenceId.of("ledger", id));
      this.id = id;
      this.logic = logic;
    }

    @Override
    public S emptyState() {
      return logic.empty();
    }

    @Override
    public CommandHandler<Command, Added, S> commandHandler() {
      return (state, command) -> {
        Add add = (Add) command;
        return (add.points() == 0 ? Effect().none() : Effect().persist(new Added(add.points())))
            .thenReply(add.replyTo(), Object::toString);
      };
    }

    @Override
    public EventHandler<S, Added> eventHandler() {
      return (state, event) -> logic.add().apply(state, event.points());
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      var criteria = RetentionCriteria.snapshotEvery(2, 1);
      return id.startsWith("pruned") ? criteria.withDeleteEventsOnSnapshot() : criteria;
    }
  }

  static final class Profile<S> extends DurableStateBehavior<Command, S> {
    private final Logic<S> logic;

    Profile(String id, Logic<S> logic) {
      super(PersistenceId.of("profile", id));
      this.logic = logic;
    }

    @Override
    public S emptyState() {
      return logic.empty();
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Command, S>
        commandHandler() {
      return (state, command) -> {
        Add add = (Add) command;
        return (add.points() == 0
                ? Effect().none()
                : Effect().persist(logic.add().apply(state, add.points())))
            .thenReply(add.replyTo(), Object::toString);
      };
    }
  }

  private Releases() {}
}
