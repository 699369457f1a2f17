package com.example.bank;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

/** An event-sourced account, whose withdrawals have a daily limit. */
public final class Account
    extends EventSourcedBehavior<Account.Command, Account.Event, Account.State> {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("account", Command.class)
          .operation(Deposit.class, operation -> operation.deduplicated(Duration.ofDays(1)))
          .errors(Declined.class)
          .build();

  public sealed interface Command {}

  public record Deposit(String owner, long cents, ActorRef<Balance> replyTo) implements Command {}

  public record Withdraw(String owner, long cents, ActorRef<StatusReply<Balance>> replyTo)
      implements Command {}

  public record Balance(long cents) {}

  /** The error of a withdrawal that exceeds the balance or the daily limit. */
  @ResponseStatus(HttpStatus.PAYMENT_REQUIRED)
  public static final class Declined extends RuntimeException {
    public Declined(String message) {
      super(message);
    }
  }

  public sealed interface Event {}

  public record Deposited(long cents) implements Event {}

  public record Withdrawn(long cents, LocalDate day) implements Event {}

  /** The balance, and the total of the withdrawals on the last day that had any. */
  record State(long cents, LocalDate day, long withdrawn) {

    long withdrawnOn(LocalDate date) {
      return date.equals(day) ? withdrawn : 0;
    }
  }

  private final Limits limits;
  private final InstantSource clock;

  Account(String owner, Limits limits, InstantSource clock) {
    super(PersistenceId.ofUniqueId("account|" + owner));
    this.limits = limits;
    this.clock = clock;
  }

  @Override
  public State emptyState() {
    return new State(0, LocalDate.EPOCH, 0);
  }

  @Override
  public CommandHandler<Command, Event, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Deposit.class, this::deposit)
        .onCommand(Withdraw.class, this::withdraw)
        .build();
  }

  private Effect<Event, State> deposit(Deposit deposit) {
    return Effect()
        .persist(new Deposited(deposit.cents()))
        .thenReply(deposit.replyTo(), state -> new Balance(state.cents()));
  }

  private Effect<Event, State> withdraw(State state, Withdraw withdraw) {
    // Spring Security checks this call against the user who sent the HTTP request.
    long limit =
        MeshRequest.of(withdraw.replyTo()).runAs(() -> limits.dailyLimit(withdraw.owner()));
    LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    if (withdraw.cents() > Math.min(state.cents(), limit - state.withdrawnOn(today))) {
      return Effect()
          .reply(
              withdraw.replyTo(),
              StatusReply.error(
                  new Declined("The amount exceeds the balance or the daily limit.")));
    }
    return Effect()
        .persist(new Withdrawn(withdraw.cents(), today))
        .thenReply(withdraw.replyTo(), next -> StatusReply.success(new Balance(next.cents())));
  }

  @Override
  public EventHandler<State, Event> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(
            Deposited.class,
            (state, event) ->
                new State(state.cents() + event.cents(), state.day(), state.withdrawn()))
        .onEvent(
            Withdrawn.class,
            (state, event) ->
                new State(
                    state.cents() - event.cents(),
                    event.day(),
                    state.withdrawnOn(event.day()) + event.cents()))
        .build();
  }
}
