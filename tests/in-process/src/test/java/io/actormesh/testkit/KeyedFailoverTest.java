package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that keyed services fail over without waiting for {@code down-removal-margin}, which delays
 * Pekko's singletons by one hour in this configuration.
 */
@MeshTest(
    nodes = 4,
    config =
        """
        actormesh.services.account.deadline = 50 s
        pekko.cluster.down-removal-margin = 1 h
        """)
@Tag("full")
class KeyedFailoverTest {

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.host(
        Account.CONTRACT, Placement.keyed("account"), account -> Account.create(account, index));
  }

  private static Set<Integer> hostingNodes(ServiceClient<Account.Command> accounts)
      throws Exception {
    return Account.hostingNodes(accounts, "a", 60);
  }

  @Test
  void keysOfCrashedNodeMoveAsSoonAsItIsRemoved(MeshCluster mesh) throws Exception {
    mesh.awaitVisible("account", 4);
    ServiceClient<Account.Command> accounts = mesh.node(1).asService().client(Account.CONTRACT);
    await().atMost(40, SECONDS).until(() -> hostingNodes(accounts).equals(Set.of(0, 1, 2, 3)));

    // Kill an ordinary node first, and then the node that runs the shard coordinator.
    for (int index : new int[] {3, 0}) {
      MeshNode crashing = mesh.node(index);
      mesh.kill(crashing);
      assertThat(hostingNodes(accounts)).doesNotContain(index);
    }
    Account.assertNoOverlap();
  }
}
