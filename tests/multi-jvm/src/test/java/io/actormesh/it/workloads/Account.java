package io.actormesh.it.workloads;

import io.actormesh.runtime.contract.ServiceContract;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * An entity that persists one event for every command that reaches it. It does not detect repeated
 * commands, so each failure of the mesh's deduplication appears in the journal.
 */
public final class Account extends EventSourcedBehavior<Account.Command, Account.Deposited, Long> {

  public sealed interface Command {}

  public record Deposit(String id, String account, String write, ActorRef<Receipt> replyTo)
      implements Command {}

  public record Receipt(long sequenceNumber) {}

  public record Deposited(String account, String write) {}

  Account(ServiceContract<Command> service, String id) {
    super(PersistenceId.of(service.name(), id));
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Command, Deposited, Long> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Deposit.class,
            deposit ->
                Effect()
                    .persist(new Deposited(deposit.account(), deposit.write()))
                    .thenReply(deposit.replyTo(), Receipt::new))
        .build();
  }

  @Override
  public EventHandler<Long, Deposited> eventHandler() {
    return (count, deposited) -> count + 1;
  }
}
