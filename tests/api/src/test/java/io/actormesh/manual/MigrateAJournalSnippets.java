package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The code of docs/how-to/migrate-a-journal.md. */
final class MigrateAJournalSnippets {

  private MigrateAJournalSnippets() {}

  static final class Account
      extends EventSourcedBehavior<Account.Command, Account.Event, Account.Balance> {
    static final ServiceContract<Command> CONTRACT = ServiceContract.of("account", Command.class);

    interface Command {}

    interface Event {}

    record Balance(long cents) {}

    Account(String id) {
      super(PersistenceId.of("account", id));
    }

    @Override
    public Balance emptyState() {
      return new Balance(0);
    }

    @Override
    public CommandHandler<Command, Event, Balance> commandHandler() {
      return newCommandHandlerBuilder().build();
    }

    @Override
    public EventHandler<Balance, Event> eventHandler() {
      return (state, event) -> state;
    }
  }

  static MeshNode start() {
    return MeshNode.builder().host(Account.CONTRACT, Placement.keyed("id"), Account::new).start();
  }

  static KeyedPlacement placement() {
    return Placement.keyed("id").storing(Account.Event.class, Account.Balance.class);
  }
}
