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
import io.actormesh.test.Stages;
import io.actormesh.testkit.FaultKind;
import io.actormesh.testkit.FaultPlan;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshStubs;
import io.actormesh.testkit.SeededFaults;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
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

  private static final ServiceContract<Desk> DESK = ServiceContract.of("desk", Desk.class);
  private static final ServiceContract<Desk> ROOMS = ServiceContract.of("rooms", Desk.class);
  private static final StepLimit THRICE = StepLimit.attempts(3);

  private final Map<String, Function<ServiceClients, CompletionStage<?>>> handlers =
      new ConcurrentHashMap<>();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final List<Object> results = new CopyOnWriteArrayList<>();
  private HttpServer partner;
  private MeshCluster mesh;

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

  private Behavior<Desk> desk() {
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

  private static CompletionStage<String> reserve(ServiceClient<Desk> step, String item) {
    return step.askWithStatus(replyTo -> new Reserve(item, replyTo));
  }

  /** Starts a handler that fails after its first result, as if its node had crashed. */
  private void submit(Function<ServiceClients, CompletionStage<?>> handler) {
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

  private void deliver(Function<ServiceClients, CompletionStage<?>> handler) {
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

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "500-201, SUCCEEDED, 2",
    "402-200, REJECTED, 1",
    "429, NOT_STARTED, 3",
    "429-500-429, UNKNOWN, 3"
  })
  void outcomeOfAnExternalStepIsFinal(String script, StepOutcome expected, int attempts) {
    deliver(
        clients -> StepOutcome.of(post(clients.external("partner").step("pay", THRICE), script)));
    assertThat(results).containsExactly(expected, expected);
    assertThat(calls).hasSize(attempts);
  }

  private static CompletionStage<ExternalReply> post(ExternalClient step, String script) {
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
  void rejectionThatFailsTheHandlerIsEvaluatedAgain() {
    deliver(clients -> reserve(clients.client(DESK).step("car"), "reject-ok"));
    assertThat(results).containsExactly("b-2", "b-2");
  }

  @Tag("full")
  @Test
  void oneNameServesSeveralEntities() {
    deliver(
        clients ->
            reserve(clients.client(ROOMS).step("room"), "a")
                .thenCompose(first -> reserve(clients.client(ROOMS).step("room"), "b")));
    assertThat(calls).containsExactly("a", "b");
  }

  @Tag("full")
  @Test
  void secondMessageWithTheSameNameParksTheKey() {
    deliver(
        clients ->
            reserve(clients.client(DESK).step("car"), "a")
                .thenCompose(first -> reserve(clients.client(DESK).step("car"), "b")));
    assertThat(calls).containsExactly("a");
    assertThat(get(mesh.node(0).consumers().parked("steps", 1)).toString())
        .contains("'car' was already used");
  }

  @Tag("full")
  @Test
  void stepThatNeverStartedIsAbandonedAtItsDeadline() {
    mesh.stub(DESK, desk());
    StepLimit limit = StepLimit.until(mesh.clock().instant().plus(Duration.ofHours(1)));
    deliver(clients -> StepOutcome.of(reserve(clients.client(DESK).step("car", limit), "fail")));
    mesh.advanceThroughOutage(Duration.ofMinutes(55));
    assertThat(results).isEmpty();
    mesh.advanceThroughOutage(Duration.ofMinutes(10));
    assertThat(results).containsExactly(StepOutcome.NOT_STARTED, StepOutcome.NOT_STARTED);
  }

  @Tag("full")
  @Test
  void limitThatIsAddedDuringAnOutageDoesNotClaimThatNothingStarted() {
    deliver(
        clients ->
            calls.isEmpty()
                ? reserve(clients.client(DESK).step("car"), "fail")
                : StepOutcome.of(
                    reserve(
                        clients.client(DESK).step("car", StepLimit.until(Instant.EPOCH)), "fail")));
    assertThat(results).containsExactly(StepOutcome.UNKNOWN, StepOutcome.UNKNOWN);
  }

  @Test
  void lateReplyToAnEarlierDeliveryDoesNotChangeTheOutcome() {
    var probe = mesh.stub(DESK);
    List<CompletionStage<String>> attempts = new CopyOnWriteArrayList<>();
    CompletableFuture<Done> crash = new CompletableFuture<>();
    submit(
        clients -> {
          var call =
              reserve(
                  clients
                      .client(DESK)
                      .withDeadline(Duration.ofSeconds(30))
                      .step("car", StepLimit.attempts(1)),
                  "car");
          attempts.add(call);
          return attempts.size() == 1 ? crash : StepOutcome.of(call);
        });
    Reserve first = probe.expectMessageClass(Reserve.class, Duration.ofSeconds(30));
    crash.completeExceptionally(
        new IllegalStateException("The delivery ends while its call is in flight"));
    mesh.awaitConsumers();
    first.replyTo().tell(StatusReply.success("late"));
    assertThat(results).containsExactly(StepOutcome.UNKNOWN, StepOutcome.UNKNOWN);
    assertThat(Stages.failure(attempts.get(0)).code()).isEqualTo(FailureCode.STATE_UNAVAILABLE);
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

  @Tag("full")
  @Test
  void limitAlsoCountsTheRepeatsOfAnIdempotentRequest() {
    deliver(
        clients ->
            StepOutcome.of(
                clients
                    .external("partner")
                    .step("pay", StepLimit.attempts(1))
                    .send("/drop", request -> request.PUT(HttpRequest.BodyPublishers.noBody()))));
    assertThat(results).containsExactly(StepOutcome.UNKNOWN, StepOutcome.UNKNOWN);
    assertThat(calls).hasSize(1);
  }

  @Tag("full")
  @Test
  void rejectionOfALimitedStepIsFinalEvenIfItFailsTheHandler() {
    deliver(clients -> reserve(clients.client(DESK).step("car", THRICE), "reject-ok"));
    assertThat(calls).hasSize(1);
  }

  @Tag("full")
  @Test
  void combinedCallsHaveNoOutcome() {
    var call = reserve(mesh.client(DESK).step("car", THRICE), "car");
    assertThat(Stages.cause(StepOutcome.of(call.thenCompose(car -> call))))
        .hasMessageContaining("the future of one call");
  }

  @Tag("full")
  @Test
  void limitOutsideADeliveryIsRefused() {
    assertThat(Stages.failure(reserve(mesh.client(DESK).step("car", THRICE), "car")))
        .hasMessageContaining("not part of a delivery");
    assertThat(calls).isEmpty();
  }

  @Test
  void transfersKeepTheTotalThroughOutages() {
    duringOutages(
        i ->
            mesh.client(Funds.CONTRACT)
                .<Done>ask(r -> new Funds.Send("from" + i, i == 0 ? "frozen" : "to" + i, 100, r)));
    assertThat(total("from") + total("to")).isEqualTo(5000);
    assertThat(total("from"))
        .as("the refunds, of which one follows a rejection")
        .isGreaterThan(100);
  }

  @Tag("full")
  @Test
  void outagesExposeTheSagaThatTimesOutWithAReminder() {
    duringOutages(
        i ->
            mesh.client(Booking.CONTRACT)
                .<Booking.Stage>ask(r -> new Booking.Place("from" + i, "to" + i, 100, r)));
    assertThat(total("from") + total("to") - 25 * 100).isGreaterThan(5000);
  }

  private void duringOutages(IntFunction<CompletionStage<?>> transfer) {
    SeededFaults faults =
        mesh.injectFaults(
            FaultPlan.seeded(2)
                .withKinds(FaultKind.REPEATED_EVENT)
                .withOutages(Duration.ofMinutes(20)));
    try (faults) {
      IntStream.range(0, 25).mapToObj(transfer).forEach(Stages::get);
      mesh.advance(Duration.ofHours(1));

      mesh.awaitConsumers();
    }
  }

  private long total(String prefix) {
    return IntStream.range(0, 25)
        .mapToLong(
            i -> get(mesh.client(Funds.CONTRACT).<Long>ask(r -> new Funds.Balance(prefix + i, r))))
        .sum();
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
