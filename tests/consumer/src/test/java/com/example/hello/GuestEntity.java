package com.example.hello;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import com.example.hello.Guest.AddVisit;
import com.example.hello.Guest.Command;
import com.example.hello.Guest.Find;
import com.example.hello.Guest.State;
import com.example.hello.Guest.Visited;
import io.actormesh.runtime.node.DurableEntity;

/** A durable entity that counts the visits of one guest. */
public final class GuestEntity {
  public static final DurableEntity<Command, Visited, State> ENTITY =
      DurableEntity.builder(Guest.CONTRACT, Visited.class, State.class)
          .emptyState(name -> new State(0, 0))
          .fold((state, event) -> new State(state.visits() + 1, state.nights() + event.nights()))
          .on(
              AddVisit.class,
              AddVisit::replyTo,
              (state, add) -> persist(new Visited(add.nights()), next -> next))
          .onStatus(Find.class, Find::replyTo, (state, find) -> reply(known(state, find.name())))
          .build();

  private GuestEntity() {}

  private static State known(State state, String name) {
    if (state.visits() == 0) {
      throw new Guest.NotFound("Unknown guest: " + name);
    }
    return state;
  }
}
