package io.actormesh.state;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.View;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * An application whose transfers are a debit of an account, and a credit that follows through each
 * kind of delivery. A singleton reports its fencing token.
 */
public final class Bank {

  sealed interface Command {}

  /** An entry that is stored whenever the command reaches the entity. */
  record Book(String id, String transfer, ActorRef<Done> replyTo) implements Command {}

  /** An entry that the entity confirms without a write if its state contains it. */
  record BookOnce(String id, String transfer, ActorRef<Done> replyTo) implements Command {}

  record Read(String id, ActorRef<Entries> replyTo) implements Command {}

  record Booked(String id, String transfer) {}

  record Entries(List<String> transfers) {
    static final Entries NONE = new Entries(List.of());

    Entries with(Booked event) {
      return new Entries(Stream.concat(transfers.stream(), Stream.of(event.transfer())).toList());
    }
  }

  sealed interface Auditing {}

  record Token(ActorRef<Long> replyTo) implements Auditing {}

  static final ServiceContract<Command> ACCOUNTS = contract("accounts");
  static final ServiceContract<Command> LEDGERS = contract("ledgers");
  static final ServiceContract<Auditing> AUDITOR = ServiceContract.of("auditor", Auditing.class);

  /**
   * The prefixes of the ledgers that receive an account's transfers, one for each kind of delivery.
   */
  static final List<String> ROUTES = List.of("deduplicated-", "idempotent-", "topic-", "reminder-");

  private static final Topic<Booked> TOPIC = Topic.of("transfers", Booked.class);

  private final Runnable beforeDelivery;
  final View<Entries> statements;

  /** Creates an application that runs an action, which may block, before each handler and fold. */
  Bank(Runnable beforeDelivery) {
    this.beforeDelivery = beforeDelivery;
    this.statements =
        View.of("statements", 1, ACCOUNTS, Entries.class)
            .fold(
                Booked.class,
                (row, event) -> {
                  beforeDelivery.run();
                  return Optional.of(row.orElse(Entries.NONE).with(event.value()));
                });
  }

  public static void main(String[] args) {
    MeshNodeBuilder node = MeshNode.builder();
    new Bank(() -> {}).host(node);
    node.hostWith(AUDITOR, Placement.single(), clients -> auditor(clients.fencingToken()))
        .expose(ACCOUNTS)
        .expose(LEDGERS)
        .expose(AUDITOR)
        .routes(context -> Directives.path("ping", () -> Directives.complete("pong")))
        .start();
  }

  private static ServiceContract<Command> contract(String name) {
    return ServiceContract.builder(name, Command.class)
        .operation(Book.class, operation -> operation.deduplicated(Duration.ofDays(1)))
        .build();
  }

  void host(MeshNodeBuilder node) {
    for (ServiceContract<Command> service : List.of(ACCOUNTS, LEDGERS)) {
      node.host(
          service,
          Placement.keyed("id").storing(Booked.class),
          id -> new Entity(PersistenceId.of(service.name(), id)));
    }
    consume(
        node,
        "deduplicated",
        (event, clients) ->
            clients
                .client(LEDGERS)
                .<Done>ask(
                    replyTo -> new Book("deduplicated-" + event.id(), event.transfer(), replyTo)));
    consume(
        node,
        "idempotent",
        (event, clients) ->
            clients
                .client(LEDGERS)
                .<Done>ask(
                    replyTo ->
                        new BookOnce("idempotent-" + event.id(), event.transfer(), replyTo)));
    consume(node, "topic", (event, clients) -> clients.publisher(TOPIC).publish(event.id(), event));
    node.consume(
        EventConsumer.fromBeginning("reminder", LEDGERS, Booked.class),
        (event, clients) -> remind(event.value(), clients));
    node.host(TOPIC)
        .view(statements)
        .subscribe(
            Subscription.fromBeginning(TOPIC, LEDGERS),
            (message, ledgers) ->
                ledgers.<Done>ask(
                    replyTo ->
                        new Book(
                            "topic-" + message.value().id(), message.value().transfer(), replyTo)));
  }

  /** Copies one of the ledgers, because a service can schedule only its own reminders. */
  private static CompletionStage<Done> remind(Booked credit, ServiceClients clients) {
    String ledger = credit.id().replace("idempotent-", "reminder-");
    return ledger.equals(credit.id())
        ? CompletableFuture.completedFuture(Done.done())
        : clients
            .reminders(LEDGERS)
            .<Done>at(
                credit.transfer(),
                Instant.now(),
                replyTo -> new BookOnce(ledger, credit.transfer(), replyTo));
  }

  private void consume(
      MeshNodeBuilder node,
      String name,
      BiFunction<Booked, ServiceClients, CompletionStage<?>> effect) {
    node.consume(
        EventConsumer.fromBeginning(name, ACCOUNTS, Booked.class),
        (event, clients) -> {
          beforeDelivery.run();
          return effect.apply(event.value(), clients);
        });
  }

  private static Behavior<Auditing> auditor(long token) {
    return Behaviors.receive(Auditing.class)
        .onMessage(
            Token.class,
            request -> {
              request.replyTo().tell(token);
              return Behaviors.same();
            })
        .build();
  }

  /** Returns the transfers of each persistence ID from the journal, without asking an entity. */
  static Map<String, List<String>> stored(PostgresDatabase database) throws SQLException {
    String sql =
        "SELECT persistence_id, substring(encode(event_payload, 'escape') FROM '<[^<>]*>')"
            + " FROM event_journal WHERE persistence_id ~ '^(accounts|ledgers)' ORDER BY sequence_number";
    try (Connection connection = Sql.connect(database.url())) {
      return Jdbc.query(connection, sql, row -> Map.entry(row.getString(1), row.getString(2)))
          .stream()
          .collect(
              Collectors.groupingBy(
                  Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }
  }

  /** Returns the ID of a transfer, in a form that {@link #stored} finds in a serialized event. */
  static String transfer(Object name) {
    return "<" + name + ">";
  }

  /**
   * Waits until each stored debit has exactly one stored credit on every route, and no other
   * exists.
   */
  static void awaitCredits(PostgresDatabase database, List<String> accounts) {
    await()
        .atMost(120, SECONDS)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(
            () -> {
              Map<String, List<String>> stored = stored(database);
              for (String account : accounts) {
                List<String> debits = requireNonNull(stored.get("accounts|" + account));
                assertThat(debits).doesNotHaveDuplicates();
                for (String route : ROUTES) {
                  assertThat(stored.get("ledgers|" + route + account))
                      .as(route + account)
                      .containsExactlyInAnyOrderElementsOf(debits);
                }
              }
            });
  }

  private static final class Entity extends EventSourcedBehavior<Command, Booked, Entries> {

    Entity(PersistenceId id) {
      super(id);
    }

    @Override
    public Entries emptyState() {
      return Entries.NONE;
    }

    @Override
    public CommandHandler<Command, Booked, Entries> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Book.class,
              book ->
                  Effect()
                      .persist(new Booked(book.id(), book.transfer()))
                      .thenReply(book.replyTo(), state -> Done.done()))
          .onCommand(
              BookOnce.class,
              (state, book) ->
                  state.transfers().contains(book.transfer())
                      ? Effect().reply(book.replyTo(), Done.done())
                      : Effect()
                          .persist(new Booked(book.id(), book.transfer()))
                          .thenReply(book.replyTo(), next -> Done.done()))
          .onCommand(Read.class, (state, read) -> Effect().reply(read.replyTo(), state))
          .build();
    }

    @Override
    public EventHandler<Entries, Booked> eventHandler() {
      return Entries::with;
    }
  }
}
