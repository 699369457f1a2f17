package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.node.MeshNode;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the mesh that a test finds if the previous one has left a node paused for too long. */
@Tag("full")
class RemovedWhilePausedTest {

  @Test
  void removedNodeIsReplacedBeforeTheNextTest() {
    try (MeshCluster mesh = MeshCluster.builder().nodes(3).start()) {
      MeshNode paused = mesh.node(2);
      mesh.pause(paused);
      assertThatThrownBy(mesh::resetState).hasMessageContaining(paused.name() + " is paused");
      await()
          .atMost(Duration.ofSeconds(90))
          .until(() -> MembershipViews.checkMembers(mesh.node(0), 2).isEmpty());

      mesh.restore();

      assertThat(mesh.nodes()).hasSize(3).doesNotContain(paused);
    }
  }
}
