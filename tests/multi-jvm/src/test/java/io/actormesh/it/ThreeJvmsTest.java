package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.it.Numbers.Counted;
import io.actormesh.it.Numbers.Weight;
import io.actormesh.it.Probe.Echoed;
import io.actormesh.it.Probe.Served;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a mesh of three forked JVMs, one with the ingress and two with the service. The test JVM
 * joins as a caller.
 */
@JvmMeshTest(ProbeNode.class)
@StartsJvms
class ThreeJvmsTest {

  private static final long MIB = 1024 * 1024;

  /**
   * The maximum number of 1 KB elements produced ahead of the consumer. Most of them are held in
   * kernel socket buffers.
   */
  private static final long MAX_READ_AHEAD = 10_000;

  private static List<JvmNode> nodes = List.of();
  private static MeshNode driver;

  @BeforeAll
  static void start(JvmMesh mesh) {
    nodes =
        Driver.start(
            mesh,
            mesh.node("ingress")
                .env("MESH_SERVICES", "relay")
                // Disable slow start, so that a node that was unhealthy in one test immediately
                // receives its full share of calls in the next test.
                .jvm("-Dactormesh.services.probe.balance.slow-start.window=0s"),
            mesh.node("left").env("MESH_SERVICES", "probe,numbers").env("MESH_ZONE", "left"),
            mesh.node("right")
                .env("MESH_SERVICES", "probe")
                .env("MESH_ZONE", "right")
                .env(ProbeNode.FLAPPING_HEALTH_CHECK, "yes")
                .jvm(
                    "-Dactormesh.services.probe.health.interval=100ms",
                    "-Dactormesh.services.probe.health.healthy-threshold=1"));
    driver = Driver.join(mesh);
  }

  @AfterAll
  static void stop() throws Exception {
    Driver.kill(driver);
  }

  private static URI ingress(String path) {
    return nodes.get(0).uri(path);
  }

  private static ServiceClient<Probe.Command> probe() {
    return driver.asService().client(Probe.CONTRACT);
  }

  @Test
  void httpRequestIsServedByRemoteNodes() throws IOException {
    String text = "Grüße, \\\"Ann\\\" \\u2028 – 漢字";
    Set<String> bodies = new TreeSet<>();
    // The second node may still be recovering from the failed health checks of another test.
    await()
        .atMost(Duration.ofSeconds(20))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .until(
            () -> {
              Http.Response response =
                  Http.post(
                      ingress("/probe/echo"),
                      "{\"text\":\"" + text + "\",\"number\":-7,\"tags\":[\"a\",\"\"]}");
              assertThat(response.status()).isEqualTo(200);
              assertThat(response.headers()).containsEntry("content-type", "application/json");
              bodies.add(response.body().replace("\u2028", "\\u2028"));
              return bodies.size() == 2;
            });
    assertThat(bodies)
        .containsExactlyInAnyOrder(
            "{\"text\":\"" + text + "\",\"number\":-7,\"tags\":[\"a\",\"\"],\"servedBy\":\"left\"}",
            "{\"text\":\""
                + text
                + "\",\"number\":-7,\"tags\":[\"a\",\"\"],\"servedBy\":\"right\"}");
  }

  @Test
  void nestedCallIsServedByRemoteNode() throws IOException {
    Http.Response response = Http.post(ingress("/relay/pass"), "{\"millis\":1}");
    assertThat(response.body()).matches("\\{\"by\":\"(left|right)\",\"failure\":\"\"}");
  }

