package io.actormesh.durable.sagas;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The account of the transfers in docs/how-to/sagas.md. It starts with 100 cents. */
final class Funds extends EventSourcedBehavior<Funds.Command, Funds.Change, Funds.State> {
  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("funds", Command.class)
          .operation(Deposit.class, op -> op.deduplicated(Duration.ofDays(1)))
          .operation(Settle.class, op -> op.idempotent())
          .build();

  sealed interface Command {}

  record Send(String id, String to, long cents, ActorRef<Done> replyTo) implements Command {}

  record Deposit(String id, String transfer, long cents, ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  record Settle(String id, String transfer, ActorRef<Boolean> replyTo) implements Command {}

  record Balance(String id, ActorRef<Long> replyTo) implements Command {}

  sealed interface Change {}

  record Sent(String to, long cents) implements Change {}

  record Closed(String transfer, long cents) implements Change {}

  record State(long balance, Map<String, Long> closed) {}

  Funds(String id) {
    super(PersistenceId.of("funds", id));
  }

  @Override
  public State emptyState() {
    return new State(100, Map.of());
  }

  @Override
  public CommandHandler<Command, Change, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Send.class,
            send ->
                Effect()
                    .persist(new Sent(send.to(), send.cents()))
                    .thenReply(send.replyTo(), any -> Done.done()))
        .onCommand(
            Deposit.class,
            (state, deposit) ->
                deposit.id().equals("frozen")
                    ? Effect().reply(deposit.replyTo(), StatusReply.error("frozen"))
                    : onDeposit(state, deposit))
        .onCommand(Settle.class, this::onSettle)
        .onCommand(Balance.class, (state, get) -> Effect().reply(get.replyTo(), state.balance()))
        .build();
  }

  private Effect<Change, State> onDeposit(State state, Deposit deposit) {
    return state.closed().containsKey(deposit.transfer())
        ? Effect().reply(deposit.replyTo(), StatusReply.error("the transfer is closed"))
        : Effect()
            .persist(new Closed(deposit.transfer(), deposit.cents()))
            .thenReply(deposit.replyTo(), any -> StatusReply.ack());
  }

  private Effect<Change, State> onSettle(State state, Settle settle) {
    Long cents = state.closed().get(settle.transfer());
    return cents != null
        ? Effect().reply(settle.replyTo(), cents > 0)
        : Effect()
            .persist(new Closed(settle.transfer(), 0))
            .thenReply(settle.replyTo(), any -> false);
  }

  @Override
  public EventHandler<State, Change> eventHandler() {
    return (state, change) -> {
      if (!(change instanceof Closed added)) {
        return new State(state.balance() - ((Sent) change).cents(), state.closed());
      }
      Map<String, Long> closed = new HashMap<>(state.closed());
      closed.put(added.transfer(), added.cents());
      return new State(state.balance() + added.cents(), closed);
    };
  }
}
