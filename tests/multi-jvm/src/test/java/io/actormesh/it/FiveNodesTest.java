package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that five nodes that start concurrently with the same seed list form one mesh. */
@Tag("full")
@StartsJvms
class FiveNodesTest {

  private static final int NODES = 5;

  @Test
  void concurrentlyStartedNodesFormOneMesh() throws Exception {
    formMesh();
  }

  @Tag("soak")
  @RepeatedTest(20)
  void concurrentlyStartedNodesAlwaysFormOneMesh() throws Exception {
    formMesh();
  }

  private static void formMesh() throws Exception {
    Config config =
        ConfigFactory.parseString("pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off")
            .withFallback(ConfigFactory.load("it"));
    List<MeshNode> nodes = new ArrayList<>();
    try (JvmMesh ports = JvmMesh.of(ProbeNode.class, NODES)) {
      List<CompletableFuture<MeshNode>> starts = new ArrayList<>();
      String[] seeds = ports.seeds().split(",", -1);
      List<Integer> order = new ArrayList<>(IntStream.range(0, NODES).boxed().toList());
      long startNanos = System.nanoTime();
      Collections.shuffle(order, new Random(startNanos));
      for (int i : order) {
        starts.add(start(config, "five-" + i, seeds[i], ports.seeds()));
      }
      for (CompletableFuture<MeshNode> start : starts) {
        nodes.add(start.get(50, SECONDS));
      }
      await("order " + startNanos)
          .atMost(Duration.ofSeconds(20))
          .untilAsserted(
              () ->
                  assertThat(nodes)
                      .allMatch(node -> node.services().lookup("probe").size() == NODES));
      FormationTimes.print("seeds", startNanos);
    } finally {
      for (MeshNode node : nodes) {
        Driver.kill(node);
      }
    }
  }

  private static CompletableFuture<MeshNode> start(
      Config config, String name, String address, String seeds) {
    return ProbeNode.builder(name)
        .config(config)
        .environment(
            Map.of(
                "MESH_NODE",
                name,
                "MESH_PORT",
                address.substring(address.indexOf(':') + 1),
                "MESH_HTTP_PORT",
                "",
                "MESH_ADMIN_PORT",
                "0",
                "MESH_SEEDS",
                seeds))
        .startAsync()
        .toCompletableFuture();
  }
}
