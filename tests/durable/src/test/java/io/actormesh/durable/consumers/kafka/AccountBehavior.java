package io.actormesh.durable.consumers.kafka;

import io.actormesh.durable.consumers.kafka.Accounts.Balance;
import io.actormesh.durable.consumers.kafka.Accounts.Command;
import io.actormesh.durable.consumers.kafka.Accounts.Deposit;
import io.actormesh.durable.consumers.kafka.Accounts.Deposited;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An account whose state is its balance in cents. */
public final class AccountBehavior extends EventSourcedBehavior<Command, Deposited, Long> {

  public AccountBehavior(String id) {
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
