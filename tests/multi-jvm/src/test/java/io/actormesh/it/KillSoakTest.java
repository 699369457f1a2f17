package io.actormesh.it;

import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.it.ClosedLoopLoad.Sample;
import io.actormesh.it.Probe.Served;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceEndpoint;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Repeatedly kills a node and measures how quickly callers stop routing to it, with the default
 * settings. {@link ProcessFaultsTest} has the short form.
 */
@Tag("soak")
@JvmMeshTest(value = ProbeNode.class, seeds = 1)
@StartsJvms
class KillSoakTest {

  private static final int KILLS = Integer.getInteger("kills", 20);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final List<Double> outOfRotation = new ArrayList<>();
  private final List<Double> outOfRotationWhenIdle = new ArrayList<>();
  private final List<Double> servedElsewhere = new ArrayList<>();
  private final List<Double> unreachable = new ArrayList<>();
  private final List<Double> removed = new ArrayList<>();

  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void everyCallerAvoidsEachOfManyKilledNodes(JvmMesh mesh) throws Exception {
    mesh.start("node-0", "node-1");
    Config defaults =
        ConfigFactory.parseString("pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off")
            .withFallback(ConfigFactory.load());
    List<MeshNode> callers = new ArrayList<>();
    int calls = 0;
    long failed = 0;
    for (int i = 0; i < 2; i++) {
      callers.add(Driver.start(mesh, ProbeNode.builder("caller-" + i), "none", defaults));
    }
    MeshNode idle = Driver.start(mesh, ProbeNode.builder("idle"), "none", defaults);
    for (int kill = 0; kill < KILLS; kill++) {
      JvmNode victim = mesh.start("node-" + (2 + kill)).get(0);
      String name = victim.name();
      awaitEndpoint(callers, System.nanoTime(), name, KillSoakTest::isSelectable);
      List<ClosedLoopLoad> loads = callers.stream().map(KillSoakTest::load).toList();
      ClosedLoopLoad.pause(Duration.ofSeconds(1));

      long killed = System.nanoTime();
      victim.kill9();
      outOfRotation.addAll(
          awaitEndpoint(callers, killed, name, KillSoakTest::isAvoidedWhileReachable));
      outOfRotationWhenIdle.addAll(
          awaitEndpoint(List.of(idle), killed, name, KillSoakTest::isAvoidedWhileReachable));
      unreachable.addAll(
          awaitEndpoint(
              callers,
              killed,
              name,
              endpoint -> endpoint.filter(e -> !e.exclusion().equals("unreachable")).isEmpty()));
      removed.addAll(awaitEndpoint(callers, killed, name, Optional::isEmpty));
      for (ClosedLoopLoad load : loads) {
        List<Sample> samples = load.stop();
        calls += samples.size();
        failed += samples.stream().filter(sample -> !sample.ok()).count();
        servedElsewhere.add(
            samples.stream()
                        .filter(sample -> sample.startNanos() > killed && sample.ok())
                        .mapToLong(Sample::endNanos)
                        .min()
                        .orElseThrow()
                    / 1e6
                - killed / 1e6);
      }
    }
    callers.add(idle);
    for (MeshNode caller : callers) {
      Driver.kill(caller);
    }
    printStats("out of rotation", outOfRotation);
    printStats("out of rotation on an idle caller", outOfRotationWhenIdle);
    printStats("first call served after the kill", servedElsewhere);
    printStats("unreachable or removed", unreachable);
    printStats("removed", removed);
    System.out.printf(Locale.ROOT, "RESULT kill -9: %d of %d calls failed%n", failed, calls);
  }

  private static ClosedLoopLoad load(MeshNode caller) {
    return ClosedLoopLoad.start(
        4,
        () ->
            caller
                .asService()
                .client(Probe.CONTRACT)
                .<Served>ask(r -> new Probe.Work(10, r))
                .thenApply(Served::by));
  }

  /**
   * Waits until each caller's view of the node's endpoint meets the condition. Returns, for each
   * caller, the milliseconds from {@code sinceNanos} until the condition was met.
   */
  private static List<Double> awaitEndpoint(
      List<MeshNode> callers,
      long sinceNanos,
      String node,
      Predicate<Optional<ServiceEndpoint>> condition) {
    Double[] millis = new Double[callers.size()];
    await("the endpoint of " + node)
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(2))
        .until(
            () -> {
              for (int i = 0; i < millis.length; i++) {
                if (millis[i] == null && condition.test(endpoint(callers.get(i), node))) {
                  millis[i] = (System.nanoTime() - sinceNanos) / 1e6;
                }
              }
              return !Arrays.asList(millis).contains(null);
            });
    return List.of(millis);
  }

  private static boolean isAvoidedWhileReachable(Optional<ServiceEndpoint> endpoint) {
    return endpoint
        .filter(e -> !e.selectable() && !e.exclusion().equals("unreachable"))
        .isPresent();
  }

  private static boolean isSelectable(Optional<ServiceEndpoint> endpoint) {
    return endpoint.filter(ServiceEndpoint::selectable).isPresent();
  }

  private static Optional<ServiceEndpoint> endpoint(MeshNode caller, String node) {
    return caller.services().lookup("probe").stream()
        .filter(endpoint -> endpoint.endpoint().startsWith(node + "/"))
        .findFirst();
  }

  private static void printStats(String label, List<Double> millis) {
    System.out.printf(
        Locale.ROOT,
        "RESULT kill -9, %d samples, %s: p50 %.0f ms, p99 %.0f ms%n",
        millis.size(),
        label,
        percentile(millis, 0.5),
        percentile(millis, 0.99));
  }

  private static double percentile(List<Double> millis, double quantile) {
    double[] sorted = millis.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    return sorted[(int) Math.round(quantile * (sorted.length - 1))];
  }
}
