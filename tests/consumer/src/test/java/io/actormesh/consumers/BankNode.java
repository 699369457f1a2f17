package io.actormesh.consumers;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** The node that the project {@code batch-job} calls. It repeats that project's contract. */
public final class BankNode {
  sealed interface Command {}

  record Deposit(String id, String reference, long cents, ActorRef<StatusReply<Long>> replyTo)
      implements Command {}

  record AddNote(String id, String text, ActorRef<Long> replyTo) implements Command {}

  record GetEntries(String id, ActorRef<List<String>> replyTo) implements Command {}

  record Booked(String entry, long cents) {}

  record State(long balance, List<String> entries) {
    State with(Booked event) {
      return new State(
          balance + event.cents(),
          Stream.concat(entries.stream(), Stream.of(event.entry())).toList());
    }
  }

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("account", Command.class)
          .operation(Deposit.class, op -> op.deduplicated(Duration.ofDays(7)))
          .build();

  private BankNode() {}

  public static void main(String[] arguments) {
    DurableEntity<Command, Booked, State> entity =
        DurableEntity.builder(CONTRACT, Booked.class, State.class)
            .emptyState(id -> new State(0, List.of()))
            .fold(State::with)
            .on(
                Deposit.class,
                Deposit::replyTo,
                (state, deposit) ->
                    deposit.cents() <= 0
                        ? reply(StatusReply.<Long>error("The amount must be positive"))
                        : persist(
                            new Booked(deposit.reference(), deposit.cents()),
                            next -> StatusReply.success(next.balance())))
            .on(
                AddNote.class,
                AddNote::replyTo,
                (state, note) -> persist(new Booked(note.text(), 0), State::balance))
            .on(GetEntries.class, GetEntries::replyTo, (state, get) -> reply(state.entries()))
            .build();
    MeshNode.builder().host(entity, Placement.keyed("id")).expose(CONTRACT).start();
  }
}
