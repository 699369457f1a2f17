package io.actormesh.durable.entities;

import static io.actormesh.test.Stages.failure;
import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.fixtures.Diary;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests services whose keys, factories or stored types are easy to get wrong. */
@Tag("extended")
class DeclarationsTest {

  private static final String URL =
      "jdbc:h2:mem:declarations;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";

  private static MeshCluster mesh;

  private static void host(MeshNodeBuilder node, String service, KeyedPlacement placement) {
    node.host(Diary.contract(service), placement, key -> new Diary(PersistenceId.of(service, key)));
  }

  private static CompletionStage<Integer> append(MeshCluster target, String service, String key) {
    return target
        .client(Diary.contract(service))
        .ask(replyTo -> new Diary.Append(key, "text", replyTo));
  }

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(Sql.settings(URL) + "actormesh.services.default.deadline = 30 s")
            .each(
                (node, index) -> {
                  host(node, "profile", Diary.placement());
                  host(node, "archive", Diary.placement());
                })
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  @Test
  void factoryExceptionFailsCallWithoutAffectingOtherKeys() {
    for (int i = 0; i < 3; i++) {
      MeshFailure failure = failure(append(mesh, "profile", "auth0|123"));

      assertThat(failure.code()).isEqualTo(FailureCode.SERVICE_FAILED);
      assertThat(failure).hasMessageContaining("reserved character");
    }
    assertThat(get(append(mesh, "profile", "healthy"))).isOne();
  }

  @Test
  void servicesThatShareATypeStoreItUnderTheirOwnNames() throws SQLException {
    for (String service : List.of("profile", "archive")) {
      for (int i = 0; i < 11; i++) {
        get(append(mesh, service, "shared"));
      }

      String condition = " where persistence_id = '%s|shared' and %s_ser_manifest like '1/%1$s/%%'";
      assertThat(Sql.count(URL, "event_journal" + condition.formatted(service, "event")))
          .isEqualTo(11);
      assertThat(Sql.count(URL, "snapshot" + condition.formatted(service, "snapshot"))).isOne();
    }
  }

  @Test
  void rowsThatWereStoredUnderTheOtherServicesNameStayReadable() throws SQLException {
    get(append(mesh, "profile", "earlier"));
    get(mesh.entities("profile").passivate("earlier"));
    Sql.execute(
        URL,
        "update event_journal set event_ser_manifest = '1/archive/entry' where persistence_id ="
            + " 'profile|earlier'");

    assertThat(get(append(mesh, "profile", "earlier"))).isEqualTo(2);
  }

  @Test
  void aPersistentBehaviorWithoutStoringFailsWithTheFix() {
    try (MeshCluster cluster = startSingleNode(Placement.keyed("key"))) {
      assertThat(failure(append(cluster, "single", "a"))).hasMessageContaining(".storing(");
    }
  }

  @Test
  void anEventTypeThatIsMissingFromStoringFailsWithItsNameAndTheFix() {
    try (MeshCluster cluster =
        startSingleNode(Placement.keyed("key").storing(Diary.Entries.class))) {
      assertThat(failure(append(cluster, "single", "a")))
          .hasMessageContainingAll(".storing(", "Diary$Entry");
    }
  }

  @Test
  void aStateTypeThatIsMissingFromStoringIsLoggedWithItsNameAndTheFix() {
    try (CapturedLogs log = CapturedLogs.root().start();
        MeshCluster cluster = startSingleNode(Placement.keyed("key").storing(Diary.Entry.class))) {
      for (int i = 0; i < 10; i++) {
        get(append(cluster, "single", "a"));
      }

      log.awaitMessage("Diary$Entries. Add this type to Placement.keyed(...).storing(...)");
    }
  }

  @Test
  void malformedUrlIsRejectedWithoutRevealingPassword() {
    MeshNodeBuilder node =
        MeshNode.builder()
            .environment(Map.of("MESH_STATE_URL", "postgres://ann:top/secret@db/shop"));

    assertThatThrownBy(node::start)
        .hasMessageContaining("invalid database URL")
        .hasMessageNotContaining("secret");
  }

  @Test
  void anInternalOperationCannotBeGivenARoute() {
    MeshNodeBuilder node = MeshNode.builder();

    assertThatThrownBy(
            () -> node.expose(Diary.CONTRACT, http -> http.post("/ring", Diary.Ring.class)).start())
        .hasMessageContaining("Ring is an internal operation");
  }

  private static MeshCluster startSingleNode(KeyedPlacement placement) {
    return MeshCluster.builder()
        .nodes(1)
        .config("actormesh.services.default.deadline = 30 s")
        .each((node, index) -> host(node, "single", placement))
        .start();
  }
}
