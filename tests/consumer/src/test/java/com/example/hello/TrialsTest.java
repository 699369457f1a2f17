package com.example.hello;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example of the manual's section on advancing time. */
@Tag("full")
@MeshTest(nodes = 1)
class TrialsTest {
  @EachNode
  static void node(MeshNodeBuilder node) {
    node.hostWith(Trials.CONTRACT, clients -> Trials.create(clients.clock()));
  }

  @Test
  void trialEndsAfterSevenDays(MeshCluster mesh) throws Exception {
    Instant started = mesh.clock().instant();

    mesh.advance(Duration.ofDays(6));
    assertThat(isActive(mesh, started)).isTrue();

    mesh.advance(Duration.ofDays(1));
    assertThat(isActive(mesh, started)).isFalse();
  }

  private static boolean isActive(MeshCluster mesh, Instant started) throws Exception {
    return mesh.client(Trials.CONTRACT).ask(Trials.Check::new, started).get(5, TimeUnit.SECONDS);
  }
}
