package io.actormesh.durable.consumers.kafka;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An account whose state is its balance in cents. */
public final class Accounts
    extends EventSourcedBehavior<Accounts.Command, Accounts.Deposited, Long> {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("accounts", Command.class)
          .operation(Deposit.class, op -> op.deduplicated(Duration.ofDays(7)))
          .build();

  public sealed interface Command {}

  public record Deposit(String id, long cents, ActorRef<Long> replyTo) implements Command {}

  public record Balance(String id, ActorRef<Long> replyTo) implements Command {}

  public record Deposited(long cents) {}

  public Accounts(String id) {
    super(PersistenceId.of("account", id));
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Command, Deposited, Long> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Balance.class, (cents, balance) -> Effect().reply(balance.replyTo(), cents))
        .onCommand(
            Deposit.class,
            deposit ->
                Effect()
                    .persist(new Deposited(deposit.cents()))
                    .thenReply(deposit.replyTo(), cents -> cents))
        .build();
  }

  @Override
  public EventHandler<Long, Deposited> eventHandler() {
    return (cents, deposited) -> cents + deposited.cents();
  }
}
