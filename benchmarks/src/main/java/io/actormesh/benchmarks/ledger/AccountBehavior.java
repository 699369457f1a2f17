package io.actormesh.benchmarks.ledger;

import io.actormesh.benchmarks.ledger.Account.Balance;
import io.actormesh.benchmarks.ledger.Account.Command;
import io.actormesh.benchmarks.ledger.Account.Entry;
import io.actormesh.benchmarks.ledger.Account.Overdrawn;
import io.actormesh.benchmarks.ledger.Account.Post;
import io.actormesh.benchmarks.ledger.Account.Read;
import io.actormesh.benchmarks.ledger.Account.Statement;
import java.time.Instant;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The {@link Account} as an {@code EventSourcedBehavior}. */
final class AccountBehavior extends EventSourcedBehavior<Command, Entry, Statement> {
  AccountBehavior(String id) {
    super(PersistenceId.ofUniqueId("account|" + id));
  }

  @Override
  public Statement emptyState() {
    return Statement.EMPTY;
  }

  @Override
  public CommandHandler<Command, Entry, Statement> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Read.class, (state, read) -> Effect().reply(read.replyTo(), state))
        .onCommand(Post.class, this::onPost)
        .build();
  }

  private Effect<Entry, Statement> onPost(Statement state, Post post) {
    if (!state.permits(post)) {
      return Effect()
          .reply(
              post.replyTo(),
              StatusReply.<Balance>error(new Overdrawn("The overdraft limit is exceeded")));
    }
    return Effect()
        .persist(new Entry(post.amount(), post.text(), Instant.now()))
        .thenReply(post.replyTo(), next -> StatusReply.success(new Balance(next.balance())));
  }

  @Override
  public EventHandler<Statement, Entry> eventHandler() {
    return Statement::after;
  }
}
