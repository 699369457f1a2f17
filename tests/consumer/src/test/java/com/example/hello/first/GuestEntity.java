package com.example.hello.first;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import com.example.hello.first.Guest.AddVisit;
import com.example.hello.first.Guest.Command;
import com.example.hello.first.Guest.Find;
import com.example.hello.first.Guest.State;
import com.example.hello.first.Guest.Visited;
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
          .on(Find.class, Find::replyTo, (state, find) -> reply(state))
          .build();

  private GuestEntity() {}
}
