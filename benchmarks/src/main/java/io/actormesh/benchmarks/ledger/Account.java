package io.actormesh.benchmarks.ledger;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** An account with an overdraft limit, whose statement has its latest ten entries. */
public final class Account {
  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("account", Command.class)
          .operation(Read.class, operation -> operation.idempotent())
          .errors(Overdrawn.class)
          .build();

  static final DurableEntity<Command, Entry, Statement> FUNCTIONS =
      DurableEntity.builder(CONTRACT, Entry.class, Statement.class)
          .emptyState(id -> Statement.EMPTY)
          .fold(Statement::after)
          .on(Read.class, Read::replyTo, (state, read) -> reply(state))
          .onStatus(Post.class, Post::replyTo, Account::decide)
          .build();

  private static final long OVERDRAFT_LIMIT = 100_000;

  public sealed interface Command {}

  public record Post(String id, long amount, String text, ActorRef<StatusReply<Balance>> replyTo)
      implements Command {}

  public record Read(String id, ActorRef<Statement> replyTo) implements Command {}

  public record Balance(long balance) {}

  public record Entry(long amount, String text, Instant at) {}

  public record Statement(long balance, List<Entry> latest) {
    static final Statement EMPTY = new Statement(0, List.of());

    boolean permits(Post post) {
      return balance + post.amount() >= -OVERDRAFT_LIMIT;
    }

    Statement after(Entry entry) {
      return new Statement(
          balance + entry.amount(),
          Stream.concat(Stream.of(entry), latest.stream().limit(9)).toList());
    }
  }

  /** The rejection of a debit that would exceed the limit. */
  public static final class Overdrawn extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Overdrawn(String message) {
      super(message);
    }
  }

  private Account() {}

  private static EntityDecision<Entry, Statement, Balance> decide(Statement state, Post post) {
    if (!state.permits(post)) {
      throw new Overdrawn("The overdraft limit is exceeded");
    }
    return persist(
        new Entry(post.amount(), post.text(), Instant.now()), next -> new Balance(next.balance()));
  }
}
