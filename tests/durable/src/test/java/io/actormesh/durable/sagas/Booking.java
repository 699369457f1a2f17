package io.actormesh.durable.sagas;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;

/** The contract of docs/how-to/sagas.md. */
final class Booking {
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

  private Booking() {}
}
