package io.actormesh.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.test.CapturedLogs;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Verifies that a graceful shutdown logs no spurious connection warnings, which operators would
 * have to investigate.
 */
class QuietShutdownTest {

  private final MeshNode remaining = node("").host(Greeter.CONTRACT, Greeter::create).start();

  @AfterEach
  void stop() {
    remaining.close();
  }

  @Test
  void leavingNodeDoesNotWarnAboutConnectionsItCloses() throws Exception {
    MeshNode leaving = node("127.0.0.1:" + remaining.clusterPort()).start();
    try (CapturedLogs log = CapturedLogs.root().start()) {
      leaving.drain().toCompletableFuture().get(30, TimeUnit.SECONDS);
      // Only warnings about aborted connections fail the test, because the node that keeps running
      // may legitimately log a connection reset.
      assertThat(log.messages()).isNotEmpty().noneMatch(line -> line.contains("has been aborted"));
    }
  }

  private static MeshNodeBuilder node(String seeds) {
    return MeshNode.builder()
        .config(ConfigFactory.parseString("actormesh.drain.quiet-period = 0 s"))
        .environment(
            Map.of(
                "MESH_PORT", "0",
                "MESH_HTTP_PORT", "",
                "MESH_ADMIN_PORT", "0",
                "MESH_SEEDS", seeds));
  }
}
