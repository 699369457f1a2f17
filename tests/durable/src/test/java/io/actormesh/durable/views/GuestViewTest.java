package io.actormesh.durable.views;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Item;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.known.KnownMeshFile;
import io.actormesh.membership.formation.known.RememberedCluster;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.Stages;
import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.PostgresDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the views of a node that starts without a majority. */
@Tag("full")
class GuestViewTest {

  private static final String SETTINGS =
      """
      actormesh {
        cluster { host = "127.0.0.1", profile = fast }
        link.port = 0
        ingress.port = 0
        admin.port = 0
        drain.quiet-period = 100 ms
        state.user = shop
        keyed.partitions = 4
        services.item.deadline = 30 s
      }
      pekko.coordinated-shutdown { run-by-jvm-shutdown-hook = off, exit-jvm = off }
      """;

  @TempDir Path directory;

  private final List<Integer> ports =
      List.of(UnusedPorts.next(), UnusedPorts.next(), UnusedPorts.next());

  @Test
  void guestAnswersQueriesAndMaintainsTheViewOnceAMajorityIsBack() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      try (MeshNode node = start(0, database)) {
        Item.persist(node.asService(), "lamp", Item.put("new"));
        await().ignoreExceptions().untilAsserted(() -> assertGroup(node, "new"));
      }
      saveCrashedMesh(1);

      try (MeshNode guest = start(1, database)) {
        assertThat(Stages.failure(Item.send(guest.asService(), "lamp", Item.put("lost"))))
            .hasMessageContaining("MESH-NO-MAJORITY");
        assertGroup(guest, "new");

        try (MeshNode second = start(2, database)) {
          await()
              .atMost(Duration.ofMinutes(1))
              .until(
                  () -> Stages.succeeds(Item.send(second.asService(), "lamp", Item.put("sold"))));
          assertGroup(guest, "sold");
        }
      }
    }
  }

  private static void assertGroup(MeshNode node, String group) {
    assertThat(Item.current(node.asService().view(Item.VIEW), "lamp").orElseThrow().group())
        .isEqualTo(group);
  }

  private void saveCrashedMesh(int index) throws IOException {
    KnownMesh mesh = new KnownMesh(1, Map.of(address(0), "n0", address(1), "n1", address(2), "n2"));
    new KnownMeshFile(directory.resolve("n" + index))
        .save(new RememberedCluster(mesh, "", address(index)));
  }

  private MeshNode start(int index, PostgresDatabase database) {
    return Item.host(MeshNode.builder())
        .view(Item.VIEW)
        .config(ConfigFactory.parseString(SETTINGS).withFallback(ConfigFactory.load()))
        .environment(
            Map.of(
                "MESH_NODE", "n" + index,
                "MESH_PORT", ports.get(index).toString(),
                "MESH_SEEDS", String.join(",", address(0), address(1), address(2)),
                "MESH_POLICIES_DIR", directory.resolve("n" + index).toString(),
                "MESH_STATE_URL", database.url()))
        .start();
  }

  private String address(int index) {
    return "127.0.0.1:" + ports.get(index);
  }
}
