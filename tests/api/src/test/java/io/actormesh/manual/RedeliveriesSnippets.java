package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.EventHandler;
import org.apache.pekko.actor.typed.ActorRef;

/** The code of docs/how-to/redeliveries.md. */
final class RedeliveriesSnippets {

  private RedeliveriesSnippets() {}

  static final Topic<Refunded> REFUNDS = Topic.of("refunds", Refunded.class);

  record Canceled(long cents) {}

  record Refunded(String account) {}

  sealed interface Command {}

  record Deposit(String id, long cents, ActorRef<Long> replyTo) implements Command {}

  static final class Account {
    static final ServiceContract<Command> CONTRACT = ServiceContract.of("account", Command.class);

    private Account() {}
  }

  static EventHandler<Canceled> handler() {
    return (event, clients) ->
        clients
            .client(Account.CONTRACT)
            .step("refund")
            .ask(Deposit::new, event.key(), event.value().cents())
            .thenCompose(
                balance ->
                    clients.publisher(REFUNDS).step("notify").publish(new Refunded(event.key())));
  }
}
