package io.actormesh.it.ledger;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** An application that declares nothing about deduplication, and sets no option. */
public final class Bank {

  public sealed interface Command {}

  /** Debits an account. For most ways, the event's consumer then credits the other account. */
  public record Send(String id, Transfer transfer, ActorRef<Balance> replyTo) implements Command {}

  public record Credit(String id, long cents, ActorRef<Balance> replyTo) implements Command {}

  public record Deposit(String id, long cents) implements Command {}

  public record Read(String id, ActorRef<Balance> replyTo) implements Command {}

  public record Transfer(String name, Way way, String to, long cents) {}

  public sealed interface Entry {}

  public record Sent(Transfer transfer) implements Entry {}

  public record Credited(long cents) implements Entry {}

  public record Balance(long cents) {}

  static final ServiceContract<Command> ACCOUNTS = ServiceContract.of("account", Command.class);

  private static final DurableEntity<Command, Entry, Balance> ACCOUNT =
      DurableEntity.builder(ACCOUNTS, Entry.class, Balance.class)
          .emptyState(id -> new Balance(0))
          .fold(Bank::after)
          .on(
              Send.class,
              Send::replyTo,
              (now, send) -> persist(new Sent(send.transfer()), next -> next))
          .on(
              Credit.class,
              Credit::replyTo,
              (now, credit) -> persist(new Credited(credit.cents()), next -> next))
          .onOneWay(Deposit.class, (now, deposit) -> List.of(new Credited(deposit.cents())))
          .on(Read.class, Read::replyTo, (now, read) -> reply(now))
          .build();

  private static final Topic<Transfer> TRANSFERS = Topic.of("transfers", Transfer.class);

  private static final Workflow<Transfer> PAYOUT =
      Workflow.builder("payouts", Transfer.class).step("credit", Bank::payOut).build();

  private static final Set<String> FAILED = ConcurrentHashMap.newKeySet();

  private Bank() {}

  public static void main(String[] args) {
    MeshNode.builder()
        .host(ACCOUNT, Placement.keyed("id"))
        .host(TRANSFERS)
        .host(PAYOUT)
        .consume(EventConsumer.fromNow("credits", ACCOUNTS, Sent.class), Bank::onSent)
        .subscribe(
            Subscription.fromNow(TRANSFERS, ACCOUNTS),
            (message, accounts) ->
                failOnce("subscription", message.value(), credit(accounts, message.value())))
        .expose(ACCOUNTS)
        .expose(PAYOUT)
        .start();
  }

  private static Balance after(Balance balance, Entry entry) {
    long change =
        entry instanceof Sent sent ? -sent.transfer().cents() : ((Credited) entry).cents();
    return new Balance(balance.cents() + change);
  }

  private static CompletionStage<?> onSent(Event<Sent> event, ServiceClients clients) {
    Transfer transfer = event.value().transfer();
    CompletionStage<?> effect =
        switch (transfer.way()) {
          case CONSUMER_ASK -> credit(clients.client(ACCOUNTS), transfer);
          case CONSUMER_TELL ->
              clients.client(ACCOUNTS).tell(new Deposit(transfer.to(), transfer.cents()));
          case SUBSCRIPTION -> clients.publisher(TRANSFERS).publish(transfer.to(), transfer);
          case REMINDER ->
              clients
                  .reminders(ACCOUNTS)
                  .<Balance>at(
                      transfer.name(),
                      event.timestamp(),
                      replyTo -> new Credit(transfer.to(), transfer.cents(), replyTo));
          case HTTP_REQUEST, HTTP_ONE_WAY, JAVA_CLIENT, WORKFLOW_STEP ->
              CompletableFuture.completedStage(Done.done());
        };
    return failOnce("consumer", transfer, effect);
  }

  private static CompletionStage<?> payOut(Transfer transfer, StepContext step) {
    return failOnce("step", transfer, credit(step.client(ACCOUNTS), transfer));
  }

  private static CompletionStage<Balance> credit(
      ServiceClient<Command> accounts, Transfer transfer) {
    return accounts.ask(Credit::new, transfer.to(), transfer.cents());
  }

  /** Fails for every tenth transfer after its effect, once per JVM, which forces a redelivery. */
  private static CompletionStage<Done> failOnce(
      String handler, Transfer transfer, CompletionStage<?> effect) {
    return effect.thenApply(
        result -> {
          if (transfer.cents() % 10 == 0 && FAILED.add(handler + transfer.name())) {
            throw new IllegalStateException("Injected failure after the effect");
          }
          return Done.done();
        });
  }
}
