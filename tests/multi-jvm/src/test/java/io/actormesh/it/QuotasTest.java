package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a cluster-wide quota across several JVMs whose total demand is 2.5 times the quota. */
@Tag("extended")
@StartsJvms
class QuotasTest {

  /** The number of JVMs to start concurrently. More would compete for the CPU. */
  private static final int CONCURRENT_STARTS = 2;

  private static final Duration SETTLING_TIME = Duration.ofSeconds(4);

  /**
   * The measurement period. When 2, 5 or 10 nodes take turns generating the load, the period covers
   * a whole number of rounds. The result is therefore unaffected by the nodes being sampled at
   * slightly different times.
   */
  private static final Duration MEASUREMENT_TIME = Duration.ofSeconds(20);

  /** The minimum rate that two of three nodes must achieve while the third is unreachable. */
  private static final double MIN_RATE_OF_TWO_NODES = 950.0 * 2 / 3;

  private static final double MAX_RATE = 1030;

  @Test
  void nodesStayWithinQuotaAndInheritShareOfCrashedNode(@TempDir Path controlDirectory)
      throws Exception {
    try (JvmMesh mesh = JvmMesh.of(QuotaCaller.class, 1)) {
      Path config =
          Files.writeString(
              controlDirectory.resolve("application.conf"),
              "actormesh.services.paid.throttle.quota = [{ name = all, rate = 90 }]");
      List<JvmNode> nodes =
          mesh.start(
              IntStream.range(0, 3)
                  .mapToObj(
                      i ->
                          mesh.node("q" + i)
                              // The demand is computed for 25 nodes, so each node attempts 100
                              // calls per second.
                              .arguments("" + i, "25", controlDirectory.toString())
                              .jvm("-Dconfig.file=" + config))
                  .toList());
      long startNanos = System.nanoTime();
      Files.createFile(controlDirectory.resolve(QuotaCaller.EVEN));

      long admitted =
          await()
              .atMost(Duration.ofMinutes(1))
              .pollInterval(Duration.ofMillis(500))
              .until(() -> admitted(nodes), calls -> calls > 500);
      // The burst adds one second of the rate. A slow machine can only lower the admitted rate.
      assertThat((double) admitted)
          .isLessThan(1.1 * 90 * (1 + (System.nanoTime() - startNanos) / 1e9));

      nodes.get(2).kill9();
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(
              () -> assertThat(share(nodes.get(0)) + share(nodes.get(1))).isBetween(85.0, 91.0));
    }
  }

  private static long admitted(List<JvmNode> nodes) throws IOException {
    long calls = 0;
    for (JvmNode node : nodes) {
      calls += Count.of(node).succeeded();
    }
    return calls;
  }

  private static double share(JvmNode node) throws IOException {
    return Http.json(node.adminUri("/mesh/v1/services/paid?scope=local"))
        .at("/quotas/0/share")
        .asDouble();
  }

  @Tag("soak") // This measurement needs an idle machine.
  @ParameterizedTest
  @ValueSource(ints = {2, 5, 10})
  void nodesShareQuotaOfThousandCallsPerSecond(int size, @TempDir Path controlDirectory)
      throws Exception {
    try (JvmMesh mesh = JvmMesh.of(QuotaCaller.class, 1)) {
      List<JvmNode> nodes = start(mesh, size, controlDirectory);
      Files.createFile(controlDirectory.resolve(QuotaCaller.EVEN));
      double even = admittedRate(nodes, MEASUREMENT_TIME);
      Files.createFile(controlDirectory.resolve(QuotaCaller.MOVING));
      double moved = admittedRate(nodes, MEASUREMENT_TIME);
      System.out.printf(
          "RESULT quota of 1000/s over %d JVMs: %.0f/s with even demand, %.0f/s with moving"
              + " demand%n",
          size, even, moved);
      assertThat(even).isBetween(950.0, MAX_RATE);
      assertThat(moved).isBetween(950.0, MAX_RATE);
    }
  }

