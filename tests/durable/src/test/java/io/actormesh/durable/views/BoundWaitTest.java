package io.actormesh.durable.views;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.view.View;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the waits for a workflow and for a view end with the request that they serve. */
@MeshTest(nodes = 1)
@Tag("full")
class BoundWaitTest {
  enum Target {
    WORKFLOW,
    VIEW
  }

  record Wait(Target target, boolean inBackground, ActorRef<String> replyTo) {}

  record Row(long balance) {}

  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SOON = Duration.ofSeconds(10);
  private static final ServiceContract<Wait> WAITER = ServiceContract.of("waiter", Wait.class);
  private static final ServiceContract<Wallet.Command> WALLETS = Wallet.contract("wallets");
  private static final Workflow<Row> ORDERS =
      Workflow.builder("orders", Row.class)
          .await("payment", Row.class, Duration.ofDays(1), (old, row) -> row)
          .build();
  private static final View<Row> STUCK =
      View.of("stuck", 1, WALLETS, Row.class)
          .fold(
              Wallet.Booked.class,
              (row, event) -> {
                throw new IllegalStateException("Bug");
              });
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final BlockingQueue<CompletableFuture<?>> WAITS = new LinkedBlockingQueue<>();

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.host(ORDERS)
        .expose(ORDERS)
        .host(WALLETS, Wallet.placement(), id -> new Wallet(WALLETS, id, () -> {}))
        .view(STUCK)
        .route(
            "GET /wait/{target}",
            (request, clients) -> {
              Target target = Target.valueOf(request.pathParameter("target"));
              return HttpResponse.create()
                  .withEntity(start(target, clients).handle((result, failure) -> "ended").join());
            })
        .hostWith(
            WAITER,
            clients ->
                clients
                    .handlers(WAITER)
                    .onAsync(Wait.class, Wait::replyTo, BoundWaitTest::handle)
                    .build());
  }

  private static CompletableFuture<?> start(Target target, ServiceClients clients) {
    CompletableFuture<?> wait =
        target == Target.WORKFLOW
            ? ORDERS.client(clients).result("o", LONG)
            : clients.view(STUCK).awaiting("w", LONG).get("w").toCompletableFuture();
    WAITS.add(wait);
    return wait;
  }

  private static CompletableFuture<String> handle(Wait message, ServiceClients clients) {
    CompletableFuture<?> wait = start(message.target(), clients);
    return message.inBackground()
        ? CompletableFuture.completedFuture("started")
        : wait.thenApply(result -> "done");
  }

  @BeforeEach
  void begin(MeshCluster mesh) {
    WAITS.clear();
    ORDERS.client(mesh).start("o", new Row(0)).join();
    Wallet.book(mesh.client(WALLETS), "w", "", 1).join();
  }

  @ParameterizedTest
  @EnumSource
  void waitEndsAtTheDeadlineOfItsRequest(Target target, MeshCluster mesh) throws Exception {
    var call = ask(mesh.client(WAITER).withDeadline(Duration.ofSeconds(1)), target, false);

    assertFails(WAITS.poll(10, TimeUnit.SECONDS), FailureCode.DEADLINE);
    assertFails(call, FailureCode.DEADLINE);
  }

  @ParameterizedTest
  @EnumSource
  void waitOfAPlainHandlerEndsAtItsDeadline(Target target, MeshCluster mesh) throws Exception {
    var request = HttpRequest.newBuilder(mesh.uri("/wait/" + target)).header("Mesh-Deadline", "1s");
    HTTP.send(request.build(), BodyHandlers.discarding());

    assertFails(WAITS.poll(10, TimeUnit.SECONDS), FailureCode.DEADLINE);
  }

  @ParameterizedTest
  @EnumSource
  void waitEndsWhenTheCallerCancels(Target target, MeshCluster mesh) throws Exception {
    var call = ask(mesh.client(WAITER).withDeadline(LONG), target, false);
    CompletableFuture<?> wait = WAITS.poll(10, TimeUnit.SECONDS);
    call.cancel(false);

    assertFails(wait, FailureCode.CANCELLED);
  }

  @ParameterizedTest
  @EnumSource
  void waitOutlivesAnAnsweredRequest(Target target, MeshCluster mesh) throws Exception {
    ask(mesh.client(WAITER).withDeadline(Duration.ofSeconds(1)), target, true).join();
    CompletableFuture<?> wait = WAITS.take();

    await().during(Duration.ofMillis(1800)).atMost(SOON).until(() -> !wait.isDone());
    wait.cancel(false);
  }

  @Test
  void resultOverHttpEndsWhenTheClientDisconnects(MeshCluster mesh) throws Exception {
    URI uri = mesh.uri("/");
    try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
      socket
          .getOutputStream()
          .write(
              "GET /orders/o/result HTTP/1.1\r\nHost: localhost\r\n\r\n"
                  .getBytes(StandardCharsets.UTF_8));
      for (int i = 0; i < 3; i++) {
        List<String> before = queries(mesh);
        await().atMost(SOON).until(() -> !queries(mesh).equals(before));
      }
    }

    AtomicReference<List<String>> last = new AtomicReference<>();
    await()
        .during(Duration.ofMillis(1200))
        .atMost(SOON)
        .until(
            () -> {
              List<String> now = queries(mesh);
              return now.equals(last.getAndSet(now));
            });
  }

  /** Returns the counters of the workflow's status queries. */
  private static List<String> queries(MeshCluster mesh) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + "/metrics");
    return HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofLines())
        .body()
        .filter(line -> line.contains("_total{") && line.contains("operation=\"status\""))
        .toList();
  }

  private static CompletableFuture<String> ask(
      ServiceClient<Wait> client, Target target, boolean inBackground) {
    return client.<String>ask(replyTo -> new Wait(target, inBackground, replyTo));
  }

  private static void assertFails(CompletableFuture<?> future, FailureCode code) {
    assertThat(future)
        .failsWithin(SOON)
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(
            MeshFailure.class, failure -> assertThat(failure.code()).isEqualTo(code));
  }
}
