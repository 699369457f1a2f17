package io.actormesh.runtime.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.controller.PolicyOutcome;
import io.actormesh.test.UnusedPorts;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that runtime policies survive a full restart of the mesh. */
@Tag("full")
class PersistedPoliciesTest {

  private static final String FILE = "greeter.policy.json";

  @TempDir Path folder;

  @Test
  void latestPersistedRevisionWinsAndUnknownSettingIsIgnored() throws Exception {
    Path newerDirectory = folder.resolve("late");
    Path olderDirectory = Files.createDirectory(folder.resolve("early"));
    MeshNode before = start(newerDirectory, "");
    PolicyOutcome persisted = change(before, "deadline = 3 s");
    Files.copy(newerDirectory.resolve(FILE), olderDirectory.resolve(FILE));
    change(before, "deadline = 4 s");
    kill(before);
    assertThat(persisted.kept()).isEqualTo(1);
    Files.writeString(
        olderDirectory.resolve("default.policy.json"), policyFile("default", "hedging = on"));

    MeshNode first = start(olderDirectory, "");
    try {
      assertThat(deadline(first)).hasSeconds(3);
      assertThat(first.controller().state().refused()).isEmpty();
      assertThat(first.controller().state().warnings())
          .singleElement()
          .asString()
          .contains("Policy default, revision 1", "ignores hedging (unknown key)");

      MeshNode second = start(newerDirectory, "127.0.0.1:" + first.clusterPort());
      try {
        await().atMost(Duration.ofSeconds(20)).until(() -> deadline(first).toSeconds() == 4);
        assertThat(deadline(second)).hasSeconds(4);
        assertThat(change(first, "deadline = 5 s").revision()).isEqualTo(persisted.revision() + 2);
        assertThat(deadline(second)).hasSeconds(5);
      } finally {
        kill(second);
      }
    } finally {
      kill(first);
    }
  }

  /**
   * Starts a node with two invalid policy files. The first contains an access rule with an unknown
   * setting, and the second is truncated.
   */
  @Test
  void nodeWithUnreadableAccessRulesIsNotReadyUntilPolicyIsReplaced() throws Exception {
    String rules = "access.rules = [{ allow = [anyone], on = sundays }]";
    Files.writeString(folder.resolve(FILE), policyFile("greeter", rules));
    Files.writeString(folder.resolve("default.policy.json"), "{\"name\":\"default\",\"revi");
    int port = UnusedPorts.next();
    CompletableFuture<MeshNode> starting =
        CompletableFuture.supplyAsync(() -> start(folder, "", port));
    await()
        .atMost(Duration.ofSeconds(30))
        .ignoreException(ConnectException.class)
        .until(
            () -> http(port, "GET", "/health/ready", ""),
            text -> text.contains("meshctl policies"));
    assertThat(http(port, "GET", "/health/ready", ""))
        .startsWith("503")
        .contains("access.rules[0].on", "default.policy.json.aside");
    assertThat(http(port, "GET", "/mesh/v1/check", ""))
        .contains("CHECK-POLICIES", "access.rules[0].on", "default.policy.json.aside");

    assertThat(
            http(
                port,
                "PUT",
                "/mesh/v1/policies/greeter",
                "access.rules = [{ deny = [anonymous] }]"))
        .startsWith("200");
    assertThat(starting).isNotDone();
    assertThat(http(port, "DELETE", "/mesh/v1/policies/default", "")).startsWith("200");

    MeshNode node = starting.get(30, SECONDS);
    try {
      assertThat(node.policies().of("greeter").current().access().rules()).hasSize(1);
      assertThat(http(port, "GET", "/health/ready", "")).startsWith("200");
    } finally {
      kill(node);
    }
  }

  private static String http(int port, String method, String path, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response =
        HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    return response.statusCode() + " " + response.body();
  }

  /** Returns the content of a policy file in the format that nodes write. */
  private static String policyFile(String policy, String text) {
    return """
    {"name":"%s","revisions":[{"revision":1,"text":"%s","author":"ann","atMillis":0}]}
    """
        .formatted(policy, text);
  }

  private static Duration deadline(MeshNode node) {
    return node.policies().of("greeter").current().operation("greet").deadline();
  }

  @Test
  void unwritableDirectoryAppliesPolicyWithoutPersistingIt() throws Exception {
    MeshNode node = start(Files.createFile(folder.resolve("file")).resolve("policies"), "");
    try {
      PolicyOutcome outcome = change(node, "deadline = 3 s");
      assertThat(outcome.applied()).hasSize(1);
      assertThat(outcome.kept()).isZero();
    } finally {
      kill(node);
    }
  }

  private static MeshNode start(Path folder, String seeds) {
    return start(folder, seeds, 0);
  }

  private static MeshNode start(Path folder, String seeds, int adminPort) {
    Config config =
        ConfigFactory.load()
            .withValue(
                "actormesh.policies.directory", ConfigValueFactory.fromAnyRef(folder.toString()));
    return MeshNode.builder()
        .config(config)
        .environment(
            Map.of(
                "MESH_PORT",
                "0",
                "MESH_HTTP_PORT",
                "",
                "MESH_ADMIN_PORT",
                String.valueOf(adminPort),
                "MESH_SEEDS",
                seeds))
        .host(Greeter.CONTRACT, Greeter::create)
        .start();
  }

  private static PolicyOutcome change(MeshNode node, String text) throws Exception {
    Duration timeout = Duration.ofSeconds(10);
    PolicyChange change =
        new PolicyChange("greeter", text, false, PolicyChange.ANY, "test", timeout);
    return node.controller().change(change).toCompletableFuture().get(30, SECONDS);
  }

  private static void kill(MeshNode node) throws Exception {
    node.kill().toCompletableFuture().get(30, SECONDS);
  }
}
