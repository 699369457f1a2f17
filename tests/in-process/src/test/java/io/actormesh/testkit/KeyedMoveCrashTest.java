package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.actormesh.router.keyed.MovingPartitions;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceEndpoint;
import java.util.BitSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/** Tests the crash of a node while a partition is being handed off from it or to it. */
@Tag("full")
@Execution(CONCURRENT)
class KeyedMoveCrashTest {

  private static final int NODES = 4;
  private static final int LEAVING = 3;

  @Test
  void allKeysAreServedAfterHandoffSourceCrashes() throws Exception {
    crashDuringHandoff("source-crash-", MovingPartitions::outgoing);
  }

  @Test
  void allKeysAreServedAfterHandoffTargetCrashes() throws Exception {
    crashDuringHandoff("target-crash-", MovingPartitions::incoming);
  }

  /** Uses accounts with the given prefix, because all meshes record their actors in one place. */
  private static void crashDuringHandoff(String prefix, Function<MovingPartitions, BitSet> moving)
      throws Exception {
    try (MeshCluster mesh = mesh()) {
      mesh.awaitVisible("account", NODES);
      MeshNode caller = mesh.node(NODES);
      ServiceClient<Account.Command> accounts = caller.asService().client(Account.CONTRACT);
      await().atMost(60, SECONDS).until(() -> hostingNodes(accounts, prefix).size() == NODES);
      CompletableFuture<Integer> crashing = new CompletableFuture<>();
      var unusedSubscription =
          caller
              .services()
              .listen(
                  "account",
                  all ->
                      all.stream()
                          .filter(
                              endpoint ->
                                  !moving.apply(MovingPartitions.of(endpoint.labels())).isEmpty())
                          .forEach(endpoint -> crashing.complete(nodeIndex(endpoint))));

      var unusedDrain = mesh.node(LEAVING).drain();
      int crashed = crashing.get(60, SECONDS);
      mesh.kill(mesh.node(crashed));

      // Calls that are sent before the link detects the crash fail, because they may have run on
      // the crashed node.
      await()
          .atMost(90, SECONDS)
          .ignoreExceptions()
          .until(() -> !hostingNodes(accounts, prefix).isEmpty());
      assertThat(hostingNodes(accounts, prefix)).doesNotContain(crashed);
      Account.assertNoOverlap();
    }
  }

  private static int nodeIndex(ServiceEndpoint endpoint) {
    return Integer.parseInt(endpoint.endpoint().replaceAll("node-(\\d+)/.*", "$1"));
  }

  /**
   * Pays into enough accounts to cover every partition, and returns the indexes of the nodes that
   * host them.
   */
  private static Set<Integer> hostingNodes(ServiceClient<Account.Command> accounts, String prefix)
      throws Exception {
    return Account.hostingNodes(accounts, prefix, 400);
  }

  /** Starts a mesh in which all nodes except the last one host the service. */
  private static MeshCluster mesh() {
    return MeshCluster.builder()
        .nodes(NODES + 1)
        .config("actormesh.services.account.deadline = 50 s")
        .each(
            (node, index) -> {
              if (index < NODES) {
                node.host(
                    Account.CONTRACT,
                    Placement.keyed("account"),
                    account -> Account.create(account, index));
              }
            })
        .start();
  }
}
