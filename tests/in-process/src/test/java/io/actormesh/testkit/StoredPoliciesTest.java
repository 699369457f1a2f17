package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.policy.ExecutionModel;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.test.CapturedLogs;
import io.actormesh.testkit.Greeter.Greet;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a policy file whose revisions contain values that have been removed. */
@Tag("extended")
class StoredPoliciesTest {

  private static final String POLICY_FILE =
      """
      {"name": "greeter", "revisions": [
        {"revision": 2, "author": "ann", "atMillis": 1700000002000,
         "text": "{\\"instances\\": \\"auto\\", \\"execution\\": \\"event-loop\\", \\"deadline\\": \\"22 s\\", \\"throttle\\": {\\"queue\\": 72}}"},
        {"revision": 1, "author": "bob", "atMillis": 1700000001000,
         "text": "{\\"instances\\": \\"auto\\", \\"execution\\": \\"event-loop\\", \\"deadline\\": \\"21 s\\", \\"throttle\\": {\\"queue\\": 71}}"}]}
      """;

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private MeshCluster mesh;
  private List<String> startWarnings;

  /** Starts two nodes. Only the first has the file, so the second reads the policy from it. */
  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("greeter.policy.json"), POLICY_FILE);
    try (CapturedLogs logs = CapturedLogs.of("io.actormesh").start()) {
      mesh =
          MeshCluster.builder()
              .nodes(2)
              .environment(
                  index ->
                      index == 0 ? Map.of("MESH_POLICIES_DIR", directory.toString()) : Map.of())
              .each((node, index) -> node.host(Greeter.CONTRACT, Greeter::create))
              .start();
      startWarnings = logs.messages(Level.WARN);
    }
  }

  @AfterEach
  void stop() {
    mesh.close();
  }

  @Test
  void policyLoadsWithItsOtherSettingsAndLogsTheReplacedValues() {
    assertPolicy(22, 72);
    assertThat(startWarnings)
        .anyMatch(
            warning -> warning.matches("A stored policy uses the default.*has been removed.*"));
    assertThat(mesh.client(Greeter.CONTRACT).ask(Greet::new, "Ann"))
        .succeedsWithin(Duration.ofSeconds(30));
  }

  @Test
  void patchIsPreviewedAndStoredWithoutTheRemovedValues() throws Exception {
    JsonNode preview = accepted("PATCH", "?dryRun=true", "deadline = 23 s");
    assertThat(preview.path("differences").findValuesAsText("key")).containsOnly("deadline");
    assertPolicy(22, 72);

    accepted("PATCH", "", "deadline = 23 s");

    assertPolicy(23, 72);
    accepted("PUT", "", latestSettings());
    assertPolicy(23, 72);
  }

  @Test
  void rollbackIsPreviewedAndStoredWithoutTheRemovedValues() throws Exception {
    JsonNode preview = accepted("POST", "/rollback?revision=1&dryRun=true", "");
    assertThat(preview.path("differences").findValuesAsText("key"))
        .containsOnly("deadline", "throttle.queue");
    assertPolicy(22, 72);

    accepted("POST", "/rollback?revision=1", "");

    assertPolicy(21, 71);
    assertThat(latestSettings()).doesNotContain("event-loop");
  }

  @Test
  void newChangeWithARemovedValueIsRejectedWithItsUpgradeStep() throws Exception {
    assertRejected("instances = auto", "Rewrite handlers that block as functions");
    assertRejected("execution = event-loop", "Use auto");

    assertPolicy(22, 72);
    assertThat(accepted("GET", "/history", "").path("revisions")).hasSize(2);
  }

  private void assertRejected(String setting, String upgradeStep) throws Exception {
    for (String method : List.of("PUT", "PATCH")) {
      for (String query : List.of("", "?dryRun=true")) {
        HttpResponse<String> response = send(method, query, setting);

        assertThat(response.statusCode())
            .as("%s%s: %s", method, query, response.body())
            .isEqualTo(422);
        assertThat(response.body()).contains(query.isEmpty() ? upgradeStep : "invalid value");
      }
    }
  }

  private void assertPolicy(int deadlineSeconds, int queue) {
    for (MeshNode node : mesh.nodes()) {
      ServicePolicy policy = node.policies().of("greeter").current();

      assertThat(policy.operation("greet").deadline()).hasSeconds(deadlineSeconds);
      assertThat(policy.throttle().queue()).isEqualTo(queue);
      assertThat(policy.instances()).isOne();
      assertThat(policy.execution()).isEqualTo(ExecutionModel.DISPATCHER);
      assertThat(node.controller().state().warnings()).isEmpty();
      assertThat(node.controller().state().refused()).isEmpty();
    }
  }

  private String latestSettings() throws Exception {
    return accepted("GET", "/history", "").at("/revisions/0/settings").asText();
  }

  private JsonNode accepted(String method, String suffix, String settings) throws Exception {
    HttpResponse<String> response = send(method, suffix, settings);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return new ObjectMapper().readTree(response.body());
  }

  private HttpResponse<String> send(String method, String suffix, String settings)
      throws Exception {
    URI uri =
        URI.create(
            "http://127.0.0.1:" + mesh.node(1).adminPort() + "/mesh/v1/policies/greeter" + suffix);
    return HTTP.send(
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/hocon")
            .method(method, BodyPublishers.ofString(settings))
            .build(),
        BodyHandlers.ofString());
  }
}
