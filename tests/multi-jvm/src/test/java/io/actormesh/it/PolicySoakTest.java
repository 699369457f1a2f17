package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.it.ClosedLoopLoad.Sample;
import io.actormesh.it.Probe.Echoed;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures how quickly policy changes take effect in a small and a larger mesh, and checks that no
 * call fails during the changes.
 */
@Tag("full")
@JvmMeshTest(ProbeNode.class)
@StartsJvms
class PolicySoakTest {

  private static final int CHANGES = Integer.getInteger("changes", 100);
  private static final int NODES = Integer.getInteger("nodes", 10);
  private static final int ROUNDS = 20;

  private static final List<String> SETTINGS =
      List.of(
          "deadline = 7 s",
          "max-attempts = 1",
          "balance.algorithm = round-robin",
          "balance.algorithm = maglev, balance.key = \"argument:number\"",
          "balance.locality { mode = nearest, order = [\"zone:odd\"] }",
          "routes = [{ split { \"zone:odd\" = 1, \"zone:even\" = 9 } }]",
          "routes = [{ when { operation = echo }, to = \"zone:even\" }]",
          "throttle { queue = 64, instance-in-flight = 32 }",
          "throttle { rate = 100, shadow = on }",
          "ejection { failures = 1, base-time = 1 s }",
          "health.interval = 1 s",
          "access { default = deny, rules = [{ allow = [anyone] }] }",
          "access { default = deny, dry-run = on }",
          "{}");

  @Test
  void noPolicyChangeLosesCalls(JvmMesh mesh) throws Exception {
    List<JvmNode> nodes = Driver.start(mesh, nodeRange(mesh, 0, 2));
    MeshNode driver = Driver.join(mesh);
    try {
      change(nodes, driver, SETTINGS);
    } finally {
      Driver.kill(driver);
    }
  }

  @Tag("soak")
  @Test
  void policyChangesPropagateQuicklyWithoutLosingCalls(JvmMesh mesh) throws Exception {
    List<JvmNode> nodes = new ArrayList<>(Driver.start(mesh, nodeRange(mesh, 0, 2)));
    MeshNode driver = Driver.join(mesh);
    try {
      change(
          nodes,
          driver,
          new Random(7).ints(CHANGES, 0, SETTINGS.size()).mapToObj(SETTINGS::get).toList());
      alternateZones(nodes, driver);
      // Start the nodes sequentially, because cold JVMs that share two CPUs fail to join in time.
      for (int i = 2; i < NODES - 1; i++) {
        nodes.addAll(Driver.start(mesh, nodeRange(mesh, i, i + 1)));
      }
      alternateZones(nodes, driver);
    } finally {
      Driver.kill(driver);
    }
  }

  private static JvmNodeBuilder[] nodeRange(JvmMesh mesh, int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(
            i ->
                mesh.node("node-" + i)
                    .env("MESH_SERVICES", "probe")
                    .env("MESH_ZONE", i % 2 == 0 ? "even" : "odd"))
        .toArray(JvmNodeBuilder[]::new);
  }

  private static void change(List<JvmNode> nodes, MeshNode driver, List<String> changes)
      throws Exception {
    Random random = new Random(7);
    ClosedLoopLoad load = load(driver, 8);
    List<Double> applied = new ArrayList<>();
    for (String settings : changes) {
      applied.add(put(nodes.get(random.nextInt(nodes.size())), settings));
      int before = load.count();
      await().until(() -> load.count() > before + 20);
    }
    List<Sample> samples = load.stop();
    long lost = samples.stream().filter(sample -> !sample.ok()).count();
    System.out.printf(
        "RESULT %d changes on %d nodes: %d of %d calls lost; applied on all nodes after" + " %s%n",
        changes.size(), nodes.size() + 1, lost, samples.size(), summarize(applied));
    assertThat(lost).isZero();
  }

  /**
   * Routes all calls to the two zones alternately and measures how long calls still use the
   * previous route.
   */
  private static void alternateZones(List<JvmNode> nodes, MeshNode driver) throws Exception {
    put(nodes.get(0), "routes = [{ to = \"zone:odd\" }]");
    // Keep the load low, so that the test measures policy propagation and not CPU contention
    // between ten JVMs.
    ClosedLoopLoad load = load(driver, 2);
    List<Long> starts = new ArrayList<>();
    List<Double> applied = new ArrayList<>();
    for (int i = 0; i < ROUNDS; i++) {
      ClosedLoopLoad.pause(Duration.ofMillis(200));
      starts.add(System.nanoTime());
      String zone = i % 2 == 0 ? "even" : "odd";
      applied.add(put(nodes.get(i % nodes.size()), "routes = [{ to = \"zone:" + zone + "\" }]"));
    }
    List<Sample> samples = load.stop();
    List<Double> effects = new ArrayList<>();
    for (int i = 0; i + 1 < ROUNDS; i++) {
      effects.add(lastStaleCallMillis(samples, starts.get(i), starts.get(i + 1), i % 2));
    }
    System.out.printf(
        "RESULT %d nodes: applied on all nodes after %s; last call with the old policy after %s%n",
        nodes.size() + 1, summarize(applied), summarize(effects));
    assertThat(samples).allMatch(Sample::ok);
  }

  /**
   * Returns the milliseconds from the policy change to the start of the last call that was routed
   * to the previous zone.
   */
  private static double lastStaleCallMillis(
      List<Sample> samples, long start, long end, int oldZone) {
    return samples.stream()
        .filter(Sample::ok)
        .filter(sample -> sample.startNanos() > start && sample.startNanos() < end)
        .filter(
            sample ->
                (sample.servedBy().charAt(sample.servedBy().length() - 1) - '0') % 2 != oldZone)
        .mapToDouble(sample -> (sample.startNanos() - start) / 1e6)
        .max()
        .orElse(0);
  }

  private static ClosedLoopLoad load(MeshNode driver, int concurrency) {
    return ClosedLoopLoad.start(
        concurrency,
        () ->
            driver
                .asService()
                .client(Probe.CONTRACT)
                .<Echoed>ask(r -> new Probe.Echo("", 1, List.of(), r))
                .thenApply(Echoed::servedBy));
  }

  /** Changes the policy and returns the milliseconds until all nodes had applied it. */
  private static double put(JvmNode node, String settings) throws IOException {
    URI policy = node.adminUri("/mesh/v1/policies/probe");
    long start = System.nanoTime();
    Http.Response response = Http.put(policy, settings);
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    return (System.nanoTime() - start) / 1e6;
  }

  private static String summarize(List<Double> millis) {
    double[] sorted = millis.stream().mapToDouble(each -> each).sorted().toArray();
    return "%.0f ms (median), %.0f ms (max)"
        .formatted(sorted[sorted.length / 2], sorted[sorted.length - 1]);
  }
}
