package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.it.ClosedLoopLoad.Sample;
import io.actormesh.it.Ledger.Entered;
import io.actormesh.it.Ledger.Entry;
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
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the failover of a singleton service in a mesh of five nodes: four JVMs that can host the
 * service, and the test JVM, which calls it.
 */
@JvmMeshTest(LedgerNode.class)
@Tag("full")
@StartsJvms
class SingletonFailoverTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration DEADLINE = Duration.ofSeconds(30);
  private static final int CONCURRENCY = 8;
  private static final List<String> SETTINGS =
      List.of(
          "actormesh.discovery.seed-timeout=1s",
          "actormesh.services.ledger.deadline=" + DEADLINE.toSeconds() + "s",
          "actormesh.drain.quiet-period=100ms");

  private final AtomicLong ids = new AtomicLong();

  @Test
  void singletonFailsOverWithinDeadlineAndNeverRunsConcurrently(JvmMesh mesh) throws Exception {
    crashAndLeave(mesh, "standard");
  }

  @Tag("soak")
  @Test
  void singletonAlsoFailsOverWithFastProfile(JvmMesh mesh) throws Exception {
    crashAndLeave(mesh, "fast");
  }

  private void crashAndLeave(JvmMesh mesh, String profile) throws Exception {
    List<String> settings = new ArrayList<>(SETTINGS);
    settings.add("actormesh.cluster.profile=" + profile);
    List<JvmNode> nodes = mesh.start(nodes(mesh, settings));
    MeshNode driver = Driver.start(mesh, LedgerNode.builder(Driver.NAME), "none", config(settings));
    try {
      ClosedLoopLoad load = ClosedLoopLoad.start(CONCURRENCY, () -> enter(driver));
      String first = awaitNewIncarnation(load, "");
      JvmNode crashed = node(nodes, first);
      long killed = System.nanoTime();
      crashed.kill9();
      String second = awaitNewIncarnation(load, first);

      JvmNode leaving = node(nodes, second);
      long left = System.nanoTime();
      leaving.sigterm();
      String third = awaitNewIncarnation(load, second);
      assertThat(leaving.awaitEnd(TIMEOUT)).isIn(0, 143);
      List<Sample> samples = load.stop();

      printStats(profile + ", kill -9", killed, second, samples);
      printStats(profile + ", leave", left, third, samples);
      assertThat(failed(samples, 0, left))
          .hasSizeLessThanOrEqualTo(CONCURRENCY)
          .allMatch(sample -> sample.outcome().equals("MESH-ENDPOINT-LOST"));
      assertThat(failed(samples, left, Long.MAX_VALUE)).isEmpty();
      assertNoOverlap(nodes, samples);
    } finally {
      Driver.kill(driver);
    }
  }

  private static List<JvmNodeBuilder> nodes(JvmMesh mesh, List<String> settings) {
    String[] properties = settings.stream().map(setting -> "-D" + setting).toArray(String[]::new);
    List<JvmNodeBuilder> nodes = new ArrayList<>();
    for (String name : List.of("one", "two", "three", "four")) {
      nodes.add(mesh.node(name).jvm(properties).env("MESH_HTTP_PORT", ""));
    }
    return nodes;
  }

  private static Config config(List<String> settings) {
    return ConfigFactory.parseString(String.join("\n", settings))
        .withFallback(
            ConfigFactory.parseString("pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off"))
        .withFallback(ConfigFactory.load());
  }

  private CompletionStage<String> enter(MeshNode driver) {
    long id = ids.incrementAndGet();
    return driver
        .asService()
        .client(Ledger.CONTRACT)
        .<Entered>ask(replyTo -> new Ledger.Enter(id, replyTo))
        .thenApply(Entered::by);
  }

  /** Waits until an incarnation other than {@code before} serves a call, and returns its name. */
  private static String awaitNewIncarnation(ClosedLoopLoad load, String before) {
    long since = System.nanoTime();
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                load.servers(since).stream()
                    .anyMatch(incarnation -> isDifferent(incarnation, before)));
    return load.servers(since).stream()
        .filter(incarnation -> isDifferent(incarnation, before))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isDifferent(String incarnation, String before) {
    return !incarnation.isEmpty() && !incarnation.equals(before);
  }

  private static JvmNode node(List<JvmNode> nodes, String incarnation) {
    return nodes.stream()
        .filter(node -> incarnation.startsWith(node.name() + "/"))
        .findFirst()
        .orElseThrow();
  }

  private static List<Sample> failed(List<Sample> samples, long from, long to) {
    return samples.stream()
        .filter(sample -> !sample.ok())
        .filter(sample -> sample.endNanos() - from >= 0 && sample.endNanos() - to < 0)
        .toList();
  }

  private static long failoverNanos(long event, String incarnation, List<Sample> samples) {
    return samples.stream()
            .filter(sample -> sample.servedBy().equals(incarnation))
            .mapToLong(Sample::endNanos)
            .min()
            .orElseThrow()
        - event;
  }

  private static void printStats(
      String scenario, long event, String incarnation, List<Sample> samples) {
    long last =
        samples.stream()
            .filter(sample -> sample.ok() && !sample.servedBy().equals(incarnation))
            .mapToLong(Sample::endNanos)
            .filter(ended -> ended - event < failoverNanos(event, incarnation, samples))
            .max()
            .orElse(event);
    System.out.println(
        String.format(
            Locale.ROOT,
            "RESULT singleton, profile %s: first reply from another node after %.0f ms,"
                + " no replies for %.0f ms, %d of %d calls failed",
            scenario,
            failoverNanos(event, incarnation, samples) / 1e6,
            (failoverNanos(event, incarnation, samples) + event - last) / 1e6,
            failed(samples, event, Long.MAX_VALUE).size(),
            samples.size()));
  }

  private static void assertNoOverlap(List<JvmNode> nodes, List<Sample> samples) {
    List<Entry> entries =
        nodes.stream()
            .flatMap(node -> Ledger.read(node.log()).stream())
            .sorted(Comparator.comparingLong(Entry::startMicros))
            .toList();
    assertThat(entries).hasSizeGreaterThanOrEqualTo(samples.size() - CONCURRENCY);
    assertThat(entries).extracting(Entry::id).doesNotHaveDuplicates();
    List<String> order = entries.stream().map(Entry::by).distinct().toList();
    assertThat(order).hasSize(3);
    // In start time order, the executions of each incarnation must be contiguous and must not
    // overlap.
    for (int i = 1; i < entries.size(); i++) {
      assertThat(entries.get(i).startMicros())
          .isGreaterThanOrEqualTo(entries.get(i - 1).endMicros());
      assertThat(order.indexOf(entries.get(i).by()))
          .isGreaterThanOrEqualTo(order.indexOf(entries.get(i - 1).by()));
    }
  }
}