  @Test
  @Tag("extended")
  void pausedHttpClientLosesNothingAndUsesLittleMemory() throws Exception {
    Weight ingressBefore = ingressMemoryUsage();
    Weight producerBefore = producerMemoryUsage();
    try (NumbersReader reader = new NumbersReader(ingress("/numbers/count"))) {
      reader.request(100_000, 1_000);
      reader.readTo(10_000);

      await()
          .during(Duration.ofSeconds(3))
          .atMost(Duration.ofSeconds(60))
          .pollInterval(Duration.ofSeconds(1))
          .until(
              () ->
                  producerMemoryUsage().made() - producerBefore.made() <= 10_000 + MAX_READ_AHEAD);
      Weight producer = producerMemoryUsage();
      System.out.println(
          "RESULT elements produced ahead of a paused HTTP client: "
              + (producer.made() - producerBefore.made() - 10_000));
      assertSmallMemoryGrowth(ingressBefore, ingressMemoryUsage());
      assertSmallMemoryGrowth(producerBefore, producer);

      reader.readTo(100_000);
      assertThat(reader.isAtEnd()).isTrue();
    }
    assertThat(producerMemoryUsage().made() - producerBefore.made()).isEqualTo(100_000);
  }

  @Test
  @Tag("extended")
  void streamsAreLimitedToByteRatePerConsumer() throws Exception {
    URI policy = nodes.get(0).adminUri("/mesh/v1/policies/numbers");
    assertThat(Http.put(policy, "throttle.byte-rate = 1 MiB").status()).isEqualTo(200);
    long startNanos = System.nanoTime();
    // Each of the two consumers gets a burst of 1 MiB and then 1 MiB per second.
    CompletableFuture<Long> service = readAsService(3 * 1024);
    try (NumbersReader reader = new NumbersReader(ingress("/numbers/count"))) {
      reader.request(3 * 1024, 1024);
      reader.readTo(3 * 1024);
      assertThat(reader.isAtEnd()).isTrue();
    }
    Duration client = Duration.ofNanos(System.nanoTime() - startNanos);
    Duration caller = Duration.ofNanos(service.get(20, SECONDS) - startNanos);
    System.out.printf(
        "RESULT 3 MiB at 1 MiB/s: ingress client %d ms, service client %d ms%n",
        client.toMillis(), caller.toMillis());
    // The lower bound is the rate limit itself, so a slow machine cannot violate it.
    assertThat(client).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
    assertThat(caller).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
    assertThat(Http.put(policy, "{}").status()).isEqualTo(200);
  }

  /**
   * Reads a stream of 1 KiB elements through a service client and returns the completion time in
   * nanoseconds.
   */
  private static CompletableFuture<Long> readAsService(long last) throws Exception {
    return driver
        .asService()
        .client(Numbers.CONTRACT)
        .<Source<Counted, NotUsed>>ask(r -> new Numbers.Count(last, 1024, false, r))
        .get(20, SECONDS)
        .runWith(Sink.ignore(), driver.system())
        .thenApply(done -> System.nanoTime())
        .toCompletableFuture();
  }

  private static void assertSmallMemoryGrowth(Weight before, Weight now) {
    long heap = now.heapBytes() - before.heapBytes();
    long direct = now.directBytes() - before.directBytes();
    System.out.printf(
        "RESULT memory growth on %s in KiB: heap %d, direct buffers %d%n",
        now.of(), heap >> 10, direct >> 10);
    assertThat(heap).isLessThan(16 * MIB);
    assertThat(direct).isLessThan(32 * MIB);
  }

  private static Weight ingressMemoryUsage() throws Exception {
    return driver.asService().client(Relay.CONTRACT).<Weight>ask(Relay.Weigh::new).get(20, SECONDS);
  }

  private static Weight producerMemoryUsage() throws Exception {
    return driver
        .asService()
        .client(Numbers.CONTRACT)
        .<Weight>ask(Numbers.Weigh::new)
        .get(20, SECONDS);
  }

