package io.actormesh.it.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Cart;
import io.actormesh.fixtures.CartLifetimes;
import io.actormesh.fixtures.CartLoad;
import io.actormesh.fixtures.Journal;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that every acknowledged item is stored exactly once while nodes are replaced, suspended and
 * killed. The nodes run in separate JVMs and store their carts in PostgreSQL.
 */
@JvmMeshTest(CartNode.class)
@Tag("extended")
@StartsJvms
class SingleWriterTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int CARTS = 40;

  @Test
  void acknowledgedItemsAreNeitherLostNorDuplicatedDespiteNodeFailures(JvmMesh mesh)
      throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      List<JvmNode> nodes =
          mesh.start(
              Stream.of("one", "two", "three").map(name -> node(mesh, name, database)).toList());
      MeshNode driver = driver(mesh);
      try {
        CartLoad load = new CartLoad(driver.asService().client(Cart.CONTRACT), "c", CARTS, 100);
        awaitAllCartsServed(load, System.nanoTime());

        replace(mesh, nodes.get(0), database, load);
        long stoppedMillis = pause(nodes.get(1), load);
        long killed = System.nanoTime();
        nodes.get(2).kill9();
        long killedMillis = System.currentTimeMillis();
        awaitAllCartsServed(load, killed);
        printStats("kill -9", load, killed);

        load.stopAndCheck();
        Journal.assertOneWriterAtATime(database.url(), "shop");
        new CartLifetimes()
            .addLog(nodes.get(0).log())
            .addLog(nodes.get(1).log(), stoppedMillis)
            .addLog(nodes.get(2).log(), killedMillis)
            .addLog(mesh.nodes().get(3).log())
            .assertNoOverlap();
        System.out.println("Keyed carts: " + load);
      } finally {
        driver.kill().toCompletableFuture().get(30, TimeUnit.SECONDS);
      }
    }
  }

  static JvmNodeBuilder node(JvmMesh mesh, String name, PostgresDatabase database) {
    return mesh.node(name)
        .jvm("-Dactormesh.drain.quiet-period=100ms")
        .env("MESH_STATE_URL", database.url())
        .env("MESH_STATE_USER", "shop")
        .env("MESH_HTTP_PORT", "");
  }

  static MeshNode driver(JvmMesh mesh) {
    return CartNode.builder()
        .config(
            ConfigFactory.parseString(
                """
                actormesh.services.cart { deadline = 60 s, throttle { moving-calls = 100000, caller-in-flight = 100000 } }
                pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                """))
        .environment(
            Map.of(
                "MESH_NODE", "driver",
                "MESH_PORT", "0",
                "MESH_HTTP_PORT", "",
                "MESH_ADMIN_PORT", "0",
                "MESH_SERVICES", "none",
                "MESH_SEEDS", mesh.seeds()))
        .start();
  }

  /** Waits until every cart has acknowledged a call that started after the given time. */
  static void awaitAllCartsServed(CartLoad load, long since) {
    await().atMost(TIMEOUT).until(() -> load.minSuccessesSince(since) > 0);
  }

  /** Replaces a node as in a rolling update, and asserts that no call fails. */
  private static void replace(
      JvmMesh mesh, JvmNode node, PostgresDatabase database, CartLoad load) {
    long startNanos = System.nanoTime();
    node.sigterm();
    assertThat(node.awaitEnd(TIMEOUT)).isIn(0, 143);
    mesh.start(List.of(node(mesh, "four", database)));
    awaitAllCartsServed(load, System.nanoTime());
    printStats("replaced", load, startNanos);
    assertThat(load.failedSince(0)).isEmpty();
  }

  /**
   * Suspends a node until the other nodes have taken over its carts. The node is then resumed,
   * detects that it was removed from the cluster, and exits.
   *
   * @return the time at which the node was suspended, in milliseconds since the epoch
   */
  private static long pause(JvmNode node, CartLoad load) {
    long stopped = System.nanoTime();
    node.sigstop();
    long stoppedMillis = System.currentTimeMillis();
    awaitAllCartsServed(load, stopped);
    printStats("SIGSTOP", load, stopped);
    node.sigcont();
    node.awaitEnd(TIMEOUT);
    awaitAllCartsServed(load, System.nanoTime());
    return stoppedMillis;
  }

  private static void printStats(String phase, CartLoad load, long since) {
    System.out.println(
        "Keyed carts, "
            + phase
            + ": max latency "
            + load.maxLatencyMillis(since, System.nanoTime())
            + " ms, failed "
            + load.failedSince(since).size());
  }
}
