package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures the latency that callers observe after a fourth JVM joins, with and without slow start,
 * using round-robin balancing.
 */
@Tag("full")
@JvmMeshTest(WarmingUpService.class)
@StartsJvms
class ColdNodeTest {

  /**
   * The warm-up time to allow for each slow call of a cold instance. It is twice the duration of a
   * slow call, because other calls queue up in the meantime.
   */
  private static final long WARM_UP_MILLIS_PER_CALL = 50;

  private static final int CALL_INTERVAL_MILLIS = 4;
  private static final String SERVICES = "gradual,abrupt";

  private record CallResult(String by, long nanos) {}

  @Test
  void newNodeReceivesLessThanItsShareDuringSlowStart(JvmMesh mesh) throws Exception {
    var unusedWarm = Driver.start(mesh, mesh.node("warm"));
    // The window outlasts the test, so that the result does not depend on the machine's speed.
    MeshNode driver = startDriver(mesh, Duration.ofMinutes(10));
    try {
      assertThat(callsServedByColdNode(driver, WarmingUpService.GRADUAL)).isZero();
      var unusedCold = Driver.start(mesh, mesh.node("cold"));
      await()
          .untilAsserted(
              () ->
                  assertThat(callsServedByColdNode(driver, WarmingUpService.ABRUPT)).isEqualTo(50));

      assertThat(callsServedByColdNode(driver, WarmingUpService.GRADUAL)).isLessThan(30);
    } finally {
      Driver.kill(driver);
    }
  }

  /** Makes 100 calls in sequence and returns how many of them the cold node served. */
  private static long callsServedByColdNode(
      MeshNode driver, ServiceContract<WarmingUpService.Command> service) {
    return IntStream.range(0, 100)
        .mapToObj(
            i ->
                driver
                    .asService()
                    .client(service)
                    .<WarmingUpService.Done>ask(r -> new WarmingUpService.Work(0, r))
                    .join())
        .filter(done -> done.by().equals("cold"))
        .count();
  }

  @Tag("soak")
  @Test
  void slowStartReducesLoadOnColdNode(JvmMesh mesh) throws Exception {
    compare(mesh, Duration.ofSeconds(10), Duration.ofSeconds(12), 100);
  }

  @Tag("soak")
  @Test
  void defaultSlowStartWindowReducesLoadInFirstMinute(JvmMesh mesh) throws Exception {
    compare(mesh, Duration.ofSeconds(30), Duration.ofMinutes(1), 300);
  }

  private static void compare(JvmMesh mesh, Duration window, Duration time, int slowCalls)
      throws Exception {
    var unused = Driver.start(mesh, node(mesh, "a"), node(mesh, "b"), node(mesh, "c"));
    MeshNode driver = startDriver(mesh, window);
    try {
      var clients =
          List.of(
              driver.asService().client(WarmingUpService.GRADUAL),
              driver.asService().client(WarmingUpService.ABRUPT));
      var warmUp =
          callAtConstantRate(
              Duration.ofMillis(slowCalls * WARM_UP_MILLIS_PER_CALL), clients, slowCalls);
      // No calls are sent while the JVM starts, so that the startup load does not affect the
      // measurement.
      var unusedNode = Driver.start(mesh, node(mesh, "cold"));
      var measured = callAtConstantRate(time, clients, slowCalls);
      System.out.println(
          "RESULT cold node with slow start, first " + time + ": " + describe(measured.get(0)));
      System.out.println("RESULT without slow start: " + describe(measured.get(1)));
      assertThat(warmUp).allSatisfy(results -> assertThat(results).hasSizeGreaterThan(500));
      assertThat(servedByColdNode(measured.get(0)))
          .isNotEmpty()
          .hasSizeLessThan(servedByColdNode(measured.get(1)).size());
    } finally {
      Driver.kill(driver);
    }
  }

  private static MeshNode startDriver(JvmMesh mesh, Duration window) {
    String settings =
        """
        actormesh.services {
          gradual.balance { algorithm = round-robin, slow-start.window = %d s }
          abrupt.balance { algorithm = round-robin, slow-start.window = 0 s }
        }
        """
            .formatted(window.toSeconds());
    var config = ConfigFactory.parseString(settings).withFallback(ConfigFactory.load("it"));
    return Driver.start(mesh, WarmingUpService.builder(Driver.NAME), "none", config);
  }

  /** Returns a node that uses both JIT compilers, as in production. */
  private static JvmNodeBuilder node(JvmMesh mesh, String name) {
    return mesh.node(name).env("MESH_SERVICES", SERVICES).jvm("-XX:TieredStopAtLevel=4");
  }

  /**
   * Calls each client at the same constant rate, regardless of latency, and returns the results per
   * client.
   */
  private static List<Collection<CallResult>> callAtConstantRate(
      Duration time, List<ServiceClient<WarmingUpService.Command>> clients, int slowCalls) {
    List<Collection<CallResult>> results =
        clients.stream()
            .<Collection<CallResult>>map(each -> new ConcurrentLinkedQueue<>())
            .toList();
    ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    var unused =
        scheduler.scheduleAtFixedRate(
            () ->
                IntStream.range(0, clients.size())
                    .forEach(i -> call(clients.get(i), slowCalls, results.get(i))),
            0,
            CALL_INTERVAL_MILLIS,
            TimeUnit.MILLISECONDS);
    await().pollDelay(time).timeout(time.multipliedBy(2)).until(() -> true);
    scheduler.shutdown();
    return results;
  }

  private static void call(
      ServiceClient<WarmingUpService.Command> client,
      int slowCalls,
      Collection<CallResult> results) {
    long startNanos = System.nanoTime();
    var unused =
        client
            .<WarmingUpService.Done>ask(r -> new WarmingUpService.Work(slowCalls, r))
            .handle((done, failure) -> failure == null ? done.by() : "none")
            .thenAccept(by -> results.add(new CallResult(by, System.nanoTime() - startNanos)));
  }

  private static List<CallResult> servedByColdNode(Collection<CallResult> results) {
    return results.stream().filter(result -> result.by().equals("cold")).toList();
  }

  private static String describe(Collection<CallResult> results) {
    var coldResults = servedByColdNode(results);
    return String.format(
        Locale.ROOT,
        "p99 %.1f ms over %d calls; %d served by the cold node with p99 %.1f ms; %d failed",
        p99(results),
        results.size(),
        coldResults.size(),
        p99(coldResults),
        results.stream().filter(result -> result.by().equals("none")).count());
  }

  private static double p99(Collection<CallResult> results) {
    long[] sorted = results.stream().mapToLong(CallResult::nanos).sorted().toArray();
    return sorted[(int) (0.99 * (sorted.length - 1))] / 1e6;
  }
}
