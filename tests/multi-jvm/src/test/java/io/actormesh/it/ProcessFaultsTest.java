package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.it.ClosedLoopLoad.Sample;
import io.actormesh.it.KeepAliveLoad.Client;
import io.actormesh.it.KeepAliveLoad.Protocol;
import io.actormesh.it.KeepAliveLoad.Request;
import io.actormesh.it.Probe.Served;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.Draining;
import io.actormesh.runtime.failure.EndpointLost;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceEndpoint;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Pauses, drains and kills node processes under load. The tests share one mesh and run in order of
 * increasing severity, so that each test leaves enough nodes for the next.
 */
@JvmMeshTest(ProbeNode.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("extended")
@StartsJvms
class ProcessFaultsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int WORK_MILLIS = 20;

  /** A policy change waits about 5 s for a paused node, which must not be removed meanwhile. */
  private static final String STABLE_AFTER = "actormesh.cluster.split-brain.stable-after=8s";

  /** The nodes in the test's JVM. */
  private static final List<MeshNode> callers = new ArrayList<>();

  private static JvmNode first;
  private static JvmNode second;
  private static JvmNode third;
  private static MeshNode driver;
  private static NumberStreams streams;

  @BeforeAll
  static void start(JvmMesh mesh) {
    List<JvmNode> nodes =
        Driver.start(mesh, node(mesh, "first"), node(mesh, "second"), node(mesh, "third"));
    first = nodes.get(0);
    second = nodes.get(1);
    third = nodes.get(2);
    driver = startCaller(mesh);
    streams = new NumberStreams(driver);
  }

  private static MeshNode startCaller(JvmMesh mesh) {
    Config config =
        ConfigFactory.parseString(STABLE_AFTER + "\n" + NumberStreams.ROUND_ROBIN)
            .withFallback(ConfigFactory.load("it"));
    MeshNode caller = Driver.start(mesh, ProbeNode.builder(Driver.NAME), "none", config);
    callers.add(caller);
    return caller;
  }

  private static JvmNodeBuilder node(JvmMesh mesh, String name) {
    return mesh.node(name).jvm("-D" + STABLE_AFTER);
  }

  @AfterAll
  static void stop() throws Exception {
    for (MeshNode caller : callers) {
      Driver.kill(caller);
    }
    callers.clear();
    streams.close();
  }

  private static CompletionStage<String> nonIdempotentCall() {
    return driver
        .asService()
        .client(Probe.CONTRACT)
        .<Served>ask(r -> new Probe.Work(WORK_MILLIS, r))
        .thenApply(Served::by);
  }

  private static CompletionStage<String> idempotentCall() {
    return driver
        .asService()
        .client(Probe.CONTRACT)
        .<Served>ask(r -> new Probe.Look(WORK_MILLIS, r))
        .thenApply(Served::by);
  }

  /**
   * Calls the relay service, which calls the probe service. The stage fails if the nested call
   * fails.
   */
  private static CompletionStage<String> relayedCall() {
    ServiceClient<Relay.Command> relay = driver.asService().client(Relay.CONTRACT);
    return relay
        .<Relay.Passed>ask(r -> new Relay.Pass(WORK_MILLIS, r))
        .thenApply(
            passed -> {
              if (!passed.failure().isEmpty()) {
                throw new IllegalStateException(passed.failure());
              }
              return passed.by();
            });
  }

  private static void awaitServers(ClosedLoopLoad load, Predicate<List<String>> servers) {
    long since = System.nanoTime();
    await().atMost(TIMEOUT).until(() -> servers.test(load.servers(since)));
  }

  private static List<Sample> failed(List<Sample> samples) {
    return samples.stream().filter(sample -> !sample.ok()).toList();
  }

  private static void printStats(String format, Object... values) {
    System.out.println("RESULT " + String.format(Locale.ROOT, format, values));
  }

  @Test
  @Order(0)
  void minorityNodeServesCallsButRejectsPolicyChanges() throws Exception {
    URI policy = first.adminUri("/mesh/v1/policies/probe");
    second.sigstop();
    third.sigstop();
    try {
      Http.Response rejected = Http.put(policy, "deadline = 9 s");
      assertThat(rejected.status()).isEqualTo(503);
      assertThat(rejected.body()).contains("MESH-NO-MAJORITY");
      assertThat(idempotentCall().toCompletableFuture().get(20, SECONDS)).isEqualTo("first");
    } finally {
      second.sigcont();
      third.sigcont();
    }
    assertThat(Http.get(policy)).contains("\"revision\" : 0");
    await().atMost(TIMEOUT).until(() -> Http.put(policy, "{}").body().contains("\"4/4\""));
  }

  @Test
  @Order(1)
  void pausedNodeIsReportedAndAppliesPolicyAfterResuming() throws Exception {
    third.sigstop();
    Http.Response partial;
    try {
      partial = Http.put(first.adminUri("/mesh/v1/policies/probe?wait=1s"), "deadline = 8 s");
    } finally {
      third.sigcont();
    }
    assertThat(partial.status()).as(partial.body()).isEqualTo(202);
    assertThat(partial.body())
        .contains("\"applied\" : \"3/4\"")
        .containsPattern("\"third\" : \"(no response yet|unreachable)\"");
    URI late = third.adminUri("/mesh/v1/policies/probe");
    await().atMost(TIMEOUT).until(() -> Http.get(late).contains("\"8 s\""));
  }

  @Test
  @Order(2)
  void pausedNodeReceivesNoNewCallsAndLosesNone() throws Exception {
    ClosedLoopLoad nonIdempotent = ClosedLoopLoad.start(16, ProcessFaultsTest::nonIdempotentCall);
    ClosedLoopLoad idempotent = ClosedLoopLoad.start(16, ProcessFaultsTest::idempotentCall);
    awaitServers(nonIdempotent, servers -> servers.size() == 3);

    long stopped = System.nanoTime();
    third.sigstop();
    try {
      await().until(() -> endpointOn(third).exclusion().contains("silent"));
      printStats(
          "SIGSTOP: the node was avoided after %.0f ms", (System.nanoTime() - stopped) / 1e6);
      assertThat(Stream.generate(ProcessFaultsTest::nonIdempotentCall).limit(16).toList())
          .allSatisfy(call -> assertThat(call).succeedsWithin(TIMEOUT).isIn("first", "second"));
      // These calls complete during the pause, so they have been retried on the other nodes.
      assertThat(failed(idempotent.stop())).isEmpty();
    } finally {
      third.sigcont();
    }

    awaitServers(nonIdempotent, servers -> servers.contains("third"));
    assertThat(failed(nonIdempotent.stop())).isEmpty();
  }

  private static ServiceEndpoint endpointOn(JvmNode node) {
    return endpointOn(node, driver);
  }

  private static ServiceEndpoint endpointOn(JvmNode node, MeshNode caller) {
    return caller.services().lookup("probe").stream()
        .filter(endpoint -> endpoint.endpoint().startsWith(node.name() + "/"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @Order(3)
  void drainUnderLoadLosesNoCalls() throws Exception {
    ClosedLoopLoad calls = ClosedLoopLoad.start(16, ProcessFaultsTest::relayedCall);
    KeepAliveLoad http =
        KeepAliveLoad.start(
            IntStream.range(0, 6)
                .mapToObj(
                    i -> new Client(i % 2 == 0 ? third : first, Protocol.HTTP_1, Duration.ZERO))
                .toList(),
            () -> second,
            () -> new Request("/probe/work", "{\"millis\":5}"));
    awaitServers(calls, servers -> servers.size() == 3);
    await().atMost(TIMEOUT).until(() -> http.count() > 100);

    long signaled = System.nanoTime();
    third.sigterm();
    int exit = third.awaitEnd(TIMEOUT);
    double millis = (System.nanoTime() - signaled) / 1e6;
    int before = calls.count();
    await().atMost(TIMEOUT).until(() -> calls.count() > before + 100);

    List<Sample> samples = calls.stop();
    int requests = http.stop();
    printStats(
        "drain by SIGTERM: %d actor calls and %d HTTP requests, failed %d and %d;"
            + " exited after %.0f ms with code %d",
        samples.size(), requests, failed(samples).size(), http.failures().size(), millis, exit);
    assertThat(failed(samples)).isEmpty();
    assertThat(http.failures()).isEmpty();
    assertThat(third.log()).contains("Node third drained in");
    // The JVM exits either normally or with 143, the exit code for SIGTERM.
    assertThat(exit).isIn(0, 143);
  }

  @Test
  @Order(4)
  void callsAndStreamsOfKilledNodeFailImmediatelyAndOthersSucceed(JvmMesh mesh) throws Exception {
    MeshNode idle = startCaller(mesh);
    await().atMost(TIMEOUT).ignoreExceptions().until(() -> endpointOn(first, idle).selectable());
    CompletionStage<Done> stream = streams.idleStreamFrom("first");
    ClosedLoopLoad nonIdempotent = ClosedLoopLoad.start(16, ProcessFaultsTest::nonIdempotentCall);
    ClosedLoopLoad idempotent = ClosedLoopLoad.start(16, ProcessFaultsTest::idempotentCall);
    awaitServers(nonIdempotent, servers -> servers.size() == 2);
    awaitServers(idempotent, servers -> servers.size() == 2);

    long killed = System.nanoTime();
    // The first node is the oldest, so killing it also kills the node that writes policy changes.
    first.kill9();
    await().until(() -> !endpointOn(first).selectable() && endpointOn(first).inFlight() == 0);
    long avoided = System.nanoTime();
    // The closed connection has ended the calls, without a timeout or the failure detector.
    assertThat(endpointOn(first).exclusion()).doesNotContain("silent", "unreachable");
    // The idle caller has no links, and relies on the reports of the driver and the second node.
    ServiceEndpoint excluded =
        await().until(() -> endpointOn(first, idle), seen -> !seen.selectable());
    assertThat(excluded.exclusion()).as("on an idle caller").isNotEqualTo("unreachable");
    MeshFailure failure = NumberStreams.failure(stream, Duration.ofSeconds(5));
    assertThat(failure).isInstanceOf(EndpointLost.class);
    assertThat(failure.code()).isEqualTo(FailureCode.ENDPOINT_LOST);
    assertThat(failure.started()).isEqualTo(Started.YES);
    awaitServers(nonIdempotent, servers -> servers.equals(List.of("second")));
    List<Sample> samples = nonIdempotent.stop();
    List<Sample> idempotentSamples = idempotent.stop();

    List<Sample> lost = failed(samples);
    double median = ClosedLoopLoad.percentile(lost, 0.5, sample -> sample.endNanos() - killed);
    double p99 = ClosedLoopLoad.percentile(lost, 0.99, sample -> sample.endNanos() - killed);
    double last = ClosedLoopLoad.percentile(lost, 1, sample -> sample.startNanos() - killed);
    double gap = longestGap(samples);
    printStats(
        "kill -9: %d of %d calls failed, p50 %.0f ms and p99 %.0f ms after the kill, the last"
            + " failed call started after %.0f ms; of %d idempotent calls %d failed; longest gap"
            + " without a reply %.0f ms",
        lost.size(),
        samples.size(),
        median,
        p99,
        last,
        idempotentSamples.size(),
        failed(idempotentSamples).size(),
        gap);
    assertThat(lost).isNotEmpty().allMatch(sample -> sample.outcome().equals("MESH-ENDPOINT-LOST"));
    assertThat(failed(idempotentSamples)).isEmpty();
    assertThat(lost).noneMatch(sample -> sample.startNanos() - avoided > 0);
    // The pauses in the earlier tests can delay the removal beyond the timeout of one request.
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              Http.Response next =
                  Http.put(second.adminUri("/mesh/v1/policies/probe"), "deadline = 7 s");
              assertThat(next.status()).as(next.body()).isIn(200, 202);
            });
    printStats("next policy applied %.0f ms after the kill", (System.nanoTime() - killed) / 1e6);
    await()
        .atMost(TIMEOUT)
        .until(
            () -> callers.stream().allMatch(each -> each.services().lookup("probe").size() == 1));
  }

  @Tag("full")
  @Test
  @Order(5)
  void pausedConsumerLosesNothingAndDrainFailsStreamWithDraining(JvmMesh mesh) throws Exception {
    var unused = Driver.start(mesh, node(mesh, "fourth"));
    CompletionStage<Done> drained = streams.idleStreamFrom("second");

    streams.assertPauseLosesNothing("fourth", second::sigterm);

    assertThat(NumberStreams.failure(drained, TIMEOUT)).isInstanceOf(Draining.class);
    assertThat(streams.nextProducer()).isEqualTo("fourth");
    assertThat(second.awaitEnd(TIMEOUT)).isIn(0, 143);
  }

  /** Returns the longest interval without a successful call, in milliseconds. */
  private static double longestGap(List<Sample> samples) {
    long[] ends =
        samples.stream().filter(Sample::ok).mapToLong(Sample::endNanos).sorted().toArray();
    return IntStream.range(1, ends.length).mapToLong(i -> ends[i] - ends[i - 1]).max().orElse(0)
        / 1e6;
  }
}
