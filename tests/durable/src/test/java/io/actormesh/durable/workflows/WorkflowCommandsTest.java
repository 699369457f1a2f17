package io.actormesh.durable.workflows;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.meshctl.CommandEnvironment;
import io.actormesh.meshctl.Meshctl;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus.Phase;
import io.actormesh.runtime.node.WorkflowStep;
import io.actormesh.testkit.MeshCluster;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Operates a workflow with meshctl through node 0, which hosts nothing. Node 1 hosts the workflow,
 * and later nodes host a release without the step {@code ship}. Calls are denied by default.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("full")
class WorkflowCommandsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final String CONSUMER = "orders.workflow-steps";
  private static final String ODD_ID = "b/ü &+%";

  public record Purchase(String item) {}

  /** The failing actions, such as {@code refund a}. */
  private final Set<String> failing = ConcurrentHashMap.newKeySet();

  private final Set<String> performed = ConcurrentHashMap.newKeySet();
  private MeshCluster mesh;
  private WorkflowClient<Purchase> orders;

  /** Starts the database and returns its settings. The default is the embedded H2 database. */
  String startDatabase() throws Exception {
    return "";
  }

  void stopDatabase() {}

  @BeforeAll
  void start() throws Exception {
    String settings =
        """
        actormesh.keyed.partitions = 4
        actormesh.services.default.access.default = deny
        actormesh.services.orders.access.rules = [{ allow = [anyone], operations = [start, status, "signal-*"] }]
        """;
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(settings + startDatabase())
            .each(
                (node, index) -> {
                  if (index > 0) {
                    node.host(workflow(index == 1 ? "ship" : "dispatch"));
                  }
                })
            .start();
    orders = workflow("ship").client(mesh);
  }

  @AfterAll
  void stop() {
    if (mesh != null) {
      mesh.close();
    }
    stopDatabase();
  }

  private Workflow<Purchase> workflow(String lastStep) {
    return Workflow.builder("orders", Purchase.class)
        .step("reserve", action("reserve"))
        .undo(action("release"))
        .step("charge", action("charge"))
        .undo(action("refund"))
        .await("approval", String.class, ofDays(3), (purchase, approver) -> purchase)
        .step(lastStep, action("ship"))
        .build();
  }

  private WorkflowStep<Purchase> action(String name) {
    return (purchase, run) -> {
      if (failing.contains(name + " " + run.id())) {
        throw new IllegalStateException("Cannot " + name + " now");
      }
      performed.add(name + " " + run.id());
      return CompletableFuture.completedStage(purchase);
    };
  }

  @Test
  @Order(1)
  void failingRefundIsFoundShownAndResolved() throws Exception {
    failing.add("refund a");
    startAndAwait("a", "approval");
    eventually(() -> assertThat(run("workflows", "show", "orders", "a")).contains("Until:"));
    assertThat(run("workflows", "cancel", "orders", "a", "--reason", "Fraud"))
        .contains("0 Canceled a, which is compensating step charge.");
    eventually(() -> assertThat(run("workflows", "list", "orders")).contains("Cannot refund now"));

    mesh.advance(ofMinutes(1));

    assertThat(run("check"))
        .contains("CHECK-STUCK-WORKFLOW", "a at 'undo:charge'", "meshctl workflows resolve orders")
        .doesNotContain("skip");
    assertThat(run("workflows")).containsPattern("orders +1 +0 +1 +1 +0 +1");
    assertThat(run("workflows", "list", "orders", "--stuck"))
        .containsPattern("a +COMPENSATING +charge");
    assertThat(run("workflows", "show", "orders", "a"))
        .contains("Status:    stuck", "canceled: Fraud", "Cannot refund now", "{\"item\":\"book\"}")
        .containsPattern("reserve +SUCCEEDED");
    eventually(
        () ->
            assertThat(metrics())
                .containsPattern("mesh_workflow_stuck_instances\\{.*workflow=\"orders\".*} 1")
                .containsPattern("mesh_workflow_running_instances\\{.*} 1"));
    assertThat(run("consumers", "skip", CONSUMER, "a", "all"))
        .contains("meshctl workflows resolve orders")
        .doesNotStartWith("0");
    assertThat(run("entities", "erase", "orders", "a"))
        .contains("meshctl workflows resolve")
        .doesNotContain("skip");
    assertThat(run("consumers", "retire", CONSUMER))
        .contains("meshctl workflows cancel orders")
        .doesNotStartWith("0");
    assertThat(run("workflows", "resolve", "orders", "a", "undo:charge", "rejected"))
        .contains("A compensation cannot be rejected");

    assertThat(
            run(
                "workflows",
                "resolve",
                "orders",
                "a",
                "undo:charge",
                "succeeded",
                "--reason",
                "By hand"))
        .startsWith("0 Resolved");

    assertThat(run("workflows", "resolve", "orders", "a", "undo:charge", "succeeded"))
        .contains("Nothing was resolved");
    awaitPhase("a", Phase.COMPENSATED);
    assertThat(performed).contains("release a").doesNotContain("refund a");
    assertThat(run("workflows", "show", "orders", "a"))
        .containsPattern("undo:charge +SUCCEEDED .*By hand");
    eventually(() -> assertThat(run("workflows")).containsPattern("orders +0 +0 +0 +0 +0 +1"));
  }

  @Test
  @Order(2)
  void waitingAndFailingInstancesAreListedInPagesAndRetried() throws Exception {
    failing.add("charge " + ODD_ID);
    startAndAwait(ODD_ID, "charge");
    List<String> ids = new ArrayList<>(List.of(ODD_ID));
    for (int i = 10; i < 30; i++) {
      ids.add("c" + i);
      orders.start("c" + i, new Purchase("book")).get();
    }
    mesh.advance(Duration.ofSeconds(30));

    JsonNode first = json("workflows", "list", "orders", "--limit", "18");
    JsonNode second = json("workflows", "list", "orders", "--after", first.path("next").asText());
    assertThat(first.findValuesAsText("id")).isEqualTo(ids.subList(0, 18));
    assertThat(second.findValuesAsText("id")).isEqualTo(ids.subList(18, 21));
    assertThat(second.path("next").asText()).isEmpty();
    assertThat(run("workflows")).containsPattern("orders +21 +0 +1 ");
    assertThat(run("workflows", "retry", "orders", "c10")).contains("Nothing was retried");

    failing.clear();
    assertThat(run("workflows", "retry", "orders", ODD_ID)).startsWith("0 Retrying");
    eventually(() -> assertThat(performed).contains("charge " + ODD_ID));
  }

  @Test
  @Order(3)
  void repeatedResolutionOfAStepDoesNotResolveItsCompensation() throws Exception {
    failing.addAll(List.of("charge d", "refund d"));
    startAndAwait("d", "charge");
    eventually(() -> assertThat(run("workflows", "show", "orders", "d")).contains("Cannot charge"));
    assertThat(run("workflows", "cancel", "orders", "d")).contains("waits for the outcome");

    assertThat(run("workflows", "resolve", "orders", "d", "charge", "succeeded"))
        .contains("compensating step charge");
    assertThat(run("workflows", "resolve", "orders", "d", "charge", "succeeded"))
        .contains("Nothing was resolved", "'undo:charge'");

    assertThat(run("workflows", "resolve", "orders", "d", "undo:charge", "succeeded"))
        .startsWith("0");
    awaitPhase("d", Phase.COMPENSATED);
  }

  @Test
  @Order(4)
  void invalidCommandsNameTheProblem() throws Exception {
    orders.signal("c10", "approval", "ann").get();
    awaitPhase("c10", Phase.COMPLETED);

    assertThat(run("workflows", "cancel", "orders", "c10")).contains("has completed");
    assertThat(run("workflows", "show", "orders", "z")).contains("has no instance 'z'");
    assertThat(run("workflows", "show", "orders", "")).contains("id is missing");
    assertThat(run("workflows", "list", "order")).contains("Unknown workflow", "'orders'");
    assertThat(run("workflows", "list", "orders", "--limit", "501")).contains("1 to 500");
    assertThat(run("workflows", "resolve", "orders", "c11", "ship", "succeeded"))
        .contains("is at 'approval'");
    assertThat(run("workflows", "resolve", "orders", "c11", "approval", "done"))
        .contains("succeeded or rejected");
  }

  @Test
  @Order(5)
  void missingStepIsReportedImmediatelyAndCanBeRejected() throws Exception {
    MeshNode outdated = mesh.node(1);
    mesh.start();
    mesh.drain(outdated);
    orders.signal("c11", "approval", "ann").get();

    eventually(
        () ->
            assertThat(run("workflows", "list", "orders", "--stuck"))
                .contains("c11", "This release has no step ship"));
    assertThat(run("check")).contains("c11 at 'ship'");

    assertThat(run("workflows", "resolve", "orders", "c11", "ship", "rejected")).startsWith("0");
    awaitPhase("c11", Phase.COMPENSATED);
    assertThat(performed).contains("refund c11", "release c11");
  }

  private void startAndAwait(String id, String step) throws Exception {
    orders.start(id, new Purchase("book")).get();
    eventually(() -> assertThat(orders.status(id).get().orElseThrow().step()).contains(step));
  }

  private void awaitPhase(String id, Phase phase) {
    eventually(() -> assertThat(orders.status(id).get().orElseThrow().phase()).isEqualTo(phase));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(TIMEOUT).untilAsserted(assertion);
  }

  private String metrics() throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(1).adminPort() + "/metrics");
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private JsonNode json(String... args) throws Exception {
    String[] all = Stream.concat(Stream.of(args), Stream.of("-o", "json")).toArray(String[]::new);
    return new ObjectMapper().readTree(run(all).substring(2));
  }

  /** Runs meshctl, and returns its exit code, a space and its output. */
  private String run(String... args) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    Map<String, String> variables =
        Map.of("MESHCTL_ADDRESS", "127.0.0.1:" + mesh.node(0).adminPort(), "HOME", "/nowhere");
    int code =
        Meshctl.run(
            new CommandEnvironment(
                writer, writer, InputStream.nullInputStream(), variables, mesh.clock(), false),
            args);
    return code + " " + output;
  }
}
