package io.actormesh.durable.entities;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.fixtures.Diaries;
import io.actormesh.fixtures.Diary;
import io.actormesh.testkit.MeshCluster;
import java.util.Map;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class CanaryPartitionsTest {

  @Test
  void partitionsAreSpreadEvenlyOverNodesOfDifferentVersions() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(2)
            .config("actormesh.keyed.partitions = 6")
            .environment(index -> Map.of("MESH_VERSION", index == 2 ? "1.1.0" : "1.0.0"))
            .each(
                (node, index) ->
                    node.host(
                        Diary.CONTRACT,
                        Diary.placement(),
                        key -> new Diary(PersistenceId.of("diary", key))))
            .start()) {
      var unused = mesh.start();
      awaitTwoPartitionsEach(mesh);

      mesh.drain(mesh.node(1));
      unused = mesh.start();

      awaitTwoPartitionsEach(mesh);
    }
  }

  private static void awaitTwoPartitionsEach(MeshCluster mesh) {
    await()
        .atMost(60, SECONDS)
        .untilAsserted(
            () -> {
              JsonNode keys =
                  new ObjectMapper()
                      .readTree(
                          Diaries.admin(mesh.node(0), "GET", "/mesh/v1/services/diary/keys")
                              .body());
              assertThat(keys.path("nodes"))
                  .map(node -> node.path("partitions").asInt())
                  .containsExactly(2, 2, 2);
            });
  }
}
