package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.Program;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the shipped alerting rules and Grafana dashboard with {@code promtool} and Prometheus. */
@Tag("extended")
class MonitoringTest {

  private static final Path RULES = Path.of("../../deploy/helm/monitoring/alerts.yaml");
  private static final Path DASHBOARD = RULES.resolveSibling("dashboard.json");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** The metrics that need a failure, TLS or a database, none of which this test's mesh has. */
  private static final Pattern ABSENT =
      Pattern.compile(
          "mesh_(calls_failed_total[^)]*code!=|handlers_stuck|certificate|state|consumer)");

  sealed interface Command {}

  record Greet(String name, ActorRef<String> replyTo) implements Command {}

  private static final ServiceContract<Command> GREETER =
      ServiceContract.of("greeter", Command.class);

  private static Behavior<Command> greeter() {
    return Behaviors.receiveMessage(
        command -> {
          ((Greet) command).replyTo().tell("Hello");
          return Behaviors.same();
        });
  }

  private static List<String> matches(String pattern, Path file) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(file))
        .results()
        .map(match -> match.group(1))
        .distinct()
        .toList();
  }

  @Tag("full")
  @Test
  void everyAlertFiresForItsIncidentAndNoneForADeployment(@TempDir Path folder) throws Exception {
    Path tests =
        Files.copy(
            Path.of("src/test/resources/io/actormesh/it/alerts-test.yaml"),
            folder.resolve("test.yaml"));
    Files.copy(RULES, folder.resolve("alerts.yaml"));

    Program promtool =
        Program.of(PrometheusServer.executable("promtool"), "test", "rules", tests.toString());

    assertThat(promtool.timeout(Duration.ofMinutes(5)).run().assertSuccess()).contains("SUCCESS");
    assertThat(matches("alertname=\"(\\w+)\", namespace=", tests))
        .containsExactlyInAnyOrderElementsOf(matches("alert: (\\w+)", RULES));
  }

  @Test
  void dashboardKeepsMeshesApart() throws IOException {
    for (JsonNode target : new ObjectMapper().readTree(DASHBOARD.toFile()).findParents("expr")) {
      assertThat(target.path("expr").asText())
          .contains("$namespace")
          .doesNotContainPattern("\\{(?!namespace=~)")
          .doesNotContainPattern("\\b(sum|min|max|count)\\b(?! by \\(namespace, job)");
      assertThat(target.path("legendFormat").asText()).startsWith("{{namespace}} {{job}}");
    }
  }

  @Test
  void manualListsEveryAlertAndEveryMetricThatTheFilesUse() throws IOException {
    Path metrics = Path.of("../../docs/reference/metrics.md");
    List<String> documented = matches("(?m)^\\| `(mesh_\\w+)`", metrics);

    assertThat(
            matches("(?m)^\\| `(Actormesh\\w+)`", Path.of("../../docs/operations/monitoring.md")))
        .isEqualTo(matches("alert: (\\w+)", RULES));
    assertThat(documented)
        .containsAll(matches("(?<!:)\\b(mesh_\\w+)", RULES))
        .containsAll(matches("\\b(mesh_\\w+?)(_bucket)?\\b", DASHBOARD));
  }

  @Tag("full")
  @Test
  void queriesFindDataAndARollingUpdateLeavesNoAlertPending(@TempDir Path folder) throws Exception {
    try (PrometheusServer prometheus = new PrometheusServer(folder, RULES);
        MeshCluster mesh =
            MeshCluster.builder()
                .nodes(2)
                .each((node, index) -> node.host(GREETER, MonitoringTest::greeter).expose(GREETER))
                .start()) {
      for (MeshNode old : mesh.nodes()) {
        mesh.start();
        awaitScrapes(prometheus, mesh);
        mesh.drain(old);
      }
      awaitScrapes(prometheus, mesh);

      for (String query :
          new ObjectMapper().readTree(DASHBOARD.toFile()).findValuesAsText("expr")) {
        String resolved =
            query
                .replace("$namespace", ".*")
                .replace("$job", "shop")
                .replace("$service", ".*")
                .replace("$__rate_interval", "1m");
        await()
            .atMost(TIMEOUT)
            .untilAsserted(
                () ->
                    assertThat(prometheus.query(resolved).isEmpty())
                        .as(query)
                        .isEqualTo(ABSENT.matcher(query).find()));
      }
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> {
                JsonNode rules = prometheus.get("rules");
                assertThat(rules.findValuesAsText("health")).containsOnly("ok");
                assertThat(rules.findValuesAsText("state")).containsOnly("inactive");
                assertThat(prometheus.query("mesh_node_ready == 1")).hasSize(2);
                assertThat(prometheus.query("mesh_cluster_members{state='reachable'} == 2"))
                    .hasSize(2);
                assertThat(prometheus.query("mesh_cluster_members{state='unreachable'} == 0"))
                    .hasSize(2);
              });
      assertThat(prometheus.query("job_service:mesh_calls:rate2m > 0")).hasSize(1);
      assertThat(prometheus.query("max_over_time(ALERTS{alertstate='firing'}[1h])")).isEmpty();
    }
  }

  /**
   * Sends requests until Prometheus has scraped exactly the current nodes, and has seen calls on
   * each.
   */
  private static void awaitScrapes(PrometheusServer prometheus, MeshCluster mesh)
      throws IOException {
    prometheus.scrape(mesh.nodes().stream().map(MeshNode::adminPort).toList());
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              for (MeshNode node : mesh.nodes()) {
                assertThat(
                        Http.post(mesh.uri(node, "/greeter/greet"), "{\"name\":\"Ann\"}").status())
                    .isEqualTo(200);
              }
              assertThat(
                      prometheus.query(
                          "count by (instance) (rate(mesh_calls_total[1m]) > 0) and on (instance) up == 1"))
                  .hasSameSizeAs(mesh.nodes());
            });
  }
}
