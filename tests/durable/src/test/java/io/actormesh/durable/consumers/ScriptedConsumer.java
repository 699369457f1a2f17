package io.actormesh.durable.consumers;

import static io.actormesh.fixtures.Wallet.book;
import static io.actormesh.test.Stages.get;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Partitions;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.slf4j.MDC;

/** A mesh whose consumer runs a different handler for each key and attempt. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ScriptedConsumer {
  static final ServiceContract<Wallet.Command> ORDERS = Wallet.contract("orders");
  static final ServiceContract<Wallet.Command> WALLETS = Wallet.contract("wallets");

  /**
   * A stateless service that passes bookings to a wallet. A note that starts with "key" is the key.
   */
  static final ServiceContract<Wallet.Command> TELLER =
      ServiceContract.of("teller", Wallet.Command.class);

  static final Topic<Notice> NOTICES = Topic.of("notices", Notice.class);

  record Notice(String id, long cents, Set<String> tags, Instant at) {}

  record Seen(String id, Optional<String> identity, String traceId) {}

  interface Attempt extends Function<ServiceClients, CompletionStage<?>> {}

  final List<Seen> seen = new CopyOnWriteArrayList<>();
  final AtomicBoolean failAfterCommit = new AtomicBoolean();
  private final Map<String, Queue<Attempt>> scripts = new ConcurrentHashMap<>();
  String url;
  String id;
  MeshCluster mesh;

  abstract String startDatabase() throws Exception;

  abstract void stopDatabase() throws Exception;

  @BeforeAll
  void start() throws Exception {
    url = startDatabase();
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config("actormesh.keyed.partitions = 2\n" + Sql.settings(url))
            .each((node, index) -> describe(node))
            .start();
    for (String service : List.of("orders", "wallets", "notices")) {
      Partitions.awaitBalanced(mesh, service, 2);
    }
  }

  private void describe(MeshNodeBuilder node) {
    for (ServiceContract<Wallet.Command> service : List.of(ORDERS, WALLETS)) {
      node.host(service, Wallet.placement(), key -> new Wallet(service, key, this::afterDecline))
          .expose(service);
    }
    node.hostWith(TELLER, clients -> teller(clients.client(WALLETS)))
        .host(NOTICES)
        .consume(EventConsumer.fromNow("script", ORDERS, Wallet.Booked.class), this::handle)
        .subscribe(
            Subscription.fromBeginning(NOTICES, WALLETS)
                .withTimeout(Duration.ofSeconds(5))
                .withConcurrency(8),
            (message, wallets) -> {
              see(message);
              return message.value().tags().contains("hang")
                  ? new CompletableFuture<>()
                  : book(wallets, message.value().id(), "notice", message.value().cents());
            });
  }

  private void afterDecline() {
    if (failAfterCommit.getAndSet(false)) {
      throw new IllegalStateException("The actor fails before its reply");
    }
  }

  private static Behavior<Wallet.Command> teller(ServiceClient<Wallet.Command> wallets) {
    return Behaviors.receive(Wallet.Command.class)
        .onMessage(
            Wallet.Book.class,
            book -> {
              ServiceClient<Wallet.Command> client =
                  book.note().startsWith("key") ? wallets.withIdempotencyKey(book.note()) : wallets;
              var unused =
                  client
                      .onBehalfOf(book.replyTo())
                      .<Long>askWithStatus(
                          replyTo ->
                              new Wallet.Book(
                                  book.id(), book.note(), book.cents(), book.at(), replyTo))
                      .thenApply(StatusReply::success)
                      .exceptionally(StatusReply::error)
                      .thenAccept(book.replyTo()::tell);
              return Behaviors.same();
            })
        .build();
  }

  private CompletionStage<?> handle(Event<Wallet.Booked> event, ServiceClients clients) {
    see(event);
    Queue<Attempt> script = requireNonNull(scripts.get(event.key()));
    return (script.size() > 1 ? script.remove() : script.element()).apply(clients);
  }

  private void see(Event<?> event) {
    seen.add(new Seen(event.id(), event.identity(), requireNonNull(MDC.get("traceId"))));
  }

  @BeforeEach
  void chooseKey() {
    id = UUID.randomUUID().toString();
    seen.clear();
  }

  @AfterEach
  void finishDelivery() {
    script(clients -> completedFuture(true));
    mesh.awaitConsumers();
  }

  @AfterAll
  void stop() throws Exception {
    try {
      if (mesh != null) {
        mesh.close();
      }
    } finally {
      stopDatabase();
    }
  }

  /** Sets the handlers of the next attempts. The last one is repeated. */
  void script(Attempt... attempts) {
    scripts.put(id, new ConcurrentLinkedQueue<>(List.of(attempts)));
  }

  void deliver(Attempt... attempts) {
    script(attempts);
    get(book(mesh.client(ORDERS), id, "placed", 0));
  }

  static Attempt failingAfter(Attempt attempt) {
    return clients ->
        attempt
            .apply(clients)
            .thenCompose(done -> CompletableFuture.failedFuture(new IllegalStateException("Bug")));
  }

  void awaitParked(String consumer, String error) {
    await()
        .atMost(30, SECONDS)
        .untilAsserted(
            () ->
                assertThat(get(mesh.node(0).consumers().parked(consumer, 10)).toString())
                    .contains(error));
  }

  Wallet.Statement wallet() {
    return get(mesh.client(WALLETS).<Wallet.Statement>ask(replyTo -> new Wallet.Show(id, replyTo)));
  }

  Wallet.Statement settled() {
    mesh.awaitConsumers();
    return wallet();
  }

  HttpResponse<String> operate(String action) {
    return ViewAdmin.send(mesh.node(0), "POST", "/mesh/v1/consumers/" + action);
  }
}
