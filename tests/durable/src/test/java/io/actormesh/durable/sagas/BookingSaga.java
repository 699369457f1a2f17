package io.actormesh.durable.sagas;

import io.actormesh.durable.sagas.Booking.Advance;
import io.actormesh.durable.sagas.Booking.Changed;
import io.actormesh.durable.sagas.Booking.Stage;
import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.node.EventHandler;
import io.actormesh.runtime.node.ServiceClients;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;

/** The handler of docs/how-to/sagas.md. */
record BookingSaga(Duration timeout) implements EventHandler<Changed> {
  static final ServiceContract<Wallet.Command> WALLETS = Wallet.contract("wallets");

  @Override
  public CompletionStage<?> handle(Event<Changed> event, ServiceClients clients) {
    String id = event.key();
    long cents = event.value().cents();
    return switch (event.value().stage()) {
      case PLACED ->
          book(clients, event, "charge", -cents)
              .thenApply(reply -> reply.isSuccess() ? Stage.PAID : Stage.DECLINED)
              .thenCompose(stage -> advance(clients, id, stage));
      case PAID ->
          clients
              .reminders(Booking.CONTRACT)
              .<Stage>at(
                  "timeout",
                  event.timestamp().plus(timeout),
                  replyTo -> new Advance(id, Stage.EXPIRED, replyTo));
      case EXPIRED ->
          book(clients, event, "refund", cents)
              .thenApply(StatusReply::getValue)
              .thenCompose(balance -> advance(clients, id, Stage.REFUNDED));
      default -> CompletableFuture.completedFuture(Done.done());
    };
  }

  private static CompletionStage<StatusReply<Long>> book(
      ServiceClients clients, Event<Changed> event, String step, long cents) {
    String wallet = event.value().wallet();
    return clients
        .client(WALLETS)
        .step(step)
        .ask(replyTo -> new Wallet.Book(wallet, step, cents, Optional.empty(), replyTo));
  }

  static CompletionStage<Stage> advance(ServiceClients clients, String id, Stage stage) {
    return clients.client(Booking.CONTRACT).ask(replyTo -> new Advance(id, stage, replyTo));
  }
}
