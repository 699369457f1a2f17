package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Partitions a mesh of three JVMs so that the first seed node is on the minority side. */
@JvmMeshTest(value = LedgerNode.class, seeds = 3)
@Tag("extended")
@StartsJvms
class PartitionTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String[] FAST_FAILURE_DETECTION = {
    "-Dactormesh.cluster.failure-detector.heartbeat-interval=200ms",
    "-Dactormesh.cluster.failure-detector.acceptable-pause=2s",
    "-Dactormesh.cluster.split-brain.stable-after=2s",
    "-Dactormesh.discovery.seed-timeout=1s"
  };

  @TempDir Path dataDirectory;

  @Test
  @Timeout(value = 3, unit = TimeUnit.MINUTES)
  void isolatedNodeDoesNotFormSecondMeshAfterRestartAndRejoinsWhenHealed(JvmMesh mesh)
      throws Exception {
    List<JvmNode> nodes =
        mesh.start(Stream.of("one", "two", "three").map(name -> node(mesh, name)).toList());
    String seed = mesh.seeds().split(",", -1)[0];

    mesh.network().isolate(nodes.get(0));
    nodes.get(0).awaitEnd(TIMEOUT);
    JvmNode restarted =
        node(mesh, "one").env("MESH_PORT", seed.substring(seed.indexOf(':') + 1)).launch();

    await().atMost(TIMEOUT).until(() -> restarted.log().contains("Not forming a new mesh"));
    List<JvmNode> majority = nodes.subList(1, 3);
    for (JvmNode node : majority) {
      await().atMost(TIMEOUT).until(() -> members(node).equals(Set.of("two", "three")));
    }
    assertThat(restarted.ready()).isFalse();

    mesh.network().heal();
    restarted.awaitReady(TIMEOUT);
    for (JvmNode node : majority) {
      await().atMost(TIMEOUT).until(() -> members(node).equals(Set.of("one", "two", "three")));
    }
    assertThat(restarted.log()).doesNotContain("No existing mesh found");
  }

  private JvmNodeBuilder node(JvmMesh mesh, String name) {
    return mesh.node(name)
        .jvm(FAST_FAILURE_DETECTION)
        .env("MESH_POLICIES_DIR", dataDirectory.resolve(name).toString())
        .env("MESH_HTTP_PORT", "");
  }

  private static Set<String> members(JvmNode node) throws IOException {
    Set<String> names = new TreeSet<>();
    for (JsonNode each : Http.json(node.adminUri("/mesh/v1/nodes")).path("nodes")) {
      names.add(each.path("name").asText());
    }
    return names;
  }
}
