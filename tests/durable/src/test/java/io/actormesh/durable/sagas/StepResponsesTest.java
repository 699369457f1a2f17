package io.actormesh.durable.sagas;

import static io.actormesh.test.Stages.get;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.actormesh.fixtures.Item;
import io.actormesh.runtime.client.DeliveryStep;
import io.actormesh.runtime.client.StepLimit;
import io.actormesh.runtime.client.StepOutcome;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.external.ExternalReply;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.replay.EarlierAttempts;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshStubs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a step is rejected only if none of its attempts is known to have taken effect. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StepResponsesTest {
  sealed interface Desk {}

  record Reserve(String script, ActorRef<StatusReply<String>> replyTo) implements Desk {}

  private static final ServiceContract<Desk> DESK = ServiceContract.of("desk", Desk.class);
  private static final String UNKNOWN = "The outcome of the step 'ship' is unknown";

  /** The {@code Idempotency-Key} of each call that a target has received. */
  private final List<String> calls = new CopyOnWriteArrayList<>();

  private final List<Object> results = new CopyOnWriteArrayList<>();
  private final AtomicInteger deliveries = new AtomicInteger();
  private volatile Function<ServiceClients, CompletionStage<?>> handler =
      clients -> completedFuture(true);
  private volatile CompletableFuture<HttpExchange> unanswered = new CompletableFuture<>();
  private HttpServer partner;
  private MeshCluster mesh;

  @BeforeAll
  void start() throws IOException {
    partner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    partner.createContext("/", this::respond);
    partner.start();
    mesh =
        MeshCluster.builder()
            .config(
                "actormesh.external.partner.endpoints = [{ address = \"127.0.0.1:"
                    + partner.getAddress().getPort()
                    + "\" }]")
            .each(
                (node, index) ->
                    Item.host(node)
                        .host(DESK, () -> Behaviors.receiveMessage(this::onReserve))
                        .consume(
                            EventConsumer.fromNow("steps", Item.CONTRACT, Item.Put.class),
                            (event, clients) -> {
                              deliveries.incrementAndGet();
                              return handler.apply(clients).thenAccept(results::add);
                            }))
            .start();
  }

  /** Records a call. A script lists the answers to successive calls, of which the last repeats. */
  private synchronized String nextAnswer(String script, String key) {
    String[] answers = script.split("-", -1);
    calls.add(key);
    return answers[Math.min(calls.size(), answers.length) - 1];
  }

  private void respond(HttpExchange exchange) throws IOException {
    String key = Objects.toString(exchange.getRequestHeaders().getFirst("Idempotency-Key"), "");
    String answer = nextAnswer(exchange.getRequestURI().getPath().substring(1), key);
    if (answer.equals("none")) {
      unanswered.complete(exchange);
      return;
    }
    exchange.getRequestBody().readAllBytes();
    exchange.sendResponseHeaders(Integer.parseInt(answer), -1);
    exchange.close();
  }

  private Behavior<Desk> onReserve(Desk message) {
    Reserve reserve = (Reserve) message;
    if (nextAnswer(reserve.script(), "").equals("fail")) {
      MeshReplies.fail(reserve.replyTo(), MeshStubs.failure(FailureCode.NO_ROUTE));
    } else {
      reserve.replyTo().tell(StatusReply.error("sold out"));
    }
    return Behaviors.same();
  }

  @AfterAll
  void stop() {
    mesh.close();
    partner.stop(0);
  }

  @AfterEach
  void reset() {
    mesh.resetState();
    calls.clear();
    results.clear();
    deliveries.set(0);
    unanswered = new CompletableFuture<>();
  }

  private void deliver(Function<ServiceClients, CompletionStage<?>> steps) {
    handler = steps;
    Item.persist(mesh, "order", Item.put("order"));
    mesh.advanceThroughOutage(Duration.ofSeconds(12));
  }

  private static CompletionStage<ExternalReply> send(
      ExternalClient step, String method, String script) {
    return step.send(
        "/" + script, request -> request.method(method, HttpRequest.BodyPublishers.noBody()));
  }

  private static CompletionStage<Object> ship(
      ServiceClients clients, String method, String script) {
    return recovering(
        send(clients.external("partner").step("ship"), method, script)
            .thenApply(ExternalReply::status));
  }

  /** Recovers from a rejection only, as the manual recommends. */
  private static CompletionStage<Object> recovering(CompletionStage<?> call) {
    return call.<Object>thenApply(String::valueOf)
        .exceptionallyCompose(
            failure ->
                StageFailures.unwrap(failure) instanceof Rejected
                    ? completedFuture("rejected")
                    : failedFuture(failure));
  }

  private String parkedError() {
    return get(mesh.nodes().get(0).consumers().parked("steps", 1)).toString();
  }

  private void reevaluate() {
    get(mesh.nodes().get(0).consumers().change("steps", ConsumerChange.REEVALUATE, "order", 0));
    mesh.advanceThroughOutage(Duration.ofSeconds(12));
  }

  @ParameterizedTest
  @CsvSource({
    "POST, 504-409-409-201, 201",
    "POST, 504-429-409-201, 201",
    "POST, 504-422-201, 201",
    "POST, 504-401-201, 201",
    "POST, 503-402-201, 201",
    "POST, 503-415-201, rejected",
    "PUT, 503-411-201, rejected",
    "POST, 409-201, rejected",
    "POST, 429-409-201, rejected",
    "POST, 429-422-201, rejected",
    "POST, 401-407-201, 201",
    "POST, 401-409, rejected",
    "POST, 403-201, rejected",
    "DELETE, 504-404-204, 204",
    "GET, 504-404-200, rejected",
    "GET, 504-409-200, 200"
  })
  void responseIsClassifiedByTheEarlierAttempts(String method, String script, String expected) {
    deliver(clients -> ship(clients, method, script));
    assertThat(results).containsExactly(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "504-409-201, SUCCEEDED",
    "504-409, UNKNOWN",
    "504-422-201, UNKNOWN",
    "504-415-201, UNKNOWN",
    "409, REJECTED"
  })
  void limitedStepRetriesAConflictUntilItsLimit(String script, StepOutcome expected) {
    deliver(
        clients ->
            StepOutcome.of(
                send(
                    clients.external("partner").step("ship", StepLimit.attempts(3)),
                    "POST",
                    script)));
    assertThat(results).containsExactly(expected);
  }

  @Test
  void startedAttemptOutlastsTheNode() {
    deliver(
        clients ->
            deliveries.get() == 1
                ? ship(clients, "POST", "504-409-201")
                : failedFuture(new IOException("down")));
    MeshNode first = mesh.nodes().get(0);
    mesh.start();
    mesh.drain(first);
    handler = clients -> ship(clients, "POST", "504-409-201");
    mesh.advanceThroughOutage(Duration.ofMinutes(5));
    assertThat(results).containsExactly("201");
  }

  @ParameterizedTest
  @CsvSource({"none-409-201, 201", "none-422-201, rejected"})
  void onlyAConflictIsRetriedAfterAnAttemptWithoutAnOutcome(String script, String expected) {
    deliver(
        clients -> {
          CompletionStage<Object> call = ship(clients, "POST", script);
          return deliveries.get() > 1
              ? call
              : unanswered.thenCompose(
                  held -> failedFuture(new IOException("The delivery has ended")));
        });
    get(unanswered).close();
    assertThat(results).containsExactly(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"504-422", "504-409"})
  void operatorAcceptsARejectionAfterAStartedAttempt(String script) {
    deliver(clients -> ship(clients, "POST", script));
    assertThat(results).isEmpty();
    assertThat(parkedError()).contains(UNKNOWN, "meshctl consumers reevaluate", "HTTP 4");
    reevaluate();
    assertThat(results).containsExactly("rejected");
  }

  @Test
  void operatorDoesNotAcceptARejectionThatTheErrorHasNotShown() {
    deliver(clients -> ship(clients, "POST", "504"));
    handler = clients -> ship(clients, "POST", "409");
    reevaluate();
    assertThat(results).isEmpty();
    assertThat(parkedError()).contains(UNKNOWN);
  }

  @Test
  void errorReplyAfterAStartedAttemptIsNoRejection() {
    deliver(
        clients ->
            recovering(
                clients.client(DESK).step("ship").askWithStatus(Reserve::new, "fail-reject")));
    assertThat(parkedError()).contains(UNKNOWN, "sold out");
    reevaluate();
    assertThat(results).containsExactly("rejected");
  }

  private static void runAsWorkflowStep(ServiceClients clients, EarlierAttempts earlier) {
    requireNonNull(DeliveryStep.scopeOf(clients.client(DESK)))
        .runWorkflowStep(earlier, "key-1", "delivery-1", "ship");
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, POST, 409, REJECTED YES",
    "UNRECORDED, POST, 409, IDEMPOTENCY_KEY_IN_USE MAYBE",
    "UNRECORDED, POST, 422, REJECTED YES",
    "STARTED, POST, 422, STEP_ABANDONED MAYBE",
    "STARTED, GET, 404, REJECTED YES",
    "NONE, POST, 401, BAD_CREDENTIALS NO",
    "NONE, POST, 429, OVERLOADED NO"
  })
  void workflowStepIsClassifiedByTheGivenAttempts(
      EarlierAttempts earlier, String method, String script, String expected) {
    deliver(
        clients -> {
          runAsWorkflowStep(clients, earlier);
          return send(clients.external("partner").step("ship"), method, script)
              .handle((reply, thrown) -> (MeshFailure) StageFailures.unwrap(thrown))
              .thenApply(failure -> failure.code().name() + " " + failure.started());
        });
    assertThat(results).containsOnly(expected);
  }

  @ParameterizedTest
  @CsvSource({"429, send fewer requests", "500, external service's log", "409, earlier request"})
  void adviceIsAboutTheExternalServiceInsteadOfActors(String script, String advice) {
    deliver(
        clients -> {
          runAsWorkflowStep(clients, EarlierAttempts.UNRECORDED);
          return send(clients.external("partner").step("ship"), "POST", script)
              .handle((reply, thrown) -> StageFailures.unwrap(thrown).toString());
        });
    assertThat(results)
        .isNotEmpty()
        .allSatisfy(
            message ->
                assertThat(message.toString())
                    .contains(advice)
                    .doesNotContain(" actor", "instance", "entity"));
  }

  @Test
  void workflowStepStoresNoResponseAndSendsStableKeys() {
    deliver(
        clients -> {
          runAsWorkflowStep(clients, EarlierAttempts.NONE);
          ExternalClient client = clients.external("partner");
          String script = "201-503-201";
          return send(client.step("ship"), "POST", script)
              .thenCompose(shipped -> send(client.step("label"), "POST", script))
              .thenCompose(
                  labeled ->
                      client
                          .step("own")
                          .send("/201", request -> request.header("Idempotency-Key", "own")));
        });
    String derived = calls.get(1);
    assertThat(derived).isNotIn("", "key-1");
    assertThat(calls).startsWith("key-1", derived, "key-1", derived, "own");
  }
}
