package io.actormesh.durable.sagas;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The entity of docs/how-to/sagas.md. */
final class Booking
    extends EventSourcedBehavior<Booking.Command, Booking.Changed, Booking.Changed> {
  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("booking", Command.class)
          .operation(Advance.class, op -> op.internal().idempotent())
          .build();

  enum Stage {
    NEW,
    PLACED,
    CONFIRMED_UNPAID,
    DECLINED,
    PAID,
    CONFIRMED,
    EXPIRED,
    REFUNDED;

    Stage after(Stage input) {
      Map<Stage, Stage> transitions =
          switch (this) {
            case NEW -> Map.of(PLACED, PLACED);
            case PLACED -> Map.of(PAID, PAID, DECLINED, DECLINED, CONFIRMED, CONFIRMED_UNPAID);
            case CONFIRMED_UNPAID -> Map.of(PAID, CONFIRMED, DECLINED, DECLINED);
            case PAID -> Map.of(CONFIRMED, CONFIRMED, EXPIRED, EXPIRED);
            case EXPIRED -> Map.of(REFUNDED, REFUNDED);
            case DECLINED, CONFIRMED, REFUNDED -> Map.of();
          };
      return transitions.getOrDefault(input, this);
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

  private Effect<Changed, Changed> change(Changed state, Changed input, ActorRef<Stage> replyTo) {
    Stage next = state.stage().after(input.stage());
    return next == state.stage()
        ? Effect().reply(replyTo, next)
        : Effect()
            .persist(new Changed(next, input.wallet(), input.cents()))
            .thenReply(replyTo, Changed::stage);
  }

  @Override
  public EventHandler<Changed, Changed> eventHandler() {
    return (state, event) -> event;
  }
}
