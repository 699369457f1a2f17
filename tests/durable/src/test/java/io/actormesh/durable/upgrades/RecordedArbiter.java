package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRequest;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStore;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The arbiter's rows in a dump of PostgreSQL: a killed voter, its bound, and a policy. */
final class RecordedArbiter {

  private static final String MESH = "parcels";
  private static final String POLICY = "label";

  /** The bound that the only member of a mesh stores with the timeouts of the test kit. */
  private static final Duration BOUND = Duration.ofSeconds(16);

  /** The settings of the writer and the reader. */
  static final String SETTINGS =
      "actormesh.cluster { name = " + MESH + ", arbiter = postgresql }\n";

  private RecordedArbiter() {}

  /** Stores the policy, and waits for the vote of the mesh's only node. */
  static void write(MeshCluster mesh, String url) {
    get(
        mesh.node(0)
            .controller()
            .change(
                new PolicyChange(
                    POLICY,
                    "deadline = 47 s",
                    false,
                    PolicyChange.ANY,
                    "maja",
                    Duration.ofSeconds(30))));
    await()
        .atMost(30, SECONDS)
        .until(() -> Sql.count(url, "actormesh_policy") == 1 && voters(url) == 1);
    await()
        .atMost(30, SECONDS)
        .until(() -> Sql.count(url, "actormesh_member where mesh = '$bound' and format = 2") == 1);
  }

  /** Replaces the recorded port, which a new node probes, with one that is known to be closed. */
  static void closeFormerPort(String url) throws SQLException {
    Sql.execute(
        url,
        "update actormesh_member set address = '127.0.0.1:%d' where mesh = '%s'"
            .formatted(UnusedPorts.next(), MESH));
  }

  /** Checks how a starting process reads the row of the writer. */
  static void checkFormerVoter(String url) {
    StateSettings settings = new StateSettings(url, "shop", "", Path.of("unused"), 1, true);
    NodeId self = new NodeId("127.0.0.1:" + UnusedPorts.next(), 1);
    ArbiterRow own = new ArbiterRow(self, ArbiterRow.State.STOPPED, 1, 0, 0);
    try (ArbiterStore store = new JdbcStateStore().arbiter(settings, MESH)) {
      assertThat(
              store
                  .exchange(new ArbiterRequest(own, 0, Set.of(), Map.of(), List.of(), null))
                  .rows())
          .filteredOn(row -> row.state() == ArbiterRow.State.VOTER)
          .singleElement()
          .satisfies(
              row -> {
                assertThat(row.bound()).isEqualTo(BOUND.toMillis());
                assertThat(row.copied()).isTrue();
              });
    }
  }

  /** Checks that the reader has replaced the writer as the only voter, and has its policy. */
  static void check(MeshCluster mesh, String url) throws SQLException {
    assertThat(voters(url)).isOne();
    assertThat(
            Sql.count(
                url,
                "actormesh_member where state = 2 and address like '%:"
                    + mesh.node(0).clusterPort()
                    + "'"))
        .isOne();
    assertThat(
            requireNonNull(mesh.node(0).controller().state().policies().get(POLICY))
                .current()
                .text())
        .contains("47 s");
  }

  private static long voters(String url) throws SQLException {
    return Sql.count(url, "actormesh_member where mesh = '" + MESH + "' and state = 2");
  }
}
