package io.actormesh.durable.sagas;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** The account of the transfers in docs/how-to/redeliveries.md. It starts with 100 cents. */
final class Funds {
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

  static final DurableEntity<Command, Change, State> ENTITY =
      DurableEntity.builder(CONTRACT, Change.class, State.class)
          .emptyState(id -> new State(100, Map.of()))
          .fold(Funds::fold)
          .on(
              Send.class,
              Send::replyTo,
              (state, send) -> persist(new Sent(send.to(), send.cents()), next -> Done.done()))
          .onStatus(
              Deposit.class,
              Deposit::replyTo,
              (state, deposit) -> {
                if (deposit.id().equals("frozen")) {
                  throw new StatusReply.ErrorMessage("frozen");
                }
                return onDeposit(state, deposit);
              })
          .on(Settle.class, Settle::replyTo, Funds::onSettle)
          .on(Balance.class, Balance::replyTo, (state, get) -> reply(state.balance()))
          .build();

  private static EntityDecision<Change, State, Done> onDeposit(State state, Deposit deposit) {
    if (state.closed().containsKey(deposit.transfer())) {
      throw new StatusReply.ErrorMessage("the transfer is closed");
    }
    return persist(new Closed(deposit.transfer(), deposit.cents()), next -> Done.done());
  }

  private static EntityDecision<Change, State, Boolean> onSettle(State state, Settle settle) {
    Long cents = state.closed().get(settle.transfer());
    return cents != null
        ? reply(cents > 0)
        : persist(new Closed(settle.transfer(), 0), next -> false);
  }

  private static State fold(State state, Change change) {
    if (!(change instanceof Closed added)) {
      return new State(state.balance() - ((Sent) change).cents(), state.closed());
    }
    Map<String, Long> closed = new HashMap<>(state.closed());
    closed.put(added.transfer(), added.cents());
    return new State(state.balance() + added.cents(), closed);
  }

  private Funds() {}
}
