package io.actormesh.durable.sagas;

import static io.actormesh.test.Stages.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.actormesh.durable.sagas.Funds.Sent;
import io.actormesh.fixtures.Item;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.client.StepLimit;
import io.actormesh.runtime.client.StepOutcome;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.external.ExternalReply;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshStubs;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The outcomes of steps with any target, which are the same on all databases. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class StepContract {
  sealed interface Desk {}

  record Reserve(String item, ActorRef<StatusReply<String>> replyTo) implements Desk {}

  static final ServiceContract<Desk> DESK = ServiceContract.of("desk", Desk.class);
  static final ServiceContract<Desk> ROOMS = ServiceContract.of("rooms", Desk.class);
  static final StepLimit THRICE = StepLimit.attempts(3);

  private final Map<String, Function<ServiceClients, CompletionStage<?>>> handlers =
      new ConcurrentHashMap<>();
  final List<String> calls = new CopyOnWriteArrayList<>();
  final List<Object> results = new CopyOnWriteArrayList<>();
  HttpServer partner;
  MeshCluster mesh;

  abstract String databaseSettings() throws Exception;

  void stopDatabase() {}

  @BeforeAll
  void start() throws Exception {
    partner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    partner.createContext(
        "/",
        exchange -> {
          int status =
              Integer.parseInt(nextAnswer(exchange.getRequestURI().getPath().substring(1)));
          exchange.getResponseHeaders().add("Booking", "b-" + calls.size());
          exchange.sendResponseHeaders(status, 2);
          exchange.getResponseBody().write("ok".getBytes(UTF_8));
          exchange.close();
        });
    partner.start();
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(
                databaseSettings()
                    + "\nactormesh.external.partner.endpoints = [{ address = \"127.0.0.1:"
                    + partner.getAddress().getPort()
                    + "\" }]")
            .each((node, index) -> declare(node))
            .start();
  }

  private void declare(MeshNodeBuilder node) {
    Item.host(node)
        .host(DESK, this::desk)
        .host(ROOMS, Placement.keyed("item"), key -> desk())
        .consume(
            EventConsumer.fromNow("steps", Item.CONTRACT, Item.Put.class),
            (event, clients) -> requireNonNull(handlers.get(event.key())).apply(clients))
        .host(Funds.ENTITY, Placement.keyed("id"))
        .host(BookingEntity.ENTITY, Placement.keyed("id"))
        .consume(
            EventConsumer.fromNow("unsafe", Booking.CONTRACT, Booking.Changed.class),
            StepContract::timeOutWithReminder);
    node.consume(
        EventConsumer.fromNow("transfers", Funds.CONTRACT, Sent.class),
        (event, clients) -> new TransferSaga(event, clients.client(Funds.CONTRACT)).run());
  }

  @AfterAll
  void stop() {
    mesh.close();
    partner.stop(0);
    stopDatabase();
  }

  @AfterEach
  void reset() {
    mesh.resetState();
    mesh.removeStubs();
    calls.clear();
    results.clear();
  }

  /** Records a call. Its text lists the answers to successive calls, of which the last repeats. */
  private synchronized String nextAnswer(String script) {
    String[] answers = script.split("-", -1);
    calls.add(script);
    return answers[Math.min(Collections.frequency(calls, script), answers.length) - 1];
  }

  Behavior<Desk> desk() {
    return Behaviors.receive(Desk.class)
        .onMessage(
            Reserve.class,
            reserve -> {
              switch (nextAnswer(reserve.item())) {
                case "fail" ->
                    MeshReplies.fail(reserve.replyTo(), MeshStubs.failure(FailureCode.NO_ROUTE));
                case "reject" -> reserve.replyTo().tell(StatusReply.error("sold out"));
                default -> reserve.replyTo().tell(StatusReply.success("b-" + calls.size()));
              }
              return Behaviors.same();
            })
        .build();
  }

  static CompletionStage<String> reserve(ServiceClient<Desk> step, String item) {
    return step.askWithStatus(replyTo -> new Reserve(item, replyTo));
  }

  /** Starts a handler that fails after its first result, as if its node had crashed. */
  void submit(Function<ServiceClients, CompletionStage<?>> handler) {
    handlers.put(
        "trip",
        clients ->
            handler
                .apply(clients)
                .thenAccept(
                    result -> {
                      results.add(result);
                      assertThat(results).hasSizeGreaterThan(1);
                    }));
    Item.persist(mesh, "trip", Item.put("trip"));
  }

  void deliver(Function<ServiceClients, CompletionStage<?>> handler) {
    submit(handler);
    mesh.advanceThroughOutage(Duration.ofSeconds(12));
  }

  @Test
  void completedStepsOfAStatelessServiceAreNotRepeated() {
    deliver(
        clients ->
            reserve(clients.client(DESK).step("car"), "car")
                .thenCompose(
                    car ->
                        reserve(clients.client(DESK).step("flight"), "fail-fail-fail-ok")
                            .thenApply(flight -> car + " " + flight)));
    assertThat(calls).containsOnlyOnce("car").hasSize(5);
    assertThat(results).containsExactly("b-1 b-5", "b-1 b-5");
  }

  @ParameterizedTest
  @CsvSource({
    "fail-fail-ok, SUCCEEDED, 3",
    "reject-ok, REJECTED, 1",
    "fail-fail-fail-ok, UNKNOWN, 3",
    "fail-reject-ok, UNKNOWN, 2"
  })
  void outcomeOfALimitedStepIsFinal(String script, StepOutcome expected, int attempts) {
    deliver(clients -> StepOutcome.of(reserve(clients.client(DESK).step("car", THRICE), script)));
    assertThat(results).containsExactly(expected, expected);
    assertThat(calls).hasSize(attempts);
  }

  static CompletionStage<ExternalReply> post(ExternalClient step, String script) {
    return step.send(
        "/" + script, request -> request.POST(HttpRequest.BodyPublishers.ofString("x")));
  }

  @Tag("full")
  @Test
  void externalResponseIsStoredWhole() {
    deliver(
        clients ->
            post(clients.external("partner").step("pay"), "201")
                .thenApply(
                    reply ->
                        reply.status() + reply.text() + reply.header("booking").orElseThrow()));
    assertThat(results).containsExactly("201okb-1", "201okb-1");
  }

  @Tag("full")
  @Test
  void erasingTheSourceDeletesItsSteps() throws SQLException {
    String rows = "SELECT persistence_id FROM actormesh_idempotency_key";
    deliver(clients -> reserve(clients.client(DESK).step("car"), "car"));
    assertThat(ViewAdmin.select(mesh, rows)).containsExactly("item|trip");
    get(mesh.entities("item").erase("trip"));
    assertThat(ViewAdmin.select(mesh, rows)).isEmpty();
  }

  @Tag("full")
  @Test
  void concurrentCallsOfOneStepRunOnce() {
    deliver(
        clients ->
            reserve(clients.client(DESK).step("car"), "car")
                .thenCombine(reserve(clients.client(DESK).step("car"), "car"), String::concat));
    assertThat(results).containsExactly("b-1b-1", "b-1b-1");
  }

  /** Pays out a withdrawn amount, and refunds it after a timeout that does not stop the payment. */
  private static CompletionStage<?> timeOutWithReminder(
      Event<Booking.Changed> event, ServiceClients clients) {
    Function<String, CompletionStage<Done>> pay =
        to ->
            clients
                .client(Funds.CONTRACT)
                .step("pay")
                .askWithStatus(r -> new Funds.Deposit(to, event.id(), 100, r));
    return switch (event.value().stage()) {
      case PLACED ->
          clients
              .reminders(Booking.CONTRACT)
              .<Booking.Stage>at(
                  "timeout",
                  event.timestamp().plusSeconds(60),
                  r -> new Booking.Advance(event.key(), Booking.Stage.DECLINED, r))
              .thenCompose(set -> pay.apply(event.value().wallet()))
              .thenCompose(paid -> BookingSaga.advance(clients, event.key(), Booking.Stage.PAID));
      case DECLINED -> pay.apply(event.key());
      default -> completedFuture(Done.done());
    };
  }
}
