package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPENSATED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPLETED;
import static io.actormesh.test.Stages.get;
import static java.net.http.HttpRequest.BodyPublishers.noBody;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.actormesh.meshctl.CommandEnvironment;
import io.actormesh.meshctl.Meshctl;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStep;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a step which fails or blocks for many instances delays no other instance. */
@Tag("full")
class WorkflowIsolationTest {
  record Order() {}

  private static final Duration PROMPTLY = ofSeconds(10);

  private static void startAll(WorkflowClient<Order> orders, String prefix, int count) {
    IntStream.range(0, count).forEach(i -> get(orders.start(prefix + i, new Order())));
  }

  private static WorkflowStep<Order> post(String path) {
    return (order, run) -> run.external("partner").send(path, request -> request.POST(noBody()));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(ofSeconds(40)).untilAsserted(assertion);
  }

  /** Runs meshctl, and returns its exit code. */
  private static int resolve(MeshCluster mesh, String id) {
    PrintWriter output = new PrintWriter(new StringWriter());
    Map<String, String> variables =
        Map.of("MESHCTL_ADDRESS", "127.0.0.1:" + mesh.node(0).adminPort(), "HOME", "/nowhere");
    return Meshctl.run(
        new CommandEnvironment(
            output, output, InputStream.nullInputStream(), variables, mesh.clock(), false),
        "workflows",
        "resolve",
        "orders",
        id,
        "charge",
        "succeeded",
        "--reason",
        "By hand");
  }

  @Test
  void failingPathOfAPartnerDelaysOnlyTheInstancesThatNeedIt() throws IOException {
    HttpServer partner =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 512);
    AtomicInteger charges = new AtomicInteger();
    partner.createContext(
        "/",
        exchange -> {
          boolean charge = exchange.getRequestURI().getPath().equals("/charge");
          charges.addAndGet(charge ? 1 : 0);
          exchange.sendResponseHeaders(charge ? 503 : 200, -1);
          exchange.close();
        });
    partner.start();
    AtomicInteger reservations = new AtomicInteger();
    Workflow<Order> workflow =
        Workflow.builder("orders", Order.class)
            .step(
                "reserve",
                (order, run) -> {
                  reservations.addAndGet(run.id().startsWith("free") ? 1 : 0);
                  return post("/reserve").run(order, run);
                })
            .step(
                "charge",
                (order, run) ->
                    run.id().startsWith("free")
                        ? completedStage(order)
                        : post("/charge").run(order, run))
            .step("ship", post("/ship"))
            .build();
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                "actormesh.external.partner.endpoints = [{ address = \"127.0.0.1:"
                    + partner.getAddress().getPort()
                    + "\" }]")
            .each((node, index) -> node.host(workflow))
            .start()) {
      WorkflowClient<Order> orders = workflow.client(mesh);
      startAll(orders, "paid", 300);
      eventually(() -> assertThat(charges).hasValueGreaterThan(400));

      startAll(orders, "free", 10);

      for (int i = 0; i < 10; i++) {
        assertThat(get(orders.result("free" + i, PROMPTLY)).phase()).isEqualTo(COMPLETED);
      }
      assertThat(reservations).hasValue(10);
    } finally {
      partner.stop(0);
    }
  }

  @Test
  void blockedStepLetsOtherStepsACancellationAndResolveContinue() throws Exception {
    Semaphore library = new Semaphore(0);
    AtomicInteger interrupts = new AtomicInteger();
    Set<String> blocked = ConcurrentHashMap.newKeySet();
    Set<String> settled = ConcurrentHashMap.newKeySet();
    WorkflowStep<Order> nothing = (order, run) -> completedStage(order);
    BiFunction<String, Duration, Workflow<Order>> blocking =
        (name, limit) ->
            Workflow.builder(name, Order.class)
                .stepTimeout(ofSeconds(2))
                .step("reserve", nothing)
                .step(
                    "charge",
                    (order, run) -> {
                      blocked.add(run.id());
                      try {
                        library.acquire();
                      } catch (InterruptedException ignored) {
                        interrupts.incrementAndGet();
                        library.acquireUninterruptibly();
                      }
                      return completedStage(order);
                    })
                .giveUpAfter(
                    limit,
                    (order, run) -> {
                      settled.add(run.id());
                      return completedStage(order);
                    })
                .step("ship", nothing)
                .build();
    Workflow<Order> workflow = blocking.apply("orders", ofMinutes(10));
    Workflow<Order> urgent = blocking.apply("urgent", ofSeconds(3));
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config("actormesh.node.interrupt-functions-after = 1 s")
            .each((node, index) -> node.host(workflow).host(urgent))
            .start()) {
      try {
        WorkflowClient<Order> orders = workflow.client(mesh);
        var unused =
            get(
                CompletableFuture.allOf(
                    IntStream.range(0, 270)
                        .mapToObj(i -> orders.start("o" + i, new Order()).toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new)));
        eventually(() -> assertThat(interrupts).hasValueGreaterThanOrEqualTo(256));
        List<String> ids = List.copyOf(blocked);

        get(orders.start("new", new Order()));
        eventually(
            () -> assertThat(get(orders.status("new")).orElseThrow().step()).contains("charge"));

        get(orders.cancel(ids.get(0), "Fraud"));
        assertThat(get(orders.result(ids.get(0), PROMPTLY)).phase()).isEqualTo(COMPENSATED);
        assertThat(settled).containsExactly(ids.get(0));

        assertThat(resolve(mesh, ids.get(1))).isZero();
        assertThat(get(orders.result(ids.get(1), PROMPTLY)).phase()).isEqualTo(COMPLETED);

        get(urgent.client(mesh).start("expiring", new Order()));
        assertThat(get(urgent.client(mesh).result("expiring", PROMPTLY)).phase())
            .isEqualTo(COMPENSATED);
        assertThat(blocked).doesNotContain("new");
      } finally {
        library.release(1000);
      }
    }
  }
}
