package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPENSATED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPENSATING;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPLETED;
import static io.actormesh.test.Stages.get;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.workflows.OrderProcess.Approval;
import io.actormesh.durable.workflows.OrderProcess.Order;
import io.actormesh.runtime.node.SignalOutcome;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus;
import io.actormesh.testkit.MeshCluster;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs an order process on two nodes under the test clock, from Java and over HTTP. */
@Tag("full")
class WorkflowTest {

  private static final OrderProcess PROCESS = new OrderProcess();
  private static final Workflow<Order> ORDERS = PROCESS.builder("orders").build();
  private static final Approval ANN = new Approval("ann");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static MeshCluster mesh;

  private final String id = UUID.randomUUID().toString();
  private WorkflowClient<Order> orders;

  @BeforeEach
  void createClient() {
    orders = ORDERS.client(mesh);
  }

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(
                """
                actormesh.services.orders {
                  deadline = 30 s
                  access.rules = [{ deny = ["identity:eve"], operations = [signal-approval] }]
                }
                """)
            .each((node, index) -> node.host(ORDERS).expose(ORDERS))
            .start();
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
  }

  @AfterEach
  void repair() {
    PROCESS.before.clear();
  }

  private WorkflowStatus<Order> status() {
    return get(orders.status(id)).orElseThrow();
  }

  private void awaitStep(String step) {
    await().atMost(TIMEOUT).until(() -> status().step().equals(Optional.of(step)));
  }

  private void startAndAwaitApproval() {
    get(orders.start(id, Order.of("tea")));
    awaitStep("approval");
  }

  private void fail(String action, RuntimeException failure) {
    PROCESS.before.put(
        id + " " + action,
        () -> {
          throw failure;
        });
  }

  private CountDownLatch hold(String action) {
    CountDownLatch release = new CountDownLatch(1);
    PROCESS.before.put(id + " " + action, () -> release.await(60, TimeUnit.SECONDS));
    return release;
  }

  private void assertEnds(WorkflowStatus.Phase phase, String... effects) {
    assertThat(get(orders.result(id, TIMEOUT)).phase()).isEqualTo(phase);
    assertThat(PROCESS.effectsOf(id)).containsExactly(effects);
  }

  @Test
  void instanceRunsItsStepsOnceAndExpiresAfterItsRetention() {
    startAndAwaitApproval();
    assertThat(get(orders.start(id, Order.of("tea"))).step()).contains("approval");
    assertThatThrownBy(() -> get(orders.start(id, Order.of("coffee"))))
        .hasMessageContaining("another state: Order.sku");

    mesh.advance(ofDays(2));
    assertThat(get(orders.signal(id, "approval", ANN))).isEqualTo(SignalOutcome.ACCEPTED);
    assertThat(status().step()).contains("cooling-off");
    assertThatThrownBy(() -> get(orders.result(id, Duration.ofMillis(10))))
        .hasMessageContaining("has not finished");
    mesh.advance(ofHours(1));

    assertEnds(COMPLETED, "reserve", "charge", "ship");
    assertThat(status().state().notes()).containsExactly("charged", "approved by ann");
    assertThat(get(orders.cancel(id, "too late")).orElseThrow().phase()).isEqualTo(COMPLETED);

    mesh.advance(ofDays(30));
    assertThat(get(orders.status(id))).isEmpty();
    assertThatThrownBy(() -> get(orders.result(id, TIMEOUT))).hasMessageContaining("has expired");
    get(orders.start(id, Order.of("coffee")));
    awaitStep("approval");
  }

  @Test
  void earlySignalIsKeptAndItsSenderLearnsEveryOtherOutcome() {
    assertThat(get(orders.signal(id, "approval", ANN))).isEqualTo(SignalOutcome.NOT_STARTED);
    CountDownLatch charge = hold("charge");
    get(orders.start(id, Order.of("tea")));

    assertThat(get(orders.signal(id, "approval", ANN))).isEqualTo(SignalOutcome.ACCEPTED);
    assertThat(get(orders.signal(id, "approval", ANN))).isEqualTo(SignalOutcome.ACCEPTED);
    assertThat(get(orders.signal(id, "approval", new Approval("bob"))))
        .isEqualTo(SignalOutcome.CONFLICT);
    charge.countDown();

    awaitStep("cooling-off");
    assertThat(status().state().notes()).containsExactly("charged", "approved by ann");
    assertThatThrownBy(() -> orders.signal(id, "approval", "yes"))
        .hasMessageContaining("expected: one of [approval with");
  }

  @Test
  void signalThatCannotBeMergedFailsItsSenderAndCanBeCorrected() {
    startAndAwaitApproval();

    assertThatThrownBy(() -> get(orders.signal(id, "approval", new Approval(""))))
        .hasMessageContaining("the name is empty");
    assertThat(get(orders.signal(id, "approval", ANN))).isEqualTo(SignalOutcome.ACCEPTED);
  }

  @Test
  void timeoutCompensatesInReverseOrder() {
    startAndAwaitApproval();
    mesh.advance(ofDays(3).plusMinutes(1));

    assertEnds(COMPENSATED, "reserve", "charge", "refund", "release");
    assertThat(status().reason()).contains("approval: no signal within PT72H");
    assertThat(get(orders.signal(id, "approval", ANN))).isEqualTo(SignalOutcome.TOO_LATE);
  }

  @Test
  void rejectedStepIsNotCompensatedButTheEarlierOnesAre() {
    fail("charge", new StatusReply.ErrorMessage("card declined"));
    get(orders.start(id, Order.of("tea")));

    assertEnds(COMPENSATED, "reserve", "release");
    assertThat(status().reason()).contains("charge: card declined");
  }

  @Test
  void signalCanRejectAndACompensationIsRetriedEvenAfterARejection() {
    fail("refund", new StatusReply.ErrorMessage("try tomorrow"));
    startAndAwaitApproval();
    get(orders.signal(id, "approval", new Approval("nobody")));
    mesh.advanceThroughOutage(ofHours(1));
    assertThat(status().phase()).isEqualTo(COMPENSATING);

    repair();
    mesh.advance(ofMinutes(2));
    assertEnds(COMPENSATED, "reserve", "charge", "refund", "release");
  }

  @Test
  void stepWithAnUnknownOutcomeGivesUpAndIsSettled() {
    fail("charge", new IllegalStateException("connection reset"));
    get(orders.start(id, Order.of("tea")));
    awaitStep("charge");
    mesh.advanceThroughOutage(ofMinutes(9));
    assertThat(status().step()).contains("charge");

    mesh.advanceThroughOutage(ofMinutes(3));
    assertEnds(COMPENSATED, "reserve", "void", "release");
    assertThat(status().reason().orElseThrow()).isEqualTo("charge: gave up after PT10M");
  }

  @Test
  void rejectionThatAnActionThrowsAfterAFailedAttemptIsSettled() {
    AtomicInteger attempts = new AtomicInteger();
    PROCESS.before.put(
        id + " charge",
        () -> {
          throw attempts.incrementAndGet() == 1
              ? new IllegalStateException("read timed out")
              : new StatusReply.ErrorMessage("duplicate payment");
        });
    get(orders.start(id, Order.of("tea")));

    assertEnds(COMPENSATED, "reserve", "void", "release");
  }

  @Test
  void suchARejectionDoesNotCompensateAStepWithoutALimit() {
    AtomicInteger attempts = new AtomicInteger();
    PROCESS.before.put(
        id + " reserve",
        () -> {
          throw attempts.incrementAndGet() == 1
              ? new IllegalStateException("read timed out")
              : new StatusReply.ErrorMessage("already reserved");
        });
    get(orders.start(id, Order.of("tea")));

    await().atMost(TIMEOUT).until(() -> attempts.get() > 2);
    assertThat(status().step()).contains("reserve");
    repair();
    awaitStep("approval");
  }

  @Test
  void cancellationEndsAWaitImmediately() {
    startAndAwaitApproval();
    get(orders.cancel(id, "changed my mind"));

    assertEnds(COMPENSATED, "reserve", "charge", "refund", "release");
    assertThat(status().reason()).contains("canceled: changed my mind");
  }

  @Test
  void cancellationWaitsForTheOutcomeOfARunningStep() {
    CountDownLatch entered = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    PROCESS.before.put(
        id + " reserve",
        () -> {
          entered.countDown();
          return release.await(60, TimeUnit.SECONDS);
        });
    get(orders.start(id, Order.of("tea")));
    await().atMost(TIMEOUT).until(() -> entered.getCount() == 0);

    assertThat(get(orders.cancel(id, "oops")).orElseThrow().step()).contains("reserve");
    assertThat(get(orders.signal(id, "approval", ANN))).isEqualTo(SignalOutcome.TOO_LATE);
    release.countDown();

    assertEnds(COMPENSATED, "reserve", "release");
  }

  @Test
  void eachSignalHasItsOwnAccessRules() {
    WorkflowClient<Order> eve = ORDERS.client(mesh.as("eve"));
    get(eve.start(id, Order.of("tea")));

    assertThatThrownBy(() -> get(eve.signal(id, "approval", ANN)))
        .hasMessageContaining("MESH-FORBIDDEN");
  }

  private CompletableFuture<HttpResponse<String>> send(String method, String path, String body) {
    return HttpClient.newHttpClient()
        .sendAsync(
            HttpRequest.newBuilder(
                    mesh.uri(
                        path.startsWith("/") ? path : "/orders/" + id + path.replace(' ', '/')))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }

  private int statusOf(String method, String path, String body) {
    return get(send(method, path, body)).statusCode();
  }

  @Test
  void httpClientStartsSignalsQueriesCancelsAndAwaits() {
    assertThat(statusOf("GET", "", "")).isEqualTo(404);
    assertThat(statusOf("GET", " result", "")).isEqualTo(404);
    assertThat(statusOf("POST", " cancel", "")).isEqualTo(404);
    assertThat(statusOf("POST", " signals approval", "{\"by\":\"ann\"}")).isEqualTo(404);
    assertThat(statusOf("PUT", "", "{\"sku\":7,\"colour\":\"red\"}")).isEqualTo(400);
    assertThat(statusOf("PUT", "", "{\"sku\":\"tea\"}")).isEqualTo(202);
    assertThat(statusOf("PUT", "", "{\"sku\":\"coffee\"}")).isEqualTo(409);
    // A move of the instance's partition breaks the stream, and the manual advises a repeat.
    var result =
        send("GET", " result", "").exceptionallyCompose(moved -> send("GET", " result", ""));

    assertThat(statusOf("POST", " signals approval", "{\"who\":\"ann\"}")).isEqualTo(400);
    assertThat(statusOf("POST", " signals approval", "{\"by\":\"ann\"}")).isEqualTo(204);
    assertThat(statusOf("POST", " signals approval", "{\"by\":\"bob\"}")).isEqualTo(409);
    awaitStep("cooling-off");
    assertThat(get(send("GET", "", "")).body())
        .contains(
            "\"phase\":\"RUNNING\"", "\"step\":\"cooling-off\"", "\"state\":{\"sku\":\"tea\"");
    assertThat(statusOf("POST", " cancel", "{\"reason\":\"no\"}")).isEqualTo(200);

    assertThat(get(result).body()).contains("\"phase\":\"COMPENSATED\"", "canceled: no");
    assertThat(statusOf("POST", "/orders/report", "{}")).isIn(404, 405);
    assertThat(get(send("GET", "/openapi.json", "")).body())
        .contains("/orders/{id}/signals/approval", "\"Approval\"");
  }
}
