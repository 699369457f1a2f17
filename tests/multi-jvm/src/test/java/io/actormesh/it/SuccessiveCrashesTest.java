package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.it.ClosedLoopLoad.Sample;
import io.actormesh.it.Ledger.Entered;
import io.actormesh.it.Probe.Served;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Crashes two of five nodes in succession. The mesh consists of four forked JVMs and the test JVM,
 * which calls them. The short form is the scenario {@code KILL_TWO_OLDEST} of the membership
 * simulation.
 */
@JvmMeshTest(LedgerNode.class)
@Tag("soak")
@StartsJvms
class SuccessiveCrashesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final List<String> SETTINGS =
      List.of("actormesh.services.ledger.deadline=50s", "actormesh.discovery.seed-timeout=1s");

  private final AtomicLong ids = new AtomicLong();

  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void remainingNodesKeepServingForAnyIntervalBetweenCrashes(JvmMesh mesh) throws Exception {
    List<JvmNode> nodes = start(mesh, mesh.seeds(), "one", "two", "three", "four");
    MeshNode driver = Driver.start(mesh, LedgerNode.builder(Driver.NAME), "none", config());
    // The initial seed nodes crash during the test, so new nodes join through the driver.
    String seed = "127.0.0.1:" + driver.clusterPort();
    try {
      for (double gap : new double[] {0, 2, 4, 5, 5.5, 6, 6.5, 7, 7.5, 8, 10, 13, 16, 20}) {
        List<JvmNode> survivors = crash(driver, nodes, Duration.ofMillis((long) (gap * 1_000)));
        nodes = new ArrayList<>(survivors);
        nodes.addAll(start(mesh, seed, "after-" + gap + "-a", "after-" + gap + "-b"));
      }
    } finally {
      Driver.kill(driver);
    }
  }

  /**
   * Kills the two oldest nodes, so that the singleton ledger moves twice, and returns the surviving
   * nodes.
   */
  private List<JvmNode> crash(MeshNode driver, List<JvmNode> nodes, Duration gap)
      throws InterruptedException {
    await().atMost(TIMEOUT).until(() -> driver.services().lookup("probe").size() == 4);
    ClosedLoopLoad ledger =
        ClosedLoopLoad.start(
            2,
            () ->
                driver
                    .asService()
                    .client(Ledger.CONTRACT)
                    .<Entered>ask(r -> new Ledger.Enter(ids.incrementAndGet(), r))
                    .thenApply(Entered::by));
    ClosedLoopLoad probes =
        ClosedLoopLoad.start(
            2,
            () ->
                driver
                    .asService()
                    .client(Probe.CONTRACT)
                    .<Served>ask(r -> new Probe.Look(10, r))
                    .thenApply(Served::by));
    ClosedLoopLoad.pause(Duration.ofSeconds(1));
    List<JvmNode> survivors = nodes.subList(2, 4);

    long killed = System.nanoTime();
    nodes.get(0).kill9();
    ClosedLoopLoad.pause(gap);
    nodes.get(1).kill9();

    await().atMost(TIMEOUT).until(() -> driver.services().lookup("probe").size() == 2);
    long removed = System.nanoTime();
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                ledger.servers(removed).stream()
                    .anyMatch(incarnation -> isHostedOn(survivors, incarnation)));
    assertThat(survivors).allMatch(JvmNode::ready);
    assertThat(driver.whenTerminated().toCompletableFuture()).isNotDone();
    printStats(gap, killed, removed, ledger.stop(), probes.stop());
    return survivors;
  }

  private static boolean isHostedOn(List<JvmNode> nodes, String incarnation) {
    return nodes.stream().anyMatch(node -> incarnation.startsWith(node.name() + "/"));
  }

  private static void printStats(
      Duration gap, long killed, long removed, List<Sample> ledger, List<Sample> probes) {
    System.out.println(
        String.format(
            Locale.ROOT,
            "RESULT two of five nodes crash %.1f s apart: both removed after %.1f s, longest gap"
                + " without a reply %.1f s (replicated service), %.1f s (singleton)",
            gap.toMillis() / 1e3,
            (removed - killed) / 1e9,
            longestGapSeconds(probes, killed),
            longestGapSeconds(ledger, killed)));
  }

  /** Returns the longest interval without a successful call after {@code since}, in seconds. */
  private static double longestGapSeconds(List<Sample> samples, long since) {
    long longest = 0;
    long last = since;
    for (Sample sample :
        samples.stream().sorted(Comparator.comparingLong(Sample::endNanos)).toList()) {
      if (sample.ok() && sample.endNanos() > since) {
        longest = Math.max(longest, sample.endNanos() - last);
        last = sample.endNanos();
      }
    }
    return longest / 1e9;
  }

  private static List<JvmNode> start(JvmMesh mesh, String seeds, String... names) {
    String[] properties = SETTINGS.stream().map(setting -> "-D" + setting).toArray(String[]::new);
    List<JvmNodeBuilder> nodes = new ArrayList<>();
    for (String name : names) {
      nodes.add(mesh.node(name).jvm(properties).env("MESH_HTTP_PORT", "").env("MESH_SEEDS", seeds));
    }
    return mesh.start(nodes);
  }

  private static Config config() {
    return ConfigFactory.parseString(String.join("\n", SETTINGS))
        .withFallback(
            ConfigFactory.parseString("pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off"))
        .withFallback(ConfigFactory.load());
  }
}
