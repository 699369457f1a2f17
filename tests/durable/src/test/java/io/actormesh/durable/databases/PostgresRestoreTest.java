package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Item;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewStatus;
import io.actormesh.state.StateInternals;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.ProceduresPage;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshClusterBuilder;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restores a backup that is older than the first view, and than the events XYZ. */
@Tag("full")
class PostgresRestoreTest {

  record Log(String text) {}

  private static final View<Log> VIEW =
      View.of("logs", 1, Item.CONTRACT, Log.class)
          .fold(
              Item.Put.class,
              (row, event) ->
                  Optional.of(new Log(row.map(Log::text).orElse("") + event.value().group())));

  private static PostgresServer server;

  @BeforeAll
  static void backUpAndDeployView() throws Exception {
    server = PostgresServer.start();
    server.execute("CREATE DATABASE shop");
    try (MeshCluster mesh = builder("").each((node, index) -> Item.host(node)).start()) {
      write(mesh, "a");
      server.runScript(ProceduresPage.commands("Backup").get(0));
    }
    try (MeshCluster mesh = start("")) {
      write(mesh, "XYZ");
      assertThat(row(mesh)).isEqualTo("aXYZ");
    }
    server.execute("CREATE DATABASE deployed TEMPLATE shop");
  }

  @BeforeEach
  void resetDatabase() throws Exception {
    server.execute("DROP DATABASE shop WITH (FORCE)");
    server.execute("CREATE DATABASE shop TEMPLATE deployed");
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void documentedRestoreGivesCorrectViews() throws Exception {
    server.runScript(ProceduresPage.commands("Restore").get(0));

    try (MeshCluster mesh = start("")) {
      write(mesh, "bcde");

      assertThat(row(mesh)).isEqualTo("abcde");
      assertThat(ViewAdmin.get(mesh.node(0), "/health/ready")).doesNotContain("ahead");
    }
  }

  @Test
  void viewThatSurvivesARestoreIsReportedAndRepaired() throws Exception {
    server.runScript("pg_restore --clean --if-exists --dbname=shop shop.dump");
    Sql.execute(server.url("shop"), StateInternals.script("postgresql", "consumers"));
    String withoutDdl = "actormesh.state.create-tables = off";

    String fix;
    try (CapturedLogs log = CapturedLogs.root().start();
        MeshCluster mesh = start(withoutDdl)) {
      fix = ViewAdmin.awaitFix(mesh, "'view:logs:1' is ahead of the journal");
      log.awaitMessage(fix);
      log.awaitMessage("The key 'ann'");
      await()
          .atMost(30, SECONDS)
          .until(() -> ViewAdmin.get(mesh.node(0), "/mesh/v1/check").contains(fix));

      write(mesh, "bcde");
      await().atMost(30, SECONDS).until(() -> ViewAdmin.parked(mesh, VIEW).contains("is ahead"));
      assertThat(get(mesh.view(VIEW).get("ann"))).contains(new Log("aXYZ"));
    }
    Sql.execute(server.url("shop"), fix);

    try (MeshCluster mesh = start(withoutDdl)) {
      assertThat(row(mesh)).isEqualTo("abcde");
      assertThat(ViewAdmin.get(mesh.node(0), "/health/ready")).doesNotContain("ahead");
    }
  }

  @Test
  void snapshotReplacesARowThatIsAhead() throws Exception {
    View<Log> view =
        VIEW.fromSnapshot(
            Item.Count.class, (key, count) -> Optional.of(new Log("#" + count.events())));
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(server.settings())
            .each((node, index) -> Item.host(node).view(view))
            .start()) {
      Item.persist(mesh, Item.TRIMMED, Item.put("a"));
      assertThat(Item.current(mesh.view(view), Item.TRIMMED)).contains(new Log("a"));
      server.execute("UPDATE actormesh_view_logs_v1 SET mesh_sequence_number = 3");

      Item.persist(mesh, Item.TRIMMED, Item.put("b"), Item.put("c"), Item.put("d"));

      assertThat(Item.current(mesh.view(view), Item.TRIMMED)).contains(new Log("#4"));
    }
  }

  private static MeshClusterBuilder builder(String config) {
    return MeshCluster.builder().nodes(1).config(Sql.settings(server.url("shop")) + config);
  }

  private static MeshCluster start(String config) {
    return builder(config).each((node, index) -> Item.host(node).view(VIEW)).start();
  }

  private static void write(MeshCluster mesh, String letters) {
    letters.chars().forEach(each -> Item.persist(mesh, "ann", Item.put(Character.toString(each))));
  }

  private static String row(MeshCluster mesh) {
    await().atMost(30, SECONDS).until(() -> get(mesh.view(VIEW).status()) == ViewStatus.READY);
    return Item.current(mesh.view(VIEW), "ann").orElseThrow().text();
  }
}
