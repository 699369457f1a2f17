package io.actormesh.manual;

import io.actormesh.manual.MigrateAJournalSnippets.Account.Balance;
import io.actormesh.manual.MigrateAJournalSnippets.Account.Command;
import io.actormesh.manual.MigrateAJournalSnippets.Account.Event;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The code of docs/coming-from-pekko.md#migrating-an-existing-journal. */
final class MigrateAJournalSnippets {

  private MigrateAJournalSnippets() {}

  static final class Account {
    static final ServiceContract<Command> CONTRACT = ServiceContract.of("account", Command.class);

    sealed interface Command {}

    record Close(String id) implements Command {}

    interface Event {}

    record Balance(long cents) {}

    private Account() {}
  }

  static final class AccountBehavior
      extends EventSourcedBehavior<Account.Command, Account.Event, Account.Balance> {
    AccountBehavior(String id) {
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
    return MeshNode.builder()
        .host(Account.CONTRACT, Placement.keyed("id"), AccountBehavior::new)
        .start();
  }

  static KeyedPlacement placement() {
    return Placement.keyed("id").storing(Account.Event.class, Account.Balance.class);
  }
}
