package io.actormesh.samples.storefront;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * The loyalty points service, with one event-sourced entity per customer. Crediting and redeeming
 * are not idempotent, so the contract declares them deduplicated. The entity itself contains no
 * code to detect repeated calls.
 */
public final class Loyalty {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("loyalty", Command.class)
          .operation(Show.class, OperationBuilder::idempotent)
          .operation(Credit.class, op -> op.internal().deduplicated(Duration.ofDays(7)))
          .operation(Redeem.class, op -> op.deduplicated(Duration.ofDays(1)))
          .build();

  public sealed interface Command {}

  public record Show(String customer, ActorRef<Balance> replyTo) implements Command {}

  /** Adds points. {@link OrderRewards} sends this command for each placed order. */
  public record Credit(String customer, int points, ActorRef<Done> replyTo) implements Command {}

  /**
   * Spends points. A repeated request with the same {@code Idempotency-Key} header receives the
   * first reply and spends nothing.
   */
  public record Redeem(String customer, int points, ActorRef<StatusReply<Balance>> replyTo)
      implements Command {

    public Redeem {
      if (points < 1) {
        throw new IllegalArgumentException("points: " + points + " (expected: >= 1)");
      }
    }
  }

  public record Balance(long points) {}

  /** The persisted event. {@code points} is negative for a redemption. */
  public record Booked(int points) {}

  private Loyalty() {}

  public static Behavior<Command> create(String customer) {
    return new Account(customer);
  }

  private static final class Account extends EventSourcedBehavior<Command, Booked, Balance> {

    Account(String customer) {
      super(PersistenceId.of("loyalty", customer));
    }

    @Override
    public Balance emptyState() {
      return new Balance(0);
    }

    @Override
    public CommandHandler<Command, Booked, Balance> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(Show.class, (balance, show) -> Effect().reply(show.replyTo(), balance))
          .onCommand(Credit.class, this::credit)
          .onCommand(Redeem.class, this::redeem)
          .build();
    }

    private Effect<Booked, Balance> credit(Credit credit) {
      return Effect()
          .persist(new Booked(credit.points()))
          .thenReply(credit.replyTo(), balance -> Done.getInstance());
    }

    private Effect<Booked, Balance> redeem(Balance balance, Redeem redeem) {
      if (redeem.points() > balance.points()) {
        String reason = "Insufficient points: the balance is " + balance.points();
        return Effect().reply(redeem.replyTo(), StatusReply.error(reason));
      }
      return Effect()
          .persist(new Booked(-redeem.points()))
          .thenReply(redeem.replyTo(), StatusReply::success);
    }

    @Override
    public EventHandler<Balance, Booked> eventHandler() {
      return (balance, booked) -> new Balance(balance.points() + booked.points());
    }
  }
}
