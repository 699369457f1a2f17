package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.router.keyed.MovingPartitions;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceEndpoint;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests draining the nodes of a keyed service, including all of them at the same time. */
@Tag("extended")
@Execution(CONCURRENT)
class KeyedShutdownTest {

  /**
   * Shutdown timeouts that are so long that the test fails on any machine if a node waits for one
   * of them to expire.
   */
  private static final String TIMEOUTS =
      """
      actormesh.drain.patience = 120 s
      pekko.coordinated-shutdown.phases.cluster-sharding-shutdown-region.timeout = 120 s
      """;

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void lastNodesDoNotWaitForHandoff(int nodes) {
    try (MeshCluster mesh = mesh(nodes)) {
      mesh.awaitVisible("account", nodes);
      CompletableFuture<?>[] drains =
          IntStream.range(0, nodes).mapToObj(mesh::node).toList().stream()
              .map(node -> node.drain().toCompletableFuture())
              .toArray(CompletableFuture[]::new);
      assertThat(CompletableFuture.allOf(drains)).succeedsWithin(40, SECONDS);
    }
  }

  @Tag("full")
  @Test
  void drainCompletesPromptlyIfHandoffTargetAlsoDrains() {
    try (MeshCluster mesh = mesh(2)) {
      mesh.awaitVisible("account", 2);
      MeshNode first = mesh.node(0);
      MeshNode second = mesh.node(1);
      CompletableFuture<?> firstDrain = first.drain().toCompletableFuture();
      await()
          .atMost(40, SECONDS)
          .pollInterval(Duration.ofMillis(5))
          .until(() -> partitions(second) > 3);

      CompletableFuture<?> secondDrain = second.drain().toCompletableFuture();

      assertThat(CompletableFuture.allOf(firstDrain, secondDrain)).succeedsWithin(40, SECONDS);
    }
  }

  @Tag("full")
  @Test
  void nodeServesPartitionUntilShardingHasReassignedIt() {
    try (MeshCluster mesh = mesh(2)) {
      mesh.awaitVisible("account", 2);
      MeshNode leaving = mesh.node(0);
      await().atMost(40, SECONDS).until(() -> partitions(leaving) > 15);
      AtomicBoolean seen = new AtomicBoolean();
      var unusedSubscription =
          leaving
              .services()
              .listen("account", all -> seen.compareAndSet(false, anyHeldAndIncoming(all)));

      mesh.drain(leaving);

      assertThat(seen).isTrue();
    }
  }

  private static boolean anyHeldAndIncoming(List<ServiceEndpoint> endpoints) {
    BitSet held = new BitSet();
    BitSet incoming = new BitSet();
    for (ServiceEndpoint endpoint : endpoints) {
      HeldPartitions.parse(endpoint.labels().getOrDefault(HeldPartitions.LABEL, ""))
          .ifPresent(parsed -> held.or(parsed.held()));
      incoming.or(MovingPartitions.of(endpoint.labels()).incoming());
    }
    return held.intersects(incoming);
  }

  private static int partitions(MeshNode node) {
    return node.services().lookup("account").stream()
        .filter(endpoint -> endpoint.endpoint().startsWith(node.name() + "/"))
        .map(endpoint -> endpoint.labels().getOrDefault(HeldPartitions.LABEL, ""))
        .flatMap(label -> HeldPartitions.parse(label).stream())
        .mapToInt(parsed -> parsed.held().cardinality())
        .sum();
  }

  private static MeshCluster mesh(int nodes) {
    return MeshCluster.builder()
        .nodes(nodes)
        .config(TIMEOUTS)
        .each(
            (node, index) ->
                node.host(
                    Account.CONTRACT,
                    Placement.keyed("account"),
                    account -> Account.create(account, index)))
        .start();
  }
}
