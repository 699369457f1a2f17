package io.actormesh.it.durable;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Cart;
import io.actormesh.fixtures.CartLifetimes;
import io.actormesh.fixtures.CartLoad;
import io.actormesh.fixtures.Journal;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a rolling replacement under load. Four nodes store 10,000 carts in PostgreSQL, and each
 * node is replaced twice. {@code benchmarks/run moves} runs this test and shows the measured
 * latencies.
 */
@JvmMeshTest(CartNode.class)
@Tag("extended")
@StartsJvms
class ReplacedNodesTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int NODES = 4;
  private static final int CARTS = 10_000;
  private static final int CALLS_PER_SECOND = Integer.getInteger("moves.rate", 500);
  private static final int REPLACEMENTS = Integer.getInteger("moves.replacements", 2 * NODES);

  /**
   * JVM options that keep GC pauses short, because the pauses would be counted as downtime of
   * moving entities.
   */
  private static final String[] SHORT_GC_PAUSES = {
    "-Xms256m",
    "-Xmn40m",
    "-XX:MaxTenuringThreshold=0",
    "-XX:+AlwaysPreTouch",
    "-XX:+IgnoreUnrecognizedVMOptions",
    "-XX:+UseTransparentHugePages"
  };

  /**
   * JVM options that raise the priority of the GC threads. On a dedicated machine, a garbage
   * collection can use a full CPU, because all other threads of the JVM are paused. In this test,
   * the GC threads compete with the threads of the other nodes and would otherwise get only a tenth
   * of a CPU.
   */
  private static final String[] GC_THREAD_PRIORITY = {
    "-XX:ThreadPriorityPolicy=1",
    "-XX:VMThreadPriority=0",
    "-XX:JavaPriority5_To_OSPriority=10",
    "-XX:CompilerThreadPriority=10"
  };

  @TempDir Path folder;
  private String classPath = "";

  @Tag("soak")
  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void noCallFailsAndNoEventIsLostOrDuplicated(JvmMesh mesh) throws Exception {
    try (PostgresServer database = PostgresServer.startWithFsync()) {
      archiveClasses(database);
      mesh.start(IntStream.range(0, NODES).mapToObj(index -> node(mesh, index, database)).toList());
      MeshNode driver = CartNodes.driver(mesh);
      try {
        long loadStartNanos = System.nanoTime();
        CartLoad load =
            CartLoad.atRandom(
                driver.asService().client(Cart.CONTRACT).inline(), CARTS, CALLS_PER_SECOND);
        CartNodes.awaitAllCartsServed(load, loadStartNanos);
        long startNanos = System.nanoTime();
        for (int round = 0; round < REPLACEMENTS; round++) {
          leave(mesh.nodes().get(round), load);
          join(node(mesh, NODES + round, database), driver, load);
        }
        load.stopAndCheck();
        printStats("all", load, startNanos);
        assertThat(load.failedSince(startNanos)).isEmpty();
        Journal.assertOneWriterAtATime(database.url(), "shop");
        CartLifetimes lives = new CartLifetimes();
        mesh.nodes().forEach(node -> lives.addLog(node.log()));
        lives.assertNoOverlap();
        System.out.println("Replaced nodes: " + load);
      } finally {
        driver.kill().toCompletableFuture().get(30, TimeUnit.SECONDS);
      }
    }
  }

  /** Creates a class data sharing (CDS) archive by running a single node once. */
  private void archiveClasses(PostgresServer database) {
    classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !entry.isEmpty())
            .map(this::asJar)
            .collect(joining(File.pathSeparator));
    try (JvmMesh standalone = JvmMesh.of(CartNode.class, 1)) {
      JvmNode node =
          productionNode(standalone, "archive", database)
              .jvm(
                  "-Dactormesh.warm-up=1s",
                  "-XX:ArchiveClassesAtExit=" + folder.resolve("classes.jsa"))
              .launch();
      node.awaitReady(TIMEOUT);
      node.sigterm();
      node.awaitEnd(TIMEOUT);
    }
    assertThat(folder.resolve("classes.jsa")).exists();
  }

  private JvmNodeBuilder node(JvmMesh mesh, int number, PostgresServer database) {
    return productionNode(mesh, "n" + number, database)
        .jvm("-XX:SharedArchiveFile=" + folder.resolve("classes.jsa"));
  }

  /**
   * Packs a class path directory into a JAR file, because a CDS archive only includes classes from
   * JAR files.
   */
  private String asJar(String entry) {
    if (!Files.isDirectory(Path.of(entry))) {
      return entry;
    }
    String jar = folder.resolve(entry.hashCode() + ".jar").toString();
    ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
    assertThat(tool.run(System.out, System.err, "cf", jar, "-C", entry, ".")).isZero();
    return jar;
  }

  private JvmNodeBuilder productionNode(JvmMesh mesh, String name, PostgresServer database) {
    return CartNodes.node(mesh, name, database)
        .jvm("-cp", classPath, "-Dactormesh.warm-up=3s")
        .jvm("-Dpekko.remote.artery.advanced.test-mode=off")
        .jvm(GC_THREAD_PRIORITY)
        .jvm(SHORT_GC_PAUSES);
  }

  private static void leave(JvmNode node, CartLoad load) {
    long startNanos = System.nanoTime();
    node.sigterm();
    assertThat(node.awaitEnd(TIMEOUT)).isIn(0, 143);
    printStats(node.name() + " leaves", load, startNanos);
  }

  /** Starts a node and waits until it holds its share of the partitions. */
  private static void join(JvmNodeBuilder builder, MeshNode driver, CartLoad load) {
    long startNanos = System.nanoTime();
    JvmNode node = builder.env("MESH_SEEDS", "127.0.0.1:" + driver.clusterPort()).launch();
    node.awaitReady(TIMEOUT);
    await().atMost(TIMEOUT).until(() -> isBalanced(driver));
    printStats(node.name() + " joins", load, startNanos);
  }

  private static boolean isBalanced(MeshNode driver) {
    List<HeldPartitions> all =
        driver.services().lookup(Cart.CONTRACT.name()).stream()
            .map(endpoint -> endpoint.labels().getOrDefault(HeldPartitions.LABEL, ""))
            .flatMap(label -> HeldPartitions.parse(label).stream())
            .toList();
    return all.size() == NODES
        && all.stream()
            .allMatch(
                partitions -> partitions.held().cardinality() == partitions.partitions() / NODES);
  }

  private static void printStats(String phase, CartLoad load, long since) {
    // The line is printed with a single call, because log output could interleave with printf.
    System.out.println(
        "Replaced nodes, %s: median %d ms, p99 %d ms, max %d ms, failed %d"
            .formatted(
                phase,
                load.latencyMillis(since, 0.5),
                load.latencyMillis(since, 0.99),
                load.latencyMillis(since, 1),
                load.failedSince(since).size()));
  }
}
