package io.actormesh.durable.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.durable.types.Releases.Add;
import io.actormesh.durable.types.Releases.Added;
import io.actormesh.durable.types.Releases.Command;
import io.actormesh.durable.types.Releases.Ledger;
import io.actormesh.durable.types.Releases.Logic;
import io.actormesh.durable.types.Releases.Profile;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys a release that adds a field to the state, rolls it back, and deploys it again. */
@Tag("full")
class RollbackTest {

  @Test
  void rollbackErasesNothingSilentlyOnH2(@TempDir Path folder) throws SQLException {
    String url = "jdbc:h2:file:" + folder.resolve("state") + ";CASE_INSENSITIVE_IDENTIFIERS=TRUE";
    try (Connection connection = DriverManager.getConnection(url)) {
      rollBackAndForward("actormesh.state.url = \"" + url + "\"", connection);
    }
  }

  @Test
  void rollbackErasesNothingSilentlyOnPostgres() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create();
        Connection connection = DriverManager.getConnection(database.url(), "shop", "")) {
      rollBackAndForward(database.settings(), connection);
    }
  }

  private static void rollBackAndForward(String settings, Connection database) throws SQLException {
    start(settings, Releases.First.LOGIC).close();
    try (MeshCluster mesh = start(settings, Releases.Second.LOGIC)) {
      add(mesh, Releases.STATES, "kept", 5);
      add(mesh, Releases.STATES, "removed", 5);
      add(mesh, Releases.EVENTS, "replayed", 5);
      add(mesh, Releases.EVENTS, "resumed", 5, 1);
      add(mesh, Releases.EVENTS, "pruned", 5, 1, 1, 1);
      awaitSnapshot(database, "resumed", 2);
      await().atMost(Duration.ofSeconds(30)).until(() -> !hasFirstEvent(database, "pruned"));
    }
    try (MeshCluster mesh = start(settings, Releases.First.LOGIC)) {
      assertThat(add(mesh, Releases.STATES, "kept", 1, 1)).isEqualTo("State[count=3]");
      add(mesh, Releases.EVENTS, "replayed", 2);
      add(mesh, Releases.EVENTS, "resumed", 1, 1);
      assertThatThrownBy(() -> add(mesh, Releases.EVENTS, "pruned", 1))
          .hasMessageContaining("MESH-STATE");
      awaitSnapshot(database, "replayed", 2);
      awaitSnapshot(database, "resumed", 4);
    }
    try (MeshCluster mesh = start(settings, Releases.Third.LOGIC)) {
      add(mesh, Releases.STATES, "removed", 1);
    }
    try (MeshCluster mesh = start(settings, Releases.Second.LOGIC)) {
      assertThat(add(mesh, Releases.STATES, "kept", 0)).isEqualTo("State[count=3, total=5]");
      assertThat(add(mesh, Releases.STATES, "removed", 0)).isEqualTo("State[count=2, total=0]");
      assertThat(add(mesh, Releases.EVENTS, "replayed", 0)).isEqualTo("State[count=2, total=7]");
      assertThat(add(mesh, Releases.EVENTS, "resumed", 0)).isEqualTo("State[count=4, total=8]");
      assertThat(add(mesh, Releases.EVENTS, "pruned", 0)).isEqualTo("State[count=4, total=8]");
    }
  }

  private static <S> MeshCluster start(String settings, Logic<S> logic) {
    return MeshCluster.builder()
        .nodes(1)
        .config(settings)
        .each(
            (node, index) ->
                node.host(
                        Releases.EVENTS,
                        Placement.keyed("id").storing(Added.class, logic.type()),
                        id -> new Ledger<>(id, logic))
                    .host(
                        Releases.STATES,
                        Placement.keyed("id").storing(logic.type()),
                        id -> new Profile<>(id, logic)))
        .start();
  }

  /** Sends one command for each number of points, and returns the last state. */
  @CanIgnoreReturnValue
  private static String add(
      MeshCluster mesh, ServiceContract<Command> service, String id, int... points) {
    String state = "";
    for (int each : points) {
      state = Stages.get(mesh.client(service).<String>ask(replyTo -> new Add(id, each, replyTo)));
    }
    return state;
  }

  private static void awaitSnapshot(Connection database, String id, long number) {
    String query =
        "select 1 from \"snapshot\" where \"persistence_id\" = ? and \"sequence_number\" = ?";
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> Sql.exists(database, query, "ledger|" + id, number));
  }

  private static boolean hasFirstEvent(Connection database, String id) throws SQLException {
    return Sql.exists(
        database,
        "select 1 from \"event_journal\" where \"persistence_id\" = ? and \"sequence_number\" = 1"
            + " and not \"deleted\"",
        "ledger|" + id);
  }
}