  /** Measures the admitted rate while one of three nodes is paused, resumed and then killed. */
  @Test
  @Tag("soak") // This measurement needs an idle machine.
  void unreachableNodeBlocksOnlyItsOwnShare(@TempDir Path controlDirectory) throws Exception {
    Duration measured = Duration.ofSeconds(8);
    try (JvmMesh mesh = JvmMesh.of(QuotaCaller.class, 1)) {
      List<JvmNode> nodes = start(mesh, 3, controlDirectory);
      List<JvmNode> others = nodes.subList(0, 2);
      JvmNode lost = nodes.get(2);
      Files.createFile(controlDirectory.resolve(QuotaCaller.EVEN));
      double healthy = admittedRate(nodes, measured);
      lost.sigstop();
      double paused = admittedRate(others, measured);
      lost.sigcont();
      double resumed = admittedRate(nodes, measured);
      lost.kill9();
      double killed = admittedRate(others, measured);
      await().atMost(Duration.ofSeconds(90)).until(() -> members(nodes.get(0)) == 2);
      double removed = admittedRate(others, measured);
      System.out.printf(
          "RESULT quota of 1000/s over 3 JVMs: %.0f/s; with one node paused %.0f/s, resumed"
              + " %.0f/s, killed %.0f/s, removed %.0f/s%n",
          healthy, paused, resumed, killed, removed);
      assertThat(healthy).isBetween(950.0, MAX_RATE);
      assertThat(paused).isBetween(MIN_RATE_OF_TWO_NODES, MAX_RATE);
      assertThat(resumed).isBetween(950.0, MAX_RATE);
      assertThat(killed).isBetween(MIN_RATE_OF_TWO_NODES, MAX_RATE);
      assertThat(removed).isBetween(950.0, MAX_RATE);
    }
  }

  private static int members(JvmNode node) throws IOException {
    return Http.json(node.adminUri("/mesh/v1/nodes?scope=local")).get("nodes").size();
  }

  private static List<JvmNode> start(JvmMesh mesh, int size, Path controlDirectory) {
    List<JvmNodeBuilder> builders = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      builders.add(
          mesh.node("q" + i)
              .arguments("" + i, "" + size, controlDirectory.toString())
              .jvm("-Dconfig.resource=quota.conf"));
    }
    List<JvmNode> nodes = new ArrayList<>();
    for (int i = 0; i < size; i += CONCURRENT_STARTS) {
      nodes.addAll(mesh.start(builders.subList(i, Math.min(size, i + CONCURRENT_STARTS))));
    }
    return nodes;
  }

  /**
   * Returns the total number of successful calls per second. Each node's rate is computed from its
   * own sampling times.
   */
  private static double admittedRate(List<JvmNode> nodes, Duration measured) throws IOException {
    await().timeout(SETTLING_TIME.multipliedBy(2)).pollDelay(SETTLING_TIME).until(() -> true);
    for (JvmNode node : nodes) {
      // The first scrape of a node is slow, so its timestamp would be inaccurate.
      var unused = Count.of(node);
    }
    List<Count> before = new ArrayList<>();
    for (JvmNode node : nodes) {
      before.add(Count.of(node));
    }
    await().timeout(measured.multipliedBy(2)).pollDelay(measured).until(() -> true);
    double perSecond = 0;
    for (int i = 0; i < nodes.size(); i++) {
      perSecond += Count.of(nodes.get(i)).perSecondSince(before.get(i));
    }
    return perSecond;
  }

  /** A node's count of successful calls, and the time at which it was sampled. */
  private record Count(long succeeded, long nanos) {

    static Count of(JvmNode node) throws IOException {
      long requestNanos = System.nanoTime();
      long succeeded =
          CallCounts.fromMetrics(List.of(node.adminUri("/metrics")), QuotaCaller.SERVICE)
              .entrySet()
              .stream()
              .filter(calls -> calls.getKey().endsWith(" " + ClosedLoopLoad.OK))
              .mapToLong(Map.Entry::getValue)
              .sum();
      return new Count(succeeded, requestNanos + (System.nanoTime() - requestNanos) / 2);
    }

    double perSecondSince(Count before) {
      return (succeeded - before.succeeded) / ((nanos - before.nanos) / 1e9);
    }
  }
}
