package io.actormesh.durable.sagas;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.durable.sagas.Booking.Advance;
import io.actormesh.durable.sagas.Booking.Changed;
import io.actormesh.durable.sagas.Booking.Command;
import io.actormesh.durable.sagas.Booking.Place;
import io.actormesh.durable.sagas.Booking.Stage;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;

/** The entity of docs/how-to/sagas.md. */
final class BookingEntity {
  static final DurableEntity<Command, Changed, Changed> ENTITY =
      DurableEntity.builder(Booking.CONTRACT, Changed.class, Changed.class)
          .emptyState(id -> new Changed(Stage.NEW, "", 0))
          .fold((state, event) -> event)
          .on(
              Place.class,
              Place::replyTo,
              (state, place) -> change(state, Stage.PLACED, place.wallet(), place.cents()))
          .on(
              Advance.class,
              Advance::replyTo,
              (state, advance) -> change(state, advance.stage(), state.wallet(), state.cents()))
          .build();

  private static EntityDecision<Changed, Changed, Stage> change(
      Changed state, Stage input, String wallet, long cents) {
    Stage next = state.stage().after(input);
    return next == state.stage()
        ? reply(next)
        : persist(new Changed(next, wallet, cents), Changed::stage);
  }

  private BookingEntity() {}
}
