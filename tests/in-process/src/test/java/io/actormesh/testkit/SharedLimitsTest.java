package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.memory.DefaultLimits;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.Workshop.Command;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a holder leaves capacity to the others. Node 0 calls the services of node 1. */
@Tag("full")
@MeshTest(
    nodes = 2,
    config =
        """
    # The default limits of the ingress follow the number of connections.
    actormesh.ingress.max-connections = 1400
    actormesh.services.default.deadline = 60 s
    actormesh.services.narrow.throttle.instance-in-flight = 20
    """)
class SharedLimitsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Workshop WORKSHOP = new Workshop();
  private final HttpClient http = HttpClient.newHttpClient();

  private static ServiceContract<Command> contract(String name) {
    return ServiceContract.of(name, Command.class);
  }

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    for (String name : List.of("shop", "other", "narrow")) {
      if (index == 1) {
        node.host(contract(name), WORKSHOP::create);
      } else {
        node.expose(
            contract(name),
            routes ->
                routes
                    .get("/" + name + "/count/{key}", Workshop.Count.class)
                    .get("/" + name + "/wait/{key}/{value}", Workshop.Direct.class)
                    .get("/" + name + "/watch/{key}", Workshop.Watch.class));
      }
    }
    if (index == 1) {
      node.host(contract("carts"), Placement.keyed("key"), key -> WORKSHOP.create());
    }
  }

  @AfterEach
  void release() {
    WORKSHOP.release();
  }

  private static HttpRequest get(int port, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .timeout(TIMEOUT)
        .build();
  }

  /** Starts calls that wait, in small batches, until one is rejected. Returns that call. */
  private static <T> CompletableFuture<T> fill(Supplier<CompletableFuture<T>> call) {
    while (true) {
      int expected = WORKSHOP.waiting.size() + 100;
      List<CompletableFuture<T>> batch = Stream.generate(call).limit(100).toList();
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(2))
          .until(
              () ->
                  WORKSHOP.waiting.size() + batch.stream().filter(CompletableFuture::isDone).count()
                      == expected);
      if (WORKSHOP.waiting.size() < expected) {
        return batch.stream().filter(CompletableFuture::isDone).findFirst().orElseThrow();
      }
    }
  }

  private static void assertServed(ServiceClient<Command> client, String key) {
    assertThat(client.<Integer>ask(r -> new Workshop.Count(key, r))).succeedsWithin(TIMEOUT);
  }

  @Test
  void hungOperationLeavesCallerAndInstancePermits(MeshCluster mesh) {
    ServiceClient<Command> remote = mesh.node(0).asService().client(contract("shop"));
    ServiceClient<Command> local = mesh.node(1).asService().client(contract("shop"));

    assertThat(fill(() -> remote.<Integer>ask(r -> new Workshop.Direct("a", 1, r))))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withMessageContaining("shop/direct holds");
    assertThat(fill(() -> local.<Integer>ask(r -> new Workshop.Direct("a", 1, r))))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withMessageContainingAll("throttle.instance-in-flight", "shop/direct holds");

    assertThat(WORKSHOP.waiting).hasSizeGreaterThan(DefaultLimits.JVM.calls() * 3 / 4);
    assertServed(remote, "a");
    assertServed(local.withPriority(Priority.SHEDDABLE), "a");
    assertServed(remote.withPriority(Priority.SHEDDABLE), "a");
  }

  @Test
  void hungOperationLeavesIngressPermitsOnTheSameConnection(MeshCluster mesh) throws Exception {
    int port = mesh.node(0).httpPort().orElseThrow();
    assertThat(http.send(get(port, "/shop/count/a"), BodyHandlers.discarding()).version())
        .isEqualTo(HttpClient.Version.HTTP_2);

    HttpResponse<String> rejected =
        fill(() -> http.sendAsync(get(port, "/shop/wait/a/1"), BodyHandlers.ofString())).join();

    assertThat(rejected.body()).contains("MESH-INGRESS-LIMIT", "shop/direct holds");
    assertThat(WORKSHOP.waiting).hasSizeGreaterThanOrEqualTo(1024);
    for (String path : List.of("/shop/count/a", "/other/count/a")) {
      assertThat(http.send(get(port, path), BodyHandlers.discarding()).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void streamsOfOneServiceLeaveRoomForAnother(MeshCluster mesh) throws Exception {
    int port = mesh.node(0).httpPort().orElseThrow();
    List<HttpResponse<InputStream>> responses = new ArrayList<>();
    try {
      do {
        responses.add(http.send(get(port, "/shop/watch/a"), BodyHandlers.ofInputStream()));
      } while (responses.get(responses.size() - 1).statusCode() == 200);
      assertThat(responses).hasSizeGreaterThan(1024);
      assertThat(responses.get(responses.size() - 1).body().readAllBytes())
          .asString()
          .contains("MESH-STREAM-LIMIT", "shop/watch holds");

      responses.add(0, http.send(get(port, "/other/watch/a"), BodyHandlers.ofInputStream()));

      assertThat(responses.get(0).statusCode()).isEqualTo(200);
    } finally {
      for (var response : responses) {
        response.body().close();
      }
    }
  }

  @Test
  void checkAndMetricsNameAHungKey(MeshCluster mesh) throws Exception {
    ServiceClient<Command> carts = mesh.node(0).asService().client(contract("carts"));
    assertServed(carts, "hot");
    Supplier<CompletableFuture<Integer>> hot =
        () -> carts.ask(r -> new Workshop.Direct("hot", 1, r));
    int admin = mesh.node(1).adminPort();

    await()
        .atMost(TIMEOUT.dividedBy(3))
        .untilAsserted(
            () -> {
              assertThat(fill(hot)).isCompletedExceptionally();
              assertThat(http.send(get(admin, "/mesh/v1/check"), BodyHandlers.ofString()).body())
                  .contains(
                      "CHECK-CAPACITY",
                      "key 'hot' of carts holds at least 1024",
                      "key 'hot' of carts/direct");
            });

    assertThat(http.send(get(admin, "/metrics"), BodyHandlers.ofString()).body())
        .containsPattern("mesh_limit_held\\{limit=\"keyed.calls-per-key\".*service=\"carts\"")
        .doesNotContain("\"hot\"");
    assertServed(carts, "cold");
  }

  @Test
  void configuredInstanceLimitQueuesTheCallsOfOperationsThatReply(MeshCluster mesh) {
    ServiceClient<Command> narrow = mesh.node(0).asService().client(contract("narrow"));
    assertServed(narrow, "a");

    List<CompletableFuture<Integer>> calls =
        Stream.<CompletableFuture<Integer>>generate(
                () -> narrow.ask(r -> new Workshop.Direct("a", 1, r)))
            .limit(40)
            .toList();
    for (int round = 0; round < 2; round++) {
      await().until(() -> WORKSHOP.waiting.size() == 20);
      WORKSHOP.release();
    }

    calls.forEach(call -> assertThat(call).succeedsWithin(TIMEOUT));
  }

  @Test
  void configuredInstanceLimitRejectsTheCallsOfAHungOperation(MeshCluster mesh) {
    ServiceClient<Command> narrow = mesh.node(0).asService().client(contract("narrow"));
    Duration hang = Duration.ofSeconds(3);
    CompletableFuture<Integer> first =
        narrow.withDeadline(hang).ask(r -> new Workshop.Indexed("a", 1, r));
    // The operation hangs from the start of this call, which a busy node delays.
    await().during(hang).atMost(TIMEOUT).until(() -> WORKSHOP.waiting.size() == 1);
    assertThat(first).failsWithin(TIMEOUT);
    assertServed(narrow, "a");

    assertThat(
            fill(
                () ->
                    narrow
                        .withDeadline(Duration.ofSeconds(10))
                        .<Integer>ask(r -> new Workshop.Indexed("a", 1, r))))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withMessageContaining("narrow/indexed holds");

    assertThat(WORKSHOP.waiting).hasSizeLessThan(20);
    assertServed(narrow, "a");
  }

  @Test
  void largeRequestsToAHungOperationHaveBoundedMemory(MeshCluster mesh) {
    ServiceClient<Command> other = mesh.node(0).asService().client(contract("other"));
    String large = "x".repeat(1 << 20);
    List<CompletableFuture<Integer>> calls = new ArrayList<>();
    for (int i = 0; i < 1024 + 2 * DefaultLimits.JVM.callBytes() / large.length(); i++) {
      String text = i < 1024 ? "" : large;
      calls.add(other.ask(r -> new Workshop.Direct(text, 1, r)));
    }

    assertThat(calls.get(calls.size() - 1))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withMessageContaining("bytes; other/direct holds");
    assertServed(other, large);
    await()
        .atMost(TIMEOUT)
        .until(
            () -> {
              WORKSHOP.release();
              return calls.stream().allMatch(CompletableFuture::isDone);
            });
  }
}