  @Test
  @Tag("extended")
  void everyPolicyKindTakesEffectUnderLoadWithoutLosingCalls() throws Exception {
    URI policies = nodes.get(0).adminUri("/mesh/v1/policies/probe");
    URI metrics = URI.create("http://127.0.0.1:" + driver.adminPort() + "/metrics");
    ClosedLoopLoad load = ClosedLoopLoad.start(6, () -> echo().thenApply(Echoed::servedBy));
    for (PolicyKind kind :
        PolicyKind.all(
            metrics, nodes.get(1).adminUri("/metrics"), nodes.get(2).adminUri("/metrics"))) {
      double[] millis = kind.applyAndRevert(policies);
      System.out.printf(
          "RESULT %s policy: applied on all nodes after %.0f ms, visible in metrics after %.0f"
              + " ms%n",
          kind.name(), millis[0], millis[1]);
    }

    PolicyKind.awaitHealthy(nodes.get(2).adminUri("/metrics"));

    assertThat(Http.put(policies, "access.rules = [{ deny = [\"service:relay\"] }]").status())
        .isEqualTo(200);
    assertThat(Http.post(ingress("/relay/pass"), "{\"millis\":1}").body())
        .contains("MESH-FORBIDDEN");
    assertThat(Http.put(policies, "{}").status()).isEqualTo(200);
    assertThat(Http.post(ingress("/relay/pass"), "{\"millis\":1}").body())
        .contains("\"failure\":\"\"");

    assertThat(load.stop()).isNotEmpty().allMatch(ClosedLoopLoad.Sample::ok);
  }

  @Test
  @Tag("extended")
  void reportedCallCountsMatchActualCalls() throws Exception {
    List<URI> pages =
        Stream.concat(
                nodes.stream().map(node -> node.adminUri("/metrics")),
                Stream.of(URI.create("http://127.0.0.1:" + driver.adminPort() + "/metrics")))
            .toList();
    URI graph = nodes.get(2).adminUri("/mesh/v1/graph");
    URI page = nodes.get(1).adminUri("/mesh/v1/services/probe");
    Map<String, Long> exported = CallCounts.fromMetrics(pages, "probe");
    Map<String, Long> graphCounts = CallCounts.fromGraph(graph, "probe");
    Map<String, Long> pageCounts = CallCounts.fromServiceDetails(page);
    // The metrics, the call graph and the service details must report the same call counts, both
    // before and after the calls below.
    assertThat(graphCounts).isEqualTo(exported);
    assertThat(pageCounts).isEqualTo(CallCounts.sumOverCallers(exported));

    Map<String, Long> actual = new ConcurrentHashMap<>(callByHttp());
    callAsActor().forEach((key, count) -> actual.merge(key, count, Long::sum));

    Map<String, Long> expected = new TreeMap<>(exported);
    actual.forEach((key, count) -> expected.merge(key, count, Long::sum));
    // Poll, because a call is counted in the metrics only after its future has completed.
    await()
        .atMost(Duration.ofSeconds(10))
        .untilAsserted(
            () -> assertThat(CallCounts.fromMetrics(pages, "probe")).isEqualTo(expected));
    assertThat(CallCounts.fromGraph(graph, "probe")).isEqualTo(expected);
    assertThat(CallCounts.fromServiceDetails(page)).isEqualTo(CallCounts.sumOverCallers(expected));
    System.out.println(
        "RESULT calls counted identically by the test, /metrics, graph and service page: "
            + actual);
  }

  /**
   * Makes calls through the ingress and counts them by the outcome that the HTTP status indicates.
   */
  private static Map<String, Long> callByHttp() throws IOException {
    Map<String, Long> counts = new TreeMap<>();
    try (Http connection = new Http(ingress("/"))) {
      for (int i = 0; i < 150; i++) {
        Http.Response response = connection.post("/probe/check", "{\"number\":" + i + "}");
        String outcome =
            switch (response.status()) {
              case 200 -> ClosedLoopLoad.OK;
              case 422 -> "MESH-REJECTED";
              default -> throw new AssertionError(response);
            };
        counts.merge(CallCounts.key("ingress@ingress", "check", outcome), 1L, Long::sum);
        // The ingress rejects this malformed request itself, so it is not counted as a call.
        assertThat(connection.post("/probe/check", "{\"nomber\":1}").status()).isEqualTo(400);
      }
    }
    return counts;
  }

