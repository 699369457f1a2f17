package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Diary;
import io.actormesh.fixtures.Inbox;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.controller.FormerPolicies;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.PostgresDatabase;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the warning about the runtime policies of a former {@code cluster.name}. */
@Tag("full")
@Execution(ExecutionMode.CONCURRENT)
class RenamedMeshTest {

  private static final String POLICIES = "/mesh/v1/policies/";
  private static final String WARNING = "do not apply";
  private static final String NO_DATABASE = "state.url = \"\", ";
  private static final String ARBITER = "cluster.arbiter = postgresql";

  @RegisterExtension final CapturedLogs log = CapturedLogs.of(FormerPolicies.class);

  private final List<MeshNode> nodes = new ArrayList<>();
  private PostgresDatabase database;

  @BeforeEach
  void createDatabase() throws Exception {
    database = PostgresDatabase.create();
    database.execute("CREATE SCHEMA \"Ours\"");
  }

  @AfterEach
  void stop() {
    nodes.forEach(node -> get(node.kill()));
    database.close();
  }

  @Test
  void statementInTheWarningRestoresThePolicies() throws Exception {
    Inbox inbox = new Inbox("deleted");
    MeshNode former = start(diaries("diary").host(inbox.contract, inbox::create), "shop", ARBITER);
    put(former, "diary", "deadline = 17 s");
    put(former, "default", "deadline = 19 s");
    put(former, "deleted", "deadline = 21 s");
    assertThat(ViewAdmin.send(former, "DELETE", POLICIES + "deleted").statusCode()).isEqualTo(200);
    get(former.drain());

    MeshNode renamed = start(diaries("diary"), "store", ARBITER);

    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("[default, diary]", "'" + mesh("shop") + "'");
    assertThat(ViewAdmin.get(renamed, "/health/ready")).contains(WARNING);
    assertThat(ViewAdmin.get(renamed, "/mesh/v1/check")).contains(WARNING, "UPDATE");
    assertThat(renamed.ready()).isTrue();

    database.execute(statement("UPDATE"));
    await().atMost(60, SECONDS).until(() -> hasPolicy(renamed, "diary", "17 s"));
    awaitNoWarning(renamed);
  }

  @Test
  void defaultPolicyAloneIsReportedUntilItIsDiscarded() throws Exception {
    MeshNode former = start(diaries("diary"), "shop", ARBITER);
    put(former, "default", "deadline = 19 s");
    get(former.kill());

    MeshNode renamed = start(diaries("diary"), "store", ARBITER);
    assertThat(ViewAdmin.get(renamed, "/health/ready")).contains("[default]", WARNING);

    database.execute(statement("DELETE"));
    awaitNoWarning(renamed);
  }

  @Test
  void statelessMeshWarnsOnceTheFormerOneHasStoppedAndUntilThePolicyIsSetAgain() {
    MeshNode former = start(inbox(), "shop", ARBITER);
    put(former, "inbox", "deadline = 17 s");

    MeshNode renamed = start(inbox(), "store", ARBITER);
    assertThat(warnings()).isEmpty();

    get(former.drain());
    await().atMost(60, SECONDS).until(() -> hasWarning(renamed));

    put(renamed, "inbox", "deadline = 17 s");
    awaitNoWarning(renamed);
  }

  @Test
  void applicationWithOtherServicesGetsNoWarning() {
    MeshNode other = start(diaries("letters"), "post", ARBITER);
    put(other, "letters", "deadline = 17 s");
    put(other, "default", "deadline = 19 s");

    assertThat(hasWarning(start(diaries("diary"), "shop", ARBITER))).isFalse();
    get(other.drain());
    assertThat(hasWarning(start(inbox(), "mail", ARBITER))).isFalse();

    assertThat(warnings()).isEmpty();
  }

  @Test
  void filesOfTheFormerNameAreReportedUntilTheyAreMoved(@TempDir Path folder) throws Exception {
    Path before = folder.resolve("actormesh-policies/" + mesh("shop") + "/n1");
    Path after = folder.resolve("actormesh-policies/" + mesh("store") + "/n1");
    MeshNode former = start(inbox(), "shop", NO_DATABASE + inDirectory(before));
    put(former, "inbox", "deadline = 17 s");
    get(former.drain());

    Path unrelated = folder.resolve("actormesh-policies/" + mesh("post") + "/n1");
    assertThat(hasWarning(start(diaries("letters"), "post", inDirectory(unrelated)))).isFalse();
    MeshNode renamed = start(inbox(), "store", inDirectory(after));

    assertThat(warnings())
        .singleElement()
        .asString()
        .contains(
            "'" + mesh("shop") + "'", "move inbox.policy.json from " + before + " to " + after);
    assertThat(ViewAdmin.get(renamed, "/mesh/v1/check")).contains(WARNING);

    Files.move(before.resolve("inbox.policy.json"), after.resolve("inbox.policy.json"));
    get(renamed.drain());
    MeshNode restarted = start(inbox(), "store", inDirectory(after));
    assertThat(hasPolicy(restarted, "inbox", "17 s")).isTrue();
    assertThat(hasWarning(restarted)).isFalse();
  }

  /** Returns a mesh name that distinguishes this test's log messages from those of the others. */
  private String mesh(String name) {
    return name + "-" + database.name();
  }

  private List<String> warnings() {
    return log.messages().stream().filter(message -> message.contains(mesh("") + "'")).toList();
  }

  private static String inDirectory(Path directory) {
    return "node.name = n1, policies.directory = \"" + directory + "\"";
  }

  private String statement(String keyword) {
    String warning = warnings().get(0);
    int start = warning.indexOf(keyword);
    return warning.substring(start, warning.indexOf(';', start) + 1);
  }

  private static void awaitNoWarning(MeshNode node) {
    await().atMost(60, SECONDS).until(() -> !hasWarning(node));
  }

  private static boolean hasWarning(MeshNode node) {
    return ViewAdmin.get(node, "/health/ready").contains(WARNING);
  }

  private static boolean hasPolicy(MeshNode node, String name, String text) {
    return ViewAdmin.get(node, POLICIES + name).contains(text);
  }

  private static void put(MeshNode node, String name, String text) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.adminPort() + POLICIES + name))
            .header("Content-Type", "application/hocon")
            .PUT(HttpRequest.BodyPublishers.ofString(text))
            .build();
    HttpResponse<String> response =
        get(HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString()));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
  }

  private static MeshNodeBuilder diaries(String name) {
    return MeshNode.builder()
        .host(
            Diary.contract(name), Diary.placement(), key -> new Diary(PersistenceId.of(name, key)));
  }

  private static MeshNodeBuilder inbox() {
    Inbox inbox = new Inbox("inbox");
    return MeshNode.builder().host(inbox.contract, inbox::create);
  }

  private MeshNode start(MeshNodeBuilder builder, String name, String settings) {
    String url =
        database.url() + (database.url().contains("?") ? "&" : "?") + "currentSchema=%22Ours%22";
    String text =
        database.settings()
            + ("actormesh { state.url = \"" + url + "\", cluster.name = " + mesh(name) + " }\n")
            + "actormesh { state.connections = 2, keyed.partitions = 4 }\n"
            + ("actormesh { drain.quiet-period = 100 ms, " + settings + " }");
    MeshNode node =
        builder
            .config(ConfigFactory.parseString(text).withFallback(ConfigFactory.load()))
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"))
            .start();
    nodes.add(node);
    return node;
  }
}
