package io.actormesh.durable.sagas;

import io.actormesh.runtime.contract.ServiceContract;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.jspecify.annotations.Nullable;

/** The entity of docs/how-to/sagas.md. */
final class Booking
    extends EventSourcedBehavior<Booking.Command, Booking.Changed, Booking.Changed> {
  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("booking", Command.class)
          .operation(Advance.class, op -> op.internal().idempotent())
          .build();

  enum Stage {
    NEW(null),
    PLACED(NEW),
    DECLINED(PLACED),
    PAID(PLACED),
    CONFIRMED(PAID),
    EXPIRED(PAID),
    REFUNDED(EXPIRED);

    final @Nullable Stage previous;

    Stage(@Nullable Stage previous) {
      this.previous = previous;
    }
  }

  sealed interface Command {}

  record Place(String id, String wallet, long cents, ActorRef<Stage> replyTo) implements Command {}

  record Advance(String id, Stage stage, ActorRef<Stage> replyTo) implements Command {}

  record Changed(Stage stage, String wallet, long cents) {}

  Booking(String id) {
    super(PersistenceId.of("booking", id));
  }

  @Override
  public Changed emptyState() {
    return new Changed(Stage.NEW, "", 0);
  }

  @Override
  public CommandHandler<Command, Changed, Changed> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Place.class,
            (state, place) ->
                change(
                    state,
                    new Changed(Stage.PLACED, place.wallet(), place.cents()),
                    place.replyTo()))
        .onCommand(
            Advance.class,
            (state, advance) ->
                change(
                    state,
                    new Changed(advance.stage(), state.wallet(), state.cents()),
                    advance.replyTo()))
        .build();
  }

  private Effect<Changed, Changed> change(Changed state, Changed next, ActorRef<Stage> replyTo) {
    return next.stage().previous == state.stage()
        ? Effect().persist(next).thenReply(replyTo, Changed::stage)
        : Effect().reply(replyTo, state.stage());
  }

  @Override
  public EventHandler<Changed, Changed> eventHandler() {
    return (state, event) -> event;
  }
}
