package io.actormesh.samples.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the sample's workers in three JVMs, which share a quota of 100 calls per second. */
@Tag("full")
@StartsJvms
class SharedQuotaTest {

  private static final int RATE = 100;

  /** The burst, one element per node, and one second of the rate for shares that move. */
  private static final int TOLERANCE = 10 + 3 + RATE;

  /** The calls that the three workers may have in flight when a measurement starts. */
  private static final int MAX_IN_FLIGHT = 3 * 8;

  private record Call(String node, int job) {}

  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();

  @Test
  void workersStayWithinTheQuotaAndSurvivorsTakeOverTheShareOfAKilledNode() throws Exception {
    try (Partner partner = new Partner(0, (node, job) -> calls.add(new Call(node, job)));
        JvmMesh mesh = JvmMesh.of(PipelineApp.class, 2)) {
      List<JvmNode> nodes =
          mesh.start(
              Stream.of("a", "b", "c")
                  .map(name -> mesh.node(name).arguments("worker", partner.uri().toString()))
                  .toList());
      until(() -> nodes.stream().allMatch(node -> jobs(node).size() >= 20));

      int afterStart = calls.size();
      measure("three nodes", () -> calls.size() >= afterStart + 400);
      nodes.get(2).kill9();
      List<JvmNode> survivors = nodes.subList(0, 2);
      measure("failover", () -> share(survivors.get(0)) + share(survivors.get(1)) >= 0.95 * RATE);
      int afterFailover = calls.size();
      measure("two nodes", () -> calls.size() >= afterFailover + 400);

      for (JvmNode survivor : survivors) {
        int last = jobs(survivor).stream().mapToInt(Integer::intValue).max().orElseThrow();
        List<Integer> expected = IntStream.rangeClosed(1, last).boxed().toList();
        // Concurrent calls may arrive out of order.
        until(() -> jobs(survivor).containsAll(expected));
        assertThat(jobs(survivor)).doesNotHaveDuplicates();
        assertThat(survivor.log()).doesNotContain("The pipeline has stopped");
      }
    }
  }

  /** Waits for the end of a phase, and checks the number of calls during the phase. */
  private void measure(String phase, Callable<Boolean> ended) {
    long startNanos = System.nanoTime();
    int before = calls.size();
    until(ended);
    int count = calls.size() - before;
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    System.out.printf(
        "RESULT stream quota, %s: %.1f calls per second for %.1f s%n",
        phase, count / seconds, seconds);
    assertThat((double) count).as(phase).isLessThan(RATE * seconds + TOLERANCE + MAX_IN_FLIGHT);
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(250)).until(condition);
  }

  private List<Integer> jobs(JvmNode node) {
    return calls.stream().filter(call -> call.node().equals(node.name())).map(Call::job).toList();
  }

  private static double share(JvmNode node) throws IOException {
    try (InputStream metrics = node.adminUri("/metrics").toURL().openStream()) {
      return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("mesh_stream_quota_share{"))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
          .sum();
    }
  }
}
