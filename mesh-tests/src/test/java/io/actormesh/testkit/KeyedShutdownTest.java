package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.node.Placement;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All nodes of a keyed service end at the same time. */
class KeyedShutdownTest {

  /** So long that a node which waits for them fails the test, on whatever machine. */
  private static final String TIMEOUTS =
      """
      actormesh.drain.patience = 120 s
      pekko.coordinated-shutdown.phases.cluster-sharding-shutdown-region.timeout = 120 s
      """;

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theLastNodesDoNotWaitForAnotherToTakeTheirKeys(int nodes) {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(nodes)
            .config(TIMEOUTS)
            .each(
                (node, place) ->
                    node.host(
                        Account.CONTRACT,
                        Placement.keyed("account"),
                        account -> Account.create(account, place)))
            .start()) {
      mesh.awaitVisible("account", nodes);
      CompletableFuture<?>[] ends =
          IntStream.range(0, nodes).mapToObj(mesh::node).toList().stream()
              .map(node -> node.drain().toCompletableFuture())
              .toArray(CompletableFuture[]::new);
      assertThat(CompletableFuture.allOf(ends)).succeedsWithin(40, SECONDS);
    }
  }
}
