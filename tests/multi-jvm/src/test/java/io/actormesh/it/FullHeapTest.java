package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a node reports a heap that stays nearly full. */
@JvmMeshTest(value = LeakingNode.class, seeds = 1)
@Tag("full")
class FullHeapTest {

  @Test
  void checkProbeAndLogWarnAboutAFullHeap(JvmMesh mesh) throws IOException {
    JvmNode node = mesh.start(List.of(mesh.node("leaking").jvm("-Xmx192m", "-Xmn96m"))).get(0);

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              assertThat(Http.json(node.adminUri("/mesh/v1/check")).at("/findings/0").toString())
                  .contains("CHECK-HEAP", "node leaking", "GC.heap_dump");
              assertThat(node.log()).contains("The heap is nearly full");
            });
    assertThat(Http.get(node.adminUri("/health/ready"))).contains("The heap is nearly full");
  }
}
