package com.example.hello.first;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import org.apache.pekko.actor.typed.ActorRef;

/** A durable entity that counts the visits of one guest. */
public final class Guest {
  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("guest", Command.class);

  public static final DurableEntity<Command, Visited, State> ENTITY =
      DurableEntity.builder(CONTRACT, Visited.class, State.class)
          .emptyState(name -> new State(0, 0))
          .fold((state, event) -> new State(state.visits() + 1, state.nights() + event.nights()))
          .on(
              AddVisit.class,
              AddVisit::replyTo,
              (state, add) -> persist(new Visited(add.nights()), next -> next))
          .on(Find.class, Find::replyTo, (state, find) -> reply(state))
          .build();

  public sealed interface Command {}

  public record AddVisit(String name, int nights, ActorRef<State> replyTo) implements Command {}

  public record Find(String name, ActorRef<State> replyTo) implements Command {}

  public record Visited(int nights) {}

  public record State(int visits, long nights) {}

  private Guest() {}
}
