package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Diary;
import io.actormesh.fixtures.Inbox;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.MariaDbServer;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that runtime policies survive all nodes of a mesh without an arbiter. */
@Tag("extended")
class StoredPolicySurvivalTest {

  private static final String POLICY = "/mesh/v1/policies/default";
  private static final String DEADLINE = "17 s";

  @TempDir private Path folder;
  private final List<MeshNode> nodes = new ArrayList<>();

  @AfterEach
  void stop() {
    nodes.forEach(node -> get(node.kill()));
    nodes.clear();
  }

  @Test
  void policiesOfAStatelessMeshSurviveInPostgresUnderItsName() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      assertSurvives(false, database.settings());

      assertThat(hasPolicy(start(false, database.settings() + "actormesh.cluster.name = other")))
          .isFalse();
      stop();
    }
  }

  @Test
  void loneNodeWithoutADatabaseKeepsItsPoliciesUnlessItsPortIsZero() {
    assertSurvives(false, "actormesh.cluster.port = " + UnusedPorts.next());

    assertThat(change(start(false, ""))).contains("\"kept\":\"0/1\"");
  }

  @Tag("full")
  @Test
  void policiesSurviveWithTheEmbeddedDatabaseAndInAnH2File() {
    assertSurvives(true, "");
    assertSurvives(true, "actormesh.state.url = \"jdbc:h2:file:" + folder.resolve("own") + "\"");
  }

  @Tag("full")
  @Test
  void policiesSurviveInMariaDbWhichMustFlushItsCommits() throws Exception {
    MariaDbServer server = MariaDbServer.start();
    try {
      String url = server.createDatabase("shop");
      Sql.execute(url, "SET GLOBAL default_storage_engine = MyISAM");
      assertSurvives(true, Sql.settings(url));
      assertThat(Sql.count(url, "information_schema.tables WHERE engine = 'MyISAM'")).isZero();

      Sql.execute(url, "SET GLOBAL innodb_flush_log_at_trx_commit = 2");
      assertThatThrownBy(() -> start(true, Sql.settings(url)))
          .hasMessageContaining("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
    } finally {
      server.stop();
    }
  }

  @Tag("full")
  @Test
  void policiesSurviveWhenAFullStopSwitchesTheArbiter() throws Exception {
    for (List<String> arbiters :
        List.of(List.of("none", "postgresql"), List.of("postgresql", "none"))) {
      try (PostgresDatabase database = PostgresDatabase.create()) {
        String settings = database.settings() + "actormesh.cluster.arbiter = ";
        MeshNode before = start(false, settings + arbiters.get(0));
        change(before);
        get(before.drain());

        assertThat(hasPolicy(start(false, settings + arbiters.get(1)))).isTrue();
        stop();
      }
    }
  }

  @Tag("full")
  @Test
  void firstNodeWaitsForTheStoredPolicies() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create();
        CapturedLogs log =
            CapturedLogs.of("io.actormesh.runtime.controller.PolicyMirror").start()) {
      change(start(false, database.settings()));
      stop();
      database.execute("ALTER TABLE actormesh_reminder RENAME message TO hidden");

      CompletableFuture<MeshNode> starting =
          builder(false, database.settings()).startAsync().toCompletableFuture();
      await().atMost(30, SECONDS).until(() -> !log.messages().isEmpty());
      await().during(2, SECONDS).until(() -> !starting.isDone());
      database.execute("ALTER TABLE actormesh_reminder RENAME hidden TO message");
      nodes.add(get(starting));

      assertThat(hasPolicy(nodes.get(0))).isTrue();
      stop();
    }
  }

  @Tag("full")
  @Test
  void statementInTheWarningOfARenamedMeshRestoresItsPolicies() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      MeshNode former = start(true, database.settings());
      change(former);
      get(former.drain());
      String renamed = database.settings() + "actormesh.cluster.name = store";

      String health = ViewAdmin.get(start(true, renamed), "/health/ready");
      int start = health.indexOf("UPDATE");
      database.execute(health.substring(start, health.indexOf(';', start)));
      get(nodes.get(1).drain());

      assertThat(hasPolicy(start(true, renamed))).isTrue();
      stop();
    }
  }

  private void assertSurvives(boolean stateful, String settings) {
    MeshNode first = start(stateful, settings);
    assertThat(hasPolicy(first)).isFalse();
    assertThat(change(first)).contains("\"kept\":\"1/1\"");
    stop();

    assertThat(hasPolicy(start(stateful, settings))).isTrue();
    stop();
  }

  private static boolean hasPolicy(MeshNode node) {
    return ViewAdmin.send(node, "GET", POLICY).body().contains(DEADLINE);
  }

  private static String change(MeshNode node) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.adminPort() + POLICY))
            .header("Content-Type", "application/hocon")
            .PUT(HttpRequest.BodyPublishers.ofString("deadline = " + DEADLINE))
            .build();
    return get(HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString()))
        .body()
        .replace(" ", "");
  }

  private MeshNode start(boolean stateful, String settings) {
    MeshNode node = builder(stateful, settings).start();
    nodes.add(node);
    return node;
  }

  private MeshNodeBuilder builder(boolean stateful, String settings) {
    String defaults =
        """
        actormesh {
          cluster.port = 0
          keyed.partitions = 4
          drain.quiet-period = 100 ms
          state.directory = "%s"
        }
        """
            .formatted(folder);
    MeshNodeBuilder builder =
        MeshNode.builder()
            .config(ConfigFactory.load(ConfigFactory.parseString(defaults + settings)))
            .environment(Map.of("MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"));
    Inbox inbox = new Inbox("inbox");
    return stateful
        ? builder.host(
            Diary.CONTRACT, Diary.placement(), key -> new Diary(PersistenceId.of("diary", key)))
        : builder.host(inbox.contract, inbox::create);
  }
}
