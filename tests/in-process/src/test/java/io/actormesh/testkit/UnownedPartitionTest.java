package io.actormesh.testkit;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.durable.partition.KeyedServices;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.CapturedLogs;
import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.dispatch.sysmsg.Unwatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the repair of a node that has missed the end of a region. */
@MeshTest(nodes = 2, config = "actormesh.services.account.deadline = 50 s")
@Tag("full")
class UnownedPartitionTest {

  private static final String TYPE = KeyedServices.role("account");

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.host(
        Account.CONTRACT, Placement.keyed("account"), account -> Account.create(account, index));
  }

  @Test
  void partitionsOfADeadRegionAreReportedAndGetANewOwner(MeshCluster mesh) throws Exception {
    mesh.awaitVisible("account", 2);
    ServiceClient<Account.Command> accounts = mesh.node(0).asService().client(Account.CONTRACT);
    await()
        .atMost(40, SECONDS)
        .until(() -> Account.hostingNodes(accounts, "a", 60).equals(Set.of(0, 1)));

    try (CapturedLogs log = CapturedLogs.root().start()) {
      stopRegionUnnoticed(mesh.node(1), mesh.node(0));
      log.awaitMessage("partitions without an owner");
    }

    assertThat(Account.hostingNodes(accounts, "a", 60)).containsExactly(0);
    Account.assertNoOverlap();
  }

  /** Removes the coordinator's watch, as if its system message had been lost. */
  private static void stopRegionUnnoticed(MeshNode owner, MeshNode oldest) {
    var system = owner.system().classicSystem();
    ActorRef region = ClusterSharding.get(system).shardRegion(TYPE);
    String address = Cluster.get(oldest.system().classicSystem()).selfAddress().toString();
    // Pekko's remote watcher watches on behalf of the coordinator.
    ActorRef watcher =
        get(
            system
                .actorSelection(address + "/system/remote-watcher")
                .resolveOne(Duration.ofSeconds(30)));
    ((InternalActorRef) region).sendSystemMessage(new Unwatch(region, watcher));
    region.tell(PoisonPill.getInstance(), ActorRef.noSender());
  }
}
