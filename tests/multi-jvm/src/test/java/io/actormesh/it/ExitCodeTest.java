package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the exit codes that a process supervisor sees when a node terminates. Only one JVM starts
 * at a time, so that the class can run beside a mesh of JVMs.
 */
@JvmMeshTest(value = ProbeNode.class, seeds = 1)
@Tag("full")
class ExitCodeTest {

  private static final int START_FAILED = 1;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @TempDir Path folder;

  @Test
  void failedJoinExitsWithOneInEachProfile(JvmMesh mesh) throws IOException {
    ProdProfile production = ProdProfile.create(mesh, folder, "one", "other");
    String seed = "one.test" + mesh.seeds().substring(mesh.seeds().indexOf(':'));
    JvmNode one = productionNode(production, "one", seed).launch();
    one.awaitReady(TIMEOUT);

    JvmNode lostInDev =
        launchWithShortJoinTimeout(mesh.node("lost-dev").env("MESH_SEEDS", "127.0.0.1:1"));
    assertThat(lostInDev.awaitEnd(TIMEOUT)).isEqualTo(START_FAILED);
    JvmNode lostInProd =
        launchWithShortJoinTimeout(productionNode(production, "other", "one.test:1"));
    assertThat(lostInProd.awaitEnd(TIMEOUT)).isEqualTo(START_FAILED);
    assertThat(lostInProd.log()).contains("no response from [one.test:1]", "join-timeout");

    JvmNode otherCluster =
        productionNode(production, "other", seed).jvm("-Dactormesh.cluster.name=other").launch();
    assertThat(otherCluster.awaitEnd(TIMEOUT)).isEqualTo(START_FAILED);
    assertThat(otherCluster.log()).contains("rejects this node: actormesh.cluster.name");
  }

  @Test
  void failedStartExitsWithOneEvenIfActorSystemHangs(JvmMesh mesh) {
    String shortTimeout = "pekko.coordinated-shutdown.phases.actor-system-terminate.timeout=1s";
    JvmNode stuck = mesh.node("stuck").main(StuckNode.class).jvm("-D" + shortTimeout).launch();
    assertThat(stuck.awaitEnd(TIMEOUT)).isEqualTo(START_FAILED);
    assertThat(stuck.log())
        .contains("There are no numbers.", "Timed out stopping the node's actor system");
  }

  @Test
  void removedNodeExitsWith255EvenIfActorSystemHangs() throws IOException {
    try (JvmMesh mesh = JvmMesh.of(RemovedStuckNode.class, 1)) {
      String selfSeed = mesh.seeds().replace("127.0.0.1", "removed.test");
      JvmNode removed =
          productionNode(ProdProfile.create(mesh, folder, "removed"), "removed", selfSeed)
              .jvm("-Dpekko.coordinated-shutdown.phases.actor-system-terminate.timeout=10m")
              .launch();
      assertThat(removed.awaitEnd(TIMEOUT)).as(removed::log).isEqualTo(255);
      assertThat(removed.log()).contains("terminated because it was removed from the cluster");
    }
  }

  private static JvmNode launchWithShortJoinTimeout(JvmNodeBuilder node) {
    return node.jvm("-Dactormesh.discovery.join-timeout=2s").launch();
  }

  /**
   * Returns a node with the production profile. Its admin port is bound to loopback, so it requires
   * neither TLS nor tokens.
   */
  private static JvmNodeBuilder productionNode(ProdProfile production, String name, String seeds) {
    return production.node(name, seeds).jvm("-Dactormesh.admin.bind-host=127.0.0.1");
  }
}
