package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Diary;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.state.StateInternals;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PgBouncer;
import io.actormesh.test.database.PostgresServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests nodes whose only discovery method is the arbiter, and which have no directory. */
@Tag("full")
@Execution(ExecutionMode.CONCURRENT)
class ArbiterTest {

  private static final String POLICY = "/mesh/v1/policies/diary";

  @TempDir Path folder;

  private final List<MeshNode> nodes = new CopyOnWriteArrayList<>();
  private PostgresServer server;

  @BeforeEach
  void startServer() throws Exception {
    server = PostgresServer.start();
  }

  @AfterEach
  void stop() {
    nodes.forEach(node -> get(node.kill()));
    if (server != null) {
      server.close();
    }
  }

  @Test
  void policiesAndEntitiesSurviveTheReplacementOfAllNodesBehindAPooler() throws Exception {
    try (PgBouncer pool = PgBouncer.start(server, folder, 5)) {
      String url = "state.url = \"" + pool.url() + "\"";
      MeshNode first = start(url);
      MeshNode second = start(url);
      assertThat(second.services().lookup("diary")).hasSize(2);
      assertThat(append(first)).isEqualTo(1);
      assertThat(putPolicy(second, "deadline = 17 s")).contains("2/2").doesNotContain("memory");

      get(first.kill());
      get(second.kill());
      MeshNode replacement = start(url);

      assertThat(ViewAdmin.get(replacement, POLICY)).contains("17 s");
      await().atMost(90, SECONDS).until(() -> isVoter(replacement) && canRead(replacement));
      assertThat(append(replacement)).isEqualTo(2);
      get(replacement.drain());
      await()
          .atMost(30, SECONDS)
          .until(() -> server.count("actormesh_member where state < 4") == 0);
    }
  }

  @Test
  void oneOfFiveNodesTakesOverAllEntitiesAndChangesPolicies() {
    for (int i = 0; i < 5; i++) {
      start("");
    }
    MeshNode survivor = nodes.get(3);
    await().atMost(60, SECONDS).until(() -> isVoter(survivor) && canRead(survivor));

    nodes.stream()
        .filter(node -> !node.equals(survivor))
        .map(MeshNode::kill)
        .toList()
        .forEach(Stages::get);

    await().atMost(60, SECONDS).until(() -> canRead(survivor));
    await().atMost(60, SECONDS).until(() -> putPolicy(survivor, "deadline = 9 s").contains("1/1"));
  }

  @Test
  void policyThatIsChangedDuringAnOutageIsReportedAndStoredLater() throws Exception {
    MeshNode node = start("");
    server.crash();

    assertThat(putPolicy(node, "deadline = 17 s")).contains("not synchronized with the database");
    await().atMost(30, SECONDS).until(() -> !isVoter(node));
    assertThat(ViewAdmin.get(node, "/health/ready")).contains("Failed to access the arbiter");
    assertThat(node.ready()).isTrue();

    server.startProcess();
    await().atMost(60, SECONDS).until(() -> server.count("actormesh_policy") == 1);
  }

  @Test
  void callNamesTheDatabaseAfterALongOutage() {
    MeshNode node = start("cluster.max-time-without-arbiter = 30 s");
    await().atMost(60, SECONDS).until(() -> isVoter(node));
    server.crash();

    await()
        .atMost(120, SECONDS)
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> append(node))
                    .hasMessageContainingAll("MESH-NO-MAJORITY", "cannot reach the database"));
  }

  @Test
  void arbiterIsSwitchedOnAndOffWhileTheNodesKeepTheirSeeds() {
    MeshNode before = start("cluster.arbiter = none");
    assertThatThrownBy(() -> start("")).hasMessageContainingAll("already runs diary", "MESH_SEEDS");

    MeshNode with = start("discovery.seeds = [\"127.0.0.1:" + before.clusterPort() + "\"]");
    assertThat(with.services().lookup("diary")).hasSize(2);
    assertThat(ViewAdmin.get(with, "/health/ready")).contains("do not use the arbiter");

    get(before.drain());
    await().atMost(60, SECONDS).until(() -> isVoter(with));
    assertThat(append(with)).isEqualTo(1);

    MeshNode after =
        start(
            "cluster.arbiter = none, discovery.seeds = [\"127.0.0.1:" + with.clusterPort() + "\"]");
    assertThat(isVoter(with)).isFalse();
    get(with.drain());
    await().atMost(60, SECONDS).until(() -> canRead(after));
    assertThat(append(after)).isEqualTo(2);
  }

  @Test
  void userWithoutDdlRightsIsToldTheScriptAndTheGrant() throws Exception {
    String plain = "state { user = app, create-tables = off }";
    server.execute(StateInternals.script("postgresql"));
    server.execute(
        "CREATE ROLE app LOGIN; GRANT ALL ON ALL TABLES IN SCHEMA public TO app;"
            + " GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO app");
    assertThatThrownBy(() -> start(plain))
        .hasMessageContaining("meshctl tables <your jar> postgresql arbiter");

    server.execute(StateInternals.arbiterScriptWithoutGrants());
    assertThatThrownBy(() -> start(plain))
        .hasMessageContaining("ON actormesh_member, actormesh_policy TO app");

    server.execute(StateInternals.script("postgresql", "arbiter"));
    assertThat(append(start(plain))).isEqualTo(1);
  }

  @Test
  void newNodeThatNeverReachesTheDatabaseFailsWithItsLocation() throws Exception {
    server.crash();

    assertThatThrownBy(() -> start("discovery.join-timeout = 8 s"))
        .hasMessageContaining("Failed to access the arbiter " + server.url());
  }

  @CanIgnoreReturnValue
  private MeshNode start(String settings) {
    Config config =
        ConfigFactory.parseString(
            server.settings()
                + "actormesh { cluster.arbiter = postgresql, services.diary.deadline = 30 s }\n"
                + ("actormesh { drain.quiet-period = 100 ms, " + settings + "}"));
    MeshNode node =
        MeshNode.builder()
            .config(config.withFallback(ConfigFactory.load()))
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"))
            .host(
                Diary.CONTRACT, Diary.placement(), key -> new Diary(PersistenceId.of("diary", key)))
            .start();
    nodes.add(node);
    return node;
  }

  private static int append(MeshNode node) {
    return get(
        node.asService()
            .client(Diary.CONTRACT)
            .<Integer>ask(replyTo -> new Diary.Append("ann", "text", replyTo)));
  }

  private static boolean canRead(MeshNode node) {
    return IntStream.range(0, 100)
        .allMatch(
            key ->
                Stages.succeeds(
                    node.asService()
                        .client(Diary.CONTRACT)
                        .<Diary.Entries>ask(replyTo -> new Diary.Read("key" + key, replyTo))));
  }

  private static boolean isVoter(MeshNode node) {
    return ViewAdmin.get(node, "/metrics")
        .lines()
        .anyMatch(line -> line.matches("mesh_cluster_arbiter_up.* 1.*"));
  }

  private static String putPolicy(MeshNode node, String text) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.adminPort() + POLICY))
            .header("Content-Type", "application/hocon")
            .PUT(HttpRequest.BodyPublishers.ofString(text))
            .build();
    return get(HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString()))
        .body();
  }
}
