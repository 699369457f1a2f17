package io.actormesh.it.workloads;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.apache.pekko.http.javadsl.server.Directives.complete;
import static org.apache.pekko.http.javadsl.server.Directives.onSuccess;
import static org.apache.pekko.http.javadsl.server.Directives.path;
import static org.apache.pekko.http.javadsl.server.PathMatchers.segment;

import io.actormesh.it.checker.Application;
import io.actormesh.it.workloads.Account.Deposit;
import io.actormesh.it.workloads.Account.Deposited;
import io.actormesh.it.workloads.Account.Receipt;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * The services of {@link EventWorkload}. Each release after the first adds two consumers, and the
 * second also adds a version of the view.
 */
public final class EventServices {

  /** The service to which the clients write. */
  static final ServiceContract<Account.Command> ACCOUNTS = contract("accounts");

  /** The service to which a consumer copies the deposits. Several accounts share one ledger. */
  static final ServiceContract<Account.Command> LEDGERS = contract("ledgers");

  /** The consumer that only records its deliveries. */
  static final String AUDIT = "audit";

  /** The consumer that copies each deposit to a ledger. */
  static final String LEDGER_FEED = "ledger-feed";

  /** The consumer that publishes each deposit to the topic. */
  static final String PUBLISHER = "publisher";

  static final String MAIL = "mail";
  static final String SEARCH = "search";
  static final Topic<Deposited> TOPIC = Topic.of("deposits", Deposited.class);

  /** The handlers of the first release. */
  static final List<String> HANDLERS = List.of(AUDIT, LEDGER_FEED, PUBLISHER, MAIL, SEARCH);

  static final int VIEW_VERSIONS = 2;

  private static final int LEDGER_COUNT = 3;

  /** The protocol of the subscribing services. */
  public sealed interface Subscriber {}

  public record Notify(Deposited deposit, ActorRef<Done> replyTo) implements Subscriber {}

  /** A row of the view, with the account's write IDs separated by spaces. */
  public record Statement(String writes) {}

  private final MeshNodeBuilder builder;
  private final String name;
  private final int release;
  private final DeliveryLog log;

  EventServices(MeshNodeBuilder builder, Application.Context context) {
    this.builder = builder;
    this.name = context.node();
    this.release = context.release();
    this.log = new DeliveryLog(context.files());
  }

  /** Returns the contract of a service whose deposits are deduplicated. */
  private static ServiceContract<Account.Command> contract(String name) {
    return ServiceContract.builder(name, Account.Command.class)
        .operation(Deposit.class, operation -> operation.deduplicated(Duration.ofDays(1)))
        .build();
  }

  /** Returns the name of a release's consumer that starts from the beginning. */
  static String fromBeginning(int release) {
    return "from-beginning-" + release;
  }

  /** Returns the name of a release's consumer that starts at its registration. */
  static String fromNow(int release) {
    return "from-now-" + release;
  }

  /** Returns a version of the view, whose fold is sensitive to both order and repetition. */
  static View<Statement> view(int version) {
    View<Statement> view =
        View.of("statements", version, ACCOUNTS, Statement.class)
            .fold(
                Deposited.class,
                (row, event) ->
                    Optional.of(
                        new Statement(
                            row.map(old -> old.writes() + " ").orElse("")
                                + event.value().write())));
    return version == 1 ? view : view.replacing(view(version - 1), row -> row);
  }

  void declare() {
    for (ServiceContract<Account.Command> service : List.of(ACCOUNTS, LEDGERS)) {
      builder.host(
          service, Placement.keyed("id").storing(Deposited.class), id -> new Account(service, id));
    }
    record(EventConsumer.fromNow(AUDIT, ACCOUNTS, Deposited.class));
    consume(EventConsumer.fromNow(LEDGER_FEED, ACCOUNTS, Deposited.class), EventServices::copy);
    consume(
        EventConsumer.fromNow(PUBLISHER, ACCOUNTS, Deposited.class),
        (event, clients) -> clients.publisher(TOPIC).publish(event.account(), event));
    subscribe(Subscription.fromNow(TOPIC, ServiceContract.of(MAIL, Subscriber.class)));
    subscribe(Subscription.fromBeginning(TOPIC, ServiceContract.of(SEARCH, Subscriber.class)));
    for (int each = 2; each <= release; each++) {
      record(EventConsumer.fromBeginning(fromBeginning(each), ACCOUNTS, Deposited.class));
      record(EventConsumer.fromNow(fromNow(each), ACCOUNTS, Deposited.class));
    }
    View<Statement> view = view(Math.min(release, VIEW_VERSIONS));
    builder
        .host(TOPIC)
        .view(view)
        .expose(ACCOUNTS)
        .routes(context -> statements(context.asService().view(view)));
  }

  private void record(EventConsumer<Deposited> consumer) {
    consume(consumer, (event, clients) -> completedFuture(true));
  }

  private void consume(
      EventConsumer<Deposited> consumer,
      BiFunction<Deposited, ServiceClients, CompletionStage<?>> effect) {
    builder.consume(
        consumer,
        (event, clients) ->
            log.handle(
                consumer.name(), name, event.value(), () -> effect.apply(event.value(), clients)));
  }

  private static CompletionStage<Receipt> copy(Deposited event, ServiceClients clients) {
    String ledger = "ledger" + Math.floorMod(event.account().hashCode(), LEDGER_COUNT);
    return clients
        .client(LEDGERS)
        .ask(replyTo -> new Deposit(ledger, event.account(), event.write(), replyTo));
  }

  private void subscribe(Subscription<Deposited, Subscriber> subscription) {
    builder
        .host(subscription.subscriber(), () -> subscriber(subscription.subscriber().name()))
        .subscribe(
            subscription,
            (message, service) ->
                service.<Done>ask(replyTo -> new Notify(message.value(), replyTo)));
  }

  private Behavior<Subscriber> subscriber(String service) {
    return Behaviors.receive(Subscriber.class)
        .onMessage(
            Notify.class,
            message -> {
              var unused =
                  log.handle(service, name, message.deposit(), () -> completedFuture(true))
                      .thenRun(() -> message.replyTo().tell(Done.done()));
              return Behaviors.same();
            })
        .build();
  }

  private static Route statements(ViewClient<Statement> view) {
    return path(
        segment("statements").slash(segment()),
        account ->
            onSuccess(
                view.awaiting(account, Duration.ofSeconds(15)).get(account),
                row -> complete(row.map(Statement::writes).orElse(""))));
  }
}
