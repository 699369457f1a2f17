package io.actormesh.testkit.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@JvmMeshTest(value = EchoMain.class, seeds = 1)
@Tag("full")
class JvmMeshDriverTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @BeforeAll
  static void start(JvmMesh mesh) {
    JvmNode seed = mesh.start("seed").get(0);
    assertThat(seed.log()).contains("Node seed is ready");
  }

  @Test
  void processExitsWhenTestJvmIsGone(JvmMesh mesh) throws IOException {
    JvmNode orphan = mesh.node("orphan").launch();
    orphan.process().getOutputStream().close();
    assertThat(orphan.awaitEnd(TIMEOUT)).isEqualTo(ChildMain.ORPHANED_EXIT_CODE);
  }

  @Test
  void prematureExitIsReportedWithLog(JvmMesh mesh) {
    JvmNode node = mesh.node("wrong").env("MESH_PROFILE", "nonsense").launch();
    assertThatThrownBy(() -> node.awaitReady(TIMEOUT))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("wrong exited with code 1")
        .hasMessageContaining("MESH_PROFILE");
  }

  @Test
  void killedProcessIsNotAlive(JvmMesh mesh) {
    JvmNode victim = mesh.node("victim").launch();
    victim.kill9();
    assertThat(victim.alive()).isFalse();
    assertThat(victim.awaitEnd(TIMEOUT)).isEqualTo(137);
  }
}
