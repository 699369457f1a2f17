package io.actormesh.durable.entities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Cart;
import io.actormesh.fixtures.CartLifetimes;
import io.actormesh.fixtures.CartLoad;
import io.actormesh.fixtures.Journal;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests carts on five nodes when two nodes are isolated by a network partition, and when two nodes
 * crash in succession.
 */
@MeshTest(
    nodes = 5,
    config =
        """
        actormesh.services.cart {
          deadline = 60 s
          throttle { moving-calls = 100000, caller-in-flight = 100000 }
        }
        """)
class CartNetworkPartitionTest {

  private static final int CARTS = 40;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Queue<String> LOG = new ConcurrentLinkedQueue<>();

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.host(
        Cart.CONTRACT,
        Placement.keyed("cartId").storing(Cart.Event.class, Cart.Contents.class),
        cartId -> Cart.createWithLifecycleLog(cartId, LOG::add));
  }

  private static void awaitAllCartsServed(CartLoad load) {
    long since = System.nanoTime();
    await().atMost(TIMEOUT).until(() -> load.minSuccessesSince(since) > 0);
  }

  /**
   * Waits until the partitions are spread over all nodes. Initially the first node owns all
   * partitions, and they move only a few at a time, so a fault that is injected into another node
   * too early would not affect any cart.
   */
  private static void awaitRebalanced(MeshNode node) {
    // On a busy machine, each of about 50 moves is followed by a pause of up to 2 s.
    await()
        .atMost(TIMEOUT.multipliedBy(3))
        .untilAsserted(
            () ->
                assertThat(node.services().lookup("cart"))
                    .hasSize(5)
                    .map(
                        endpoint ->
                            HeldPartitions.parse(
                                endpoint.labels().getOrDefault(HeldPartitions.LABEL, "")))
                    .allMatch(held -> held.isPresent() && held.get().held().cardinality() >= 10));
  }

  @Tag("full")
  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void acknowledgedItemsAreStoredExactlyOnceDespitePartitionAndCrashes(MeshCluster mesh)
      throws Exception {
    mesh.awaitVisible("cart", 5);
    List<MeshNode> nodes = List.copyOf(mesh.nodes());
    CartLoad load = new CartLoad(nodes.get(0).asService().client(Cart.CONTRACT), "c", CARTS, 100);
    CartLoad minorityLoad =
        new CartLoad(nodes.get(4).asService().client(Cart.CONTRACT), "cut-off-", CARTS, 20);
    awaitRebalanced(nodes.get(0));
    awaitAllCartsServed(load);

    mesh.network().partition(nodes.subList(0, 3), nodes.subList(3, 5));
    await()
        .atMost(TIMEOUT)
        .until(() -> Cluster.get(nodes.get(0).system()).state().members().size() == 3);
    awaitAllCartsServed(load);
    mesh.network().heal();
    await().atMost(TIMEOUT).until(() -> mesh.nodes().size() == 3);
    mesh.start();
    mesh.start();
    awaitRebalanced(nodes.get(0));
    awaitAllCartsServed(load);

    mesh.kill(nodes.get(1));
    mesh.kill(nodes.get(2));
    awaitAllCartsServed(load);

    load.stopAndCheck();
    minorityLoad.stopAndCheck(nodes.get(0).asService().client(Cart.CONTRACT));
    Journal.assertOneWriterAtATime(
        nodes.get(0).system().settings().config().getString("actormesh.state.url"), "");
    new CartLifetimes().addLog(String.join("\n", LOG)).assertNoOverlap();
  }
}
