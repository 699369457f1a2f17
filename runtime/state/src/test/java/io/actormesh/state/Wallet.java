package io.actormesh.state;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.Placement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** An entity that books every command that reaches it, so that a repeat shows in its statement. */
public final class Wallet
    extends EventSourcedBehavior<Wallet.Command, Wallet.Booked, Wallet.Statement> {
  public sealed interface Command {}

  /**
   * Books an amount, or replies with an error and without an event if the funds are insufficient.
   */
  public record Book(
      String id, String note, long cents, Optional<Instant> at, ActorRef<StatusReply<Long>> replyTo)
      implements Command {}

  /** Persists a decline, and then replies with an error. */
  public record Charge(String id, ActorRef<StatusReply<Done>> replyTo) implements Command {}

  public record Show(String id, ActorRef<Statement> replyTo) implements Command {}

  public record Booked(String note, long cents) {}

  public record Statement(long balance, List<String> notes) {}

  private final String id;
  private final Runnable afterDecline;

  /**
   * Creates a wallet that runs {@code afterDecline} between the commit of a decline and its reply.
   */
  public Wallet(ServiceContract<Command> service, String id, Runnable afterDecline) {
    super(PersistenceId.of(service.name(), id));
    this.id = id;
    this.afterDecline = afterDecline;
  }

  public static ServiceContract<Command> contract(String name) {
    return ServiceContract.builder(name, Command.class)
        .operation(Book.class, op -> op.deduplicated(Duration.ofHours(1)))
        .operation(Charge.class, op -> op.deduplicated(Duration.ofHours(1)).requireIdempotencyKey())
        .build();
  }

  public static KeyedPlacement placement() {
    return Placement.keyed("id").storing(Booked.class, Statement.class);
  }

  public static CompletableFuture<Long> book(
      ServiceClient<Command> client, String id, String note, long cents) {
    return client.askWithStatus(
        replyTo -> new Book(id, note, cents, Optional.of(Instant.now()), replyTo));
  }

  @Override
  public Statement emptyState() {
    return new Statement(0, List.of());
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return id.startsWith("pruned")
        ? RetentionCriteria.snapshotEvery(3, 1).withDeleteEventsOnSnapshot()
        : RetentionCriteria.disabled();
  }

  @Override
  public CommandHandler<Command, Booked, Statement> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Show.class, (state, show) -> Effect().reply(show.replyTo(), state))
        .onCommand(Book.class, this::onBook)
        .onCommand(
            Charge.class,
            charge ->
                Effect()
                    .persist(new Booked("charge", 0))
                    .thenRun(afterDecline::run)
                    .thenReply(charge.replyTo(), any -> StatusReply.error("card declined")))
        .build();
  }

  private Effect<Booked, Statement> onBook(Statement state, Book book) {
    return state.balance() + book.cents() < 0
        ? Effect().reply(book.replyTo(), StatusReply.error("insufficient funds"))
        : Effect()
            .persist(new Booked(book.note(), book.cents()))
            .thenReply(book.replyTo(), after -> StatusReply.success(after.balance()));
  }

  @Override
  public EventHandler<Statement, Booked> eventHandler() {
    return (state, event) ->
        new Statement(
            state.balance() + event.cents(),
            Stream.concat(state.notes().stream(), Stream.of(event.note())).toList());
  }
}
