package io.actormesh.it.workflows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;

/** The HTTP clients of the orders. They repeat a failed request on another node. */
final class Customers implements AutoCloseable {
  /** The timeout of every wait, which allows for a heavily loaded machine. */
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ExecutorService threads = Executors.newFixedThreadPool(24);
  private final AtomicInteger sent = new AtomicInteger();
  private final JvmMesh mesh;
  private final Partner partner;

  Customers(JvmMesh mesh, Partner partner) {
    this.mesh = mesh;
    this.partner = partner;
  }

  /** Starts the orders in the background, and approves or cancels each according to its kind. */
  CompletableFuture<Void> place(List<String> orders) {
    return CompletableFuture.allOf(
        orders.stream()
            .map(order -> CompletableFuture.runAsync(() -> place(order), threads))
            .toArray(CompletableFuture<?>[]::new));
  }

  private void place(String order) {
    start(order);
    switch (OrderKind.of(order)) {
      case DECLINED, DOWN, NOT_APPROVED -> {}
      case APPROVED_EARLY -> approve(order);
      case CANCELED -> {
        poll().until(() -> partner.attempts(order, "reserve") > 0);
        cancel(order);
      }
      default -> {
        poll().until(() -> partner.attempts(order, "charge") > 0);
        approve(order);
      }
    }
  }

  void start(String order) {
    send("PUT", order, "", "{\"approver\":\"\"}");
  }

  void cancel(String order) {
    send("POST", order, "/cancel", "{\"reason\":\"changed my mind\"}");
  }

  /** Waits until an order is at a step. */
  void awaitStep(String order, String step) {
    poll().alias(order).until(() -> send("GET", order, "", "").path("step").asText().equals(step));
  }

  void approve(String order) {
    send("POST", order, "/signals/approval", "{\"approver\":\"ann\"}");
    partner.onApproved(order);
  }

  /** Waits until an order has finished, and returns its status. */
  JsonNode awaitEnd(String order) {
    return poll()
        .alias(order)
        .until(
            () -> send("GET", order, "", ""),
            status -> List.of("COMPLETED", "COMPENSATED").contains(status.path("phase").asText()));
  }

  private JsonNode send(String method, String order, String suffix, String body) {
    String path = "/" + OrderKind.workflowOf(order) + "/" + order + suffix;
    HttpResponse<String> response =
        poll()
            .alias(method + " " + path)
            .ignoreExceptionsInstanceOf(IOException.class)
            .until(() -> sendOnce(method, path, body), r -> r.statusCode() < 500);
    assertThat(response.statusCode()).as("%s: %s", path, response.body()).isBetween(200, 299);
    try {
      return JSON.readTree(response.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private HttpResponse<String> sendOnce(String method, String path, String body)
      throws IOException, InterruptedException {
    List<JvmNode> nodes = mesh.nodes().stream().filter(JvmNode::alive).toList();
    return http.send(
        HttpRequest.newBuilder(nodes.get(sent.incrementAndGet() % nodes.size()).uri(path))
            .timeout(Duration.ofSeconds(30))
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(body))
            .build(),
        BodyHandlers.ofString());
  }

  static ConditionFactory poll() {
    return await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(100));
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
