package io.actormesh.durable.acknowledgements;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** One service for each kind of durable entity. Each stores the text of a one-way message. */
final class Notebooks {
  record Write(String id, String text) {}

  record Line(String text) {}

  static final String FUNCTIONS = "functions";
  static final String EVENTS = "events";
  static final String STATE = "state";

  private Notebooks() {}

  static ServiceContract<Write> contract(String service) {
    return ServiceContract.of(service, Write.class);
  }

  static void host(MeshNodeBuilder node) {
    var stored = Placement.keyed("id").storing(Line.class);
    node.host(entity(), Placement.keyed("id"))
        .host(contract(EVENTS), stored, Notebooks::events)
        .host(contract(STATE), stored, Notebooks::state);
  }

  static DurableEntity<Write, Line, Line> entity() {
    return DurableEntity.builder(contract(FUNCTIONS), Line.class, Line.class)
        .emptyState(id -> new Line(""))
        .fold((last, line) -> line)
        .onOneWay(Write.class, (last, write) -> List.of(lineOf(write)))
        .build();
  }

  private static Line lineOf(Write write) {
    return switch (write.text()) {
      case "throw" -> throw new IllegalStateException("The handler has failed");
      case "reject" -> throw new StatusReply.ErrorMessage("The text is not allowed");
      default -> new Line(write.text());
    };
  }

  /** Returns an entity that stashes the text {@code later} until it has stored another one. */
  private static Behavior<Write> events(String id) {
    return new EventSourcedBehavior<Write, Line, Line>(PersistenceId.of(EVENTS, id)) {
      @Override
      public Line emptyState() {
        return new Line("");
      }

      @Override
      public CommandHandler<Write, Line, Line> commandHandler() {
        return (last, write) ->
            write.text().equals("later") && last.text().isEmpty()
                ? Effect().stash()
                : Effect().persist(lineOf(write)).thenUnstashAll();
      }

      @Override
      public EventHandler<Line, Line> eventHandler() {
        return (last, line) -> line;
      }
    };
  }

  private static Behavior<Write> state(String id) {
    return new DurableStateBehavior<Write, Line>(PersistenceId.of(STATE, id)) {
      @Override
      public Line emptyState() {
        return new Line("");
      }

      @Override
      public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Write, Line>
          commandHandler() {
        return (last, write) -> Effect().persist(lineOf(write));
      }
    };
  }
}
