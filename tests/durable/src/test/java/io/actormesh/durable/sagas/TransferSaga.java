package io.actormesh.durable.sagas;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.durable.sagas.Funds.Deposit;
import io.actormesh.durable.sagas.Funds.Sent;
import io.actormesh.durable.sagas.Funds.Settle;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.client.StepLimit;
import io.actormesh.runtime.client.StepOutcome;
import io.actormesh.runtime.events.Event;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** The handler of docs/how-to/redeliveries.md that gives up. */
record TransferSaga(Event<Sent> event, ServiceClient<Funds.Command> accounts) {
  private static final CompletionStage<Done> DONE = completedFuture(Done.done());

  CompletionStage<Done> run() {
    StepLimit limit = StepLimit.until(event.timestamp().plus(Duration.ofMinutes(1)));
    return StepOutcome.of(deposit(accounts.step("deposit", limit), event.value().to()))
        .thenCompose(
            outcome ->
                switch (outcome) {
                  case SUCCEEDED -> DONE;
                  case REJECTED, NOT_STARTED -> refund();
                  case UNKNOWN -> settle().thenCompose(deposited -> deposited ? DONE : refund());
                });
  }

  private CompletionStage<Boolean> settle() {
    return accounts.ask(replyTo -> new Settle(event.value().to(), event.id(), replyTo));
  }

  private CompletionStage<Done> refund() {
    return deposit(accounts.step("refund"), event.key());
  }

  private CompletionStage<Done> deposit(ServiceClient<Funds.Command> step, String to) {
    return step.askWithStatus(r -> new Deposit(to, event.id(), event.value().cents(), r));
  }
}