  /** Makes calls from the test's node and counts them by the outcome of their futures. */
  private static Map<String, Long> callAsActor() throws Exception {
    Map<String, Long> counts = new ConcurrentHashMap<>();
    // Keep the concurrency low: a call that a full queue rejects is retried and counted at both
    // endpoints.
    for (int i = 0; i < 150; i++) {
      int number = i;
      CompletableFuture.allOf(
              countOutcome(
                  counts,
                  "echo",
                  probe().<Echoed>ask(r -> new Probe.Echo("x", number, List.of(), r))),
              countOutcome(
                  counts, "check", probe().<Served>askWithStatus(r -> new Probe.Check(number, r))))
          .get(30, SECONDS);
    }
    ServiceClient<Probe.Command> shortDeadline = probe().withDeadline(Duration.ofSeconds(2));
    CompletableFuture.allOf(
            Stream.generate(() -> shortDeadline.<Served>ask(r -> new Probe.Work(3_000, r)))
                .limit(4)
                .map(call -> countOutcome(counts, "work", call))
                .toArray(CompletableFuture[]::new))
        .get(30, SECONDS);
    assertThat(counts).containsEntry(CallCounts.key(Driver.NAME, "work", "MESH-DEADLINE"), 4L);
    return counts;
  }

  private static CompletableFuture<?> countOutcome(
      Map<String, Long> counts, String operation, CompletableFuture<?> call) {
    return call.handle(
        (reply, failure) ->
            counts.merge(
                CallCounts.key(
                    Driver.NAME,
                    operation,
                    failure == null ? ClosedLoopLoad.OK : Relay.errorCode(failure)),
                1L,
                Long::sum));
  }

  @Test
  void callbacksRunOnTheNodesThreadsAndDoNotBlockEachOther() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    Set<String> threads = ConcurrentHashMap.newKeySet();
    try {
      // Block more callbacks than there are CPUs, which would exhaust a pool of that size.
      int blocked = 2 * Runtime.getRuntime().availableProcessors() + 1;
      CountDownLatch reached = new CountDownLatch(blocked);
      for (int i = 0; i < blocked; i++) {
        var unused = echo().thenAccept(echoed -> block(reached, release));
      }
      assertThat(reached.await(20, SECONDS)).isTrue();

      // A cold node on a busy machine would shed a part of one large burst.
      for (int round = 0; round < 100; round++) {
        List<CompletableFuture<?>> others = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
          others.add(
              echo()
                  .thenApply(Echoed::servedBy)
                  .thenAccept(by -> threads.add(Thread.currentThread().getName())));
          others.add(echo().thenAcceptAsync(by -> threads.add(Thread.currentThread().getName())));
        }
        CompletableFuture.allOf(others.toArray(CompletableFuture[]::new)).get(20, SECONDS);
      }
    } finally {
      release.countDown();
    }
    // A future that is already complete runs a new callback on the calling thread.
    threads.remove(Thread.currentThread().getName());
    assertThat(threads)
        .isNotEmpty()
        .allMatch(name -> name.matches(Driver.NAME + "-(callback|link)-.*"));
  }

  @Test
  void callbacksMayWaitForOtherCalls() throws Exception {
    List<CompletableFuture<String>> nested = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      nested.add(echo().thenApply(first -> echo().join().servedBy()));
    }
    CompletableFuture.allOf(nested.toArray(CompletableFuture[]::new)).get(20, SECONDS);
    assertThat(nested).allMatch(call -> !call.join().isEmpty());
  }

  private static CompletableFuture<Echoed> echo() {
    return probe().<Echoed>ask(r -> new Probe.Echo("", 0, List.of(), r));
  }

  /**
   * Blocks the current callback thread. Returns immediately on the test thread, which runs the
   * callback if the call has already completed.
   */
  private static void block(CountDownLatch reached, CountDownLatch release) {
    reached.countDown();
    if (!Thread.currentThread().getName().startsWith(Driver.NAME)) {
      return;
    }
    try {
      release.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
