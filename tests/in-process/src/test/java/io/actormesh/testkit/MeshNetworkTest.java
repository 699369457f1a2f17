package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the network faults that the test kit can simulate: latency, dropped connections, pauses and
 * partitions.
 */
@MeshTest(nodes = 3)
@Tag("full")
class MeshNetworkTest {

  private static final ServiceContract<Greeter.Command> ON_LAST_NODE =
      ServiceContract.of("last", Greeter.Command.class);

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.host(Greeter.CONTRACT, Greeter::create);
    if (index == 2) {
      node.host(ON_LAST_NODE, Greeter::create);
    }
  }

  private static String greet(MeshNode from) throws Exception {
    return from.asService()
        .client(Greeter.CONTRACT)
        .<Greeter.Greeting>ask(replyTo -> new Greeter.Greet("Ann", replyTo))
        .get(20, SECONDS)
        .text();
  }

  @Test
  void aSlowConnectionSlowsCallsDown(MeshCluster mesh) throws Exception {
    MeshNode caller = mesh.node(0);
    for (MeshNode other : List.of(mesh.node(1), mesh.node(2))) {
      mesh.network().delay(caller, other, Duration.ofMillis(300));
    }
    caller.withdraw("greeter").toCompletableFuture().get(20, SECONDS);

    long startNanos = System.nanoTime();
    assertThat(greet(caller)).contains("Ann");

    assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
        .isGreaterThan(Duration.ofMillis(600));
    caller.host(Greeter.CONTRACT, Greeter::create).toCompletableFuture().get(20, SECONDS);
  }

  @Test
  void droppedConnectionIsReestablished(MeshCluster mesh) throws Exception {
    MeshNode caller = mesh.node(0);
    caller.withdraw("greeter").toCompletableFuture().get(20, SECONDS);
    assertThat(greet(caller)).contains("Ann");

    mesh.network().drop(caller, mesh.node(1));
    mesh.network().drop(caller, mesh.node(2));

    await()
        .atMost(Duration.ofSeconds(10))
        .ignoreExceptions()
        .until(() -> greet(caller).contains("Ann"));
    mesh.awaitMembers(3);
    caller.host(Greeter.CONTRACT, Greeter::create).toCompletableFuture().get(20, SECONDS);
  }

  @Test
  void pausedNodeIsExcludedUntilItResumes(MeshCluster mesh) throws Exception {
    MeshNode paused = mesh.node(2);
    // This call opens the link. Without it, only the cluster would notice the pause, just before it
    // removes the node.
    mesh.awaitVisible("greeter", 3);
    assertThat(greetLastNode(mesh)).succeedsWithin(20, SECONDS);

    mesh.pause(paused);

    await()
        .atMost(Duration.ofSeconds(10))
        .until(() -> MembershipViews.checkInstances(mesh.node(0), "greeter", 2).isEmpty());
    assertThat(greet(mesh.node(0))).contains("Ann");
    CompletableFuture<Greeter.Greeting> waiting = greetLastNode(mesh);
    mesh.resume(paused);
    assertThat(waiting).succeedsWithin(20, SECONDS);
    mesh.awaitVisible("greeter", 3);
    mesh.awaitMembers(3);
    assertThat(greet(paused)).contains("Ann");
  }

  private static CompletableFuture<Greeter.Greeting> greetLastNode(MeshCluster mesh) {
    return mesh.node(0)
        .asService()
        .client(ON_LAST_NODE)
        .ask(replyTo -> new Greeter.Greet("Ann", replyTo));
  }

  @Test
  void bothSidesKeepServingAndTheMinorityTerminatesWhenItLearnsOfItsRemoval(MeshCluster mesh)
      throws Exception {
    List<MeshNode> nodes = mesh.nodes();
    MeshNode isolated = nodes.get(2);

    mesh.network().isolate(isolated);

    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> Cluster.get(nodes.get(0).system()).state().members().size() == 2);
    for (MeshNode node : nodes) {
      assertThat(greet(node)).contains("Ann");
    }
    mesh.network().heal();
    assertThat(isolated.whenTerminated()).succeedsWithin(Duration.ofSeconds(30));
  }

  @Test
  void meshRecoversFromShortPartition(MeshCluster mesh) throws Exception {
    mesh.network().partition(List.of(mesh.node(0)), List.of(mesh.node(1), mesh.node(2)));
    mesh.network().heal();

    mesh.awaitMembers(3);
    mesh.awaitVisible("greeter", 3);
    assertThat(greet(mesh.node(0))).contains("Ann");
  }
}
