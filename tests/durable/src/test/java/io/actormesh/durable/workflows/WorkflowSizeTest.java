package io.actormesh.durable.workflows;

import static io.actormesh.test.Stages.get;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.meshctl.CommandEnvironment;
import io.actormesh.meshctl.Meshctl;
import io.actormesh.runtime.failure.TooLarge;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.SignalOutcome;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowBuilder;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus.Phase;
import io.actormesh.testkit.MeshCluster;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The size limit on two nodes whose local calls are not serialized, as in production. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("full")
class WorkflowSizeTest {

  private static final int LARGEST = 4_170_000;
  private static final int TOO_LARGE = 4_180_000;

  /** A state whose first step sets the text to the given length, unless that is 0. */
  record Blob(String text, int length) {}

  record Visits(ArrayList<String> steps) {}

  private final Workflow<Blob> blobs = blobs("blobs");
  private final Workflow<Blob> strict = blobs("strict");
  private final Workflow<Visits> visits = visits();
  private final HttpClient http = HttpClient.newHttpClient();
  private MeshCluster mesh;

  private static Workflow<Blob> blobs(String name) {
    return Workflow.builder(name, Blob.class)
        .step(
            "grow",
            (blob, run) -> completedFuture(blob.length() == 0 ? blob : blobOf(blob.length())))
        .await("note", String.class, ofDays(1), (blob, note) -> blob)
        .build();
  }

  private static Workflow<Visits> visits() {
    WorkflowBuilder<Visits> builder = Workflow.builder("visits", Visits.class);
    for (int i = 0; i < 200; i++) {
      String name = "step-" + i;
      builder.step(
          name,
          (state, run) -> {
            state.steps().add(name);
            return completedFuture(state);
          });
    }
    return builder.build();
  }

  private static Blob blobOf(int length) {
    return new Blob("x".repeat(length), 0);
  }

  @BeforeAll
  void start() {
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(
                """
                actormesh-testkit.serialize-local-calls = off
                actormesh.keyed.partitions = 4
                actormesh.ingress.max-body = 8 MiB
                actormesh.services.default.deadline = 30 s
                actormesh.services.strict.max-payload = 16 KiB
                """)
            .each(
                (node, index) ->
                    node.host(blobs).expose(blobs).host(strict).expose(strict).host(visits))
            .start();
  }

  @AfterAll
  void stop() {
    mesh.close();
  }

  private static void assertTooLarge(CompletableFuture<?> call) {
    Throwable thrown = get(call.handle((value, failure) -> failure));
    assertThat(thrown).hasCauseInstanceOf(TooLarge.class).hasMessageContaining("maximum: 4177920");
  }

  private int send(MeshNode node, String method, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + node.httpPort().orElseThrow() + path))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    return get(http.sendAsync(request, HttpResponse.BodyHandlers.discarding())).statusCode();
  }

  private String meshctl(MeshNode node, String... args) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    Map<String, String> variables =
        Map.of("MESHCTL_ADDRESS", "127.0.0.1:" + node.adminPort(), "HOME", "/nowhere");
    int code =
        Meshctl.run(
            new CommandEnvironment(
                writer, writer, InputStream.nullInputStream(), variables, mesh.clock(), false),
            args);
    return code + " " + output;
  }

  @Test
  void startAndSignalAreRefusedThroughEachNode() {
    String text = "x".repeat(TOO_LARGE);
    get(blobs.client(mesh).start("small", blobOf(1)));

    for (MeshNode node : mesh.nodes()) {
      WorkflowClient<Blob> client = blobs.client(node.asService());
      assertTooLarge(client.start("large", blobOf(TOO_LARGE)));
      assertTooLarge(client.signal("small", "note", text));
      assertThat(send(node, "PUT", "/blobs/large", "{\"text\":\"" + text + "\",\"length\":0}"))
          .isEqualTo(413);
      assertThat(send(node, "POST", "/blobs/small/signals/note", '"' + text + '"')).isEqualTo(413);
    }

    assertThat(get(blobs.client(mesh).status("large"))).isEmpty();
    assertThat(get(blobs.client(mesh).signal("small", "note", "ok")))
        .isEqualTo(SignalOutcome.ACCEPTED);
  }

  @Test
  void largestStateCanBeReadThroughEachNodeWhateverThePolicy() {
    for (Workflow<Blob> workflow : List.of(blobs, strict)) {
      String name = workflow.plan().name();
      get(workflow.client(mesh).start("largest", new Blob("", LARGEST)));
      get(workflow.client(mesh).signal("largest", "note", "ok"));

      for (MeshNode node : mesh.nodes()) {
        assertThat(
                get(workflow.client(node.asService()).result("largest", ofMinutes(1)))
                    .state()
                    .text()
                    .length())
            .isEqualTo(LARGEST);
        assertThat(send(node, "GET", "/" + name + "/largest", "")).isEqualTo(200);
        assertThat(send(node, "GET", "/" + name + "/largest/result", "")).isEqualTo(200);
        assertThat(meshctl(node, "workflows", "show", name, "largest"))
            .startsWith("0 ")
            .contains("The state has 41");
      }
    }
  }

  @Test
  void stepWhoseResultIsTooLargeFailsUntilItIsResolved() {
    get(blobs.client(mesh).start("grown", new Blob("", 5_000_000)));

    for (MeshNode node : mesh.nodes()) {
      await()
          .atMost(ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(meshctl(node, "workflows", "show", "blobs", "grown"))
                      .contains("is at step grow", "maximum: 4177920"));
    }

    assertThat(meshctl(mesh.node(0), "workflows", "resolve", "blobs", "grown", "grow", "succeeded"))
        .startsWith("0 ");
    assertThat(get(blobs.client(mesh).status("grown")).orElseThrow().step()).contains("note");
  }

  @Test
  void twoHundredStepsThatModifyTheirStateInPlaceAreStoredAndShown() {
    get(visits.client(mesh).start("long", new Visits(new ArrayList<>())));

    var status = get(visits.client(mesh).result("long", ofMinutes(1)));

    assertThat(status.phase()).isEqualTo(Phase.COMPLETED);
    assertThat(status.state().steps()).hasSize(200);
    for (MeshNode node : mesh.nodes()) {
      assertThat(meshctl(node, "workflows", "show", "visits", "long"))
          .contains("step-0 ", "step-199 ");
    }
  }
}
