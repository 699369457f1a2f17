package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.controller.PolicyOutcome;
import io.actormesh.runtime.controller.PolicyOutcome.Status;
import io.actormesh.runtime.controller.PolicyPreview;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@MeshTest(nodes = 3, config = "actormesh.services.greeter.deadline = 9 s")
@Tag("full")
class PolicyControllerTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.host(Greeter.CONTRACT, Greeter::create);
    if (index == 2) {
      node.host(Quotes.CONTRACT, Quotes::create);
    }
  }

  @Test
  void changeAppliesToAllNodesIncludingLateJoiners(MeshCluster mesh) throws Exception {
    PolicyOutcome outcome = change(mesh.node(1), "deadline = 3 s", PolicyChange.ANY);
    assertThat(outcome.status()).isEqualTo(Status.ACCEPTED);
    assertThat(outcome.missing()).isEmpty();
    assertThat(outcome.applied()).hasSize(3);
    assertThat(mesh.nodes()).allSatisfy(node -> assertThat(deadline(node)).hasSeconds(3));

    MeshNode late = mesh.start();
    assertThat(deadline(late)).hasSeconds(3);
    mesh.drain(late);

    assertThat(change(mesh.node(0), "", outcome.revision()).status()).isEqualTo(Status.ACCEPTED);
    assertThat(mesh.nodes()).allSatisfy(node -> assertThat(deadline(node)).hasSeconds(9));
  }

  @Test
  void changeBasedOnStaleRevisionIsRejected(MeshCluster mesh) throws Exception {
    long revision = change(mesh.node(0), "deadline = 4 s", PolicyChange.ANY).revision();
    assertThat(change(mesh.node(1), "deadline = 5 s", revision).status())
        .isEqualTo(Status.ACCEPTED);
    PolicyOutcome second = change(mesh.node(2), "deadline = 6 s", revision);
    assertThat(second.status()).isEqualTo(Status.CONFLICT);
    assertThat(second.revision()).isEqualTo(revision + 1);
    assertThat(mesh.nodes()).allSatisfy(node -> assertThat(deadline(node)).hasSeconds(5));
  }

  @Test
  void concurrentPatchesAreBothApplied(MeshCluster mesh) throws Exception {
    var first = submit(mesh.node(0), "deadline = 3 s", true, PolicyChange.ANY);
    var second = submit(mesh.node(1), "throttle.queue = 88", true, PolicyChange.ANY);
    assertThat(first.get(30, SECONDS).status()).isEqualTo(Status.ACCEPTED);
    assertThat(second.get(30, SECONDS).status()).isEqualTo(Status.ACCEPTED);

    assertThat(mesh.nodes())
        .allSatisfy(
            node -> {
              assertThat(deadline(node)).hasSeconds(3);
              assertThat(node.policies().of("greeter").current().throttle().queue()).isEqualTo(88);
            });
  }

  @Test
  void dryRunAndMalformedBodyChangeNothing(MeshCluster mesh) throws Exception {
    long revision = change(mesh.node(0), "deadline = 4 s", PolicyChange.ANY).revision();

    assertThat(send(mesh.node(0), "DELETE", "?dryRun=true", "", "").body())
        .contains("\"now\" : \"4 s\"", "\"then\" : \"9 s\"");
    String rollback = "/rollback?revision=" + revision + "&dryRun=yes";
    assertThat(send(mesh.node(0), "POST", rollback, "", "").statusCode()).isEqualTo(200);
    HttpResponse<String> malformed = send(mesh.node(0), "PUT", "", "deadline 8 s", "");

    assertThat(malformed.statusCode()).isEqualTo(400);
    assertThat(malformed.body()).contains("expected: key: value");
    assertThat(send(mesh.node(0), "GET", "", "", "").headers().firstValue("ETag"))
        .contains("\"" + revision + "\"");
    assertThat(deadline(mesh.node(0))).hasSeconds(4);
  }

  @Test
  void dryRunIsHonoredWhenThePathHasADoubledSlash(MeshCluster mesh) throws Exception {
    change(mesh.node(0), "deadline = 4 s", PolicyChange.ANY);
    String url =
        "http://127.0.0.1:" + mesh.node(0).adminPort() + "/mesh//v1/policies/greeter?dryRun=true";

    HttpResponse<String> response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(URI.create(url)).DELETE().build(), BodyHandlers.ofString());

    assertThat(response.body()).contains("\"then\" : \"9 s\"");
    assertThat(deadline(mesh.node(0))).hasSeconds(4);
  }

  @Test
  void unsupportedMethodGetsACommaSeparatedAllowHeader(MeshCluster mesh) throws Exception {
    assertThat(send(mesh.node(0), "POST", "", "", "").headers().firstValue("Allow"))
        .hasValue("GET, PUT, PATCH, DELETE");
  }

  @Test
  void invalidPolicyIsRejectedWithReason(MeshCluster mesh) throws Exception {
    Duration before = deadline(mesh.node(0));
    PolicyOutcome wrong = change(mesh.node(0), "deadlin = 4 s", PolicyChange.ANY);
    assertThat(wrong.status()).isEqualTo(Status.INVALID);
    assertThat(wrong.problems()).hasSize(3).allMatch(each -> each.contains("Did you mean"));
    PolicyOutcome unknownOperation =
        change(mesh.node(0), "operations.gret.deadline = 1 s", PolicyChange.ANY);
    assertThat(unknownOperation.status()).isEqualTo(Status.INVALID);
    assertThat(deadline(mesh.node(0))).isEqualTo(before);
  }

  @Test
  void dryRunWarnsAboutIneffectiveAndRiskySettings(MeshCluster mesh) throws Exception {
    String settings =
        """
        routes = [{ to = "version:9" }, { when { caller = shop }, to = "version:9" }]
        access.rules = [{ allow = [anyone] }, { deny = ["service:shop"], operations = [greet] }]
        ejection.max-share = 1
        operations.greet.idempotent = on
        """;
    assertThat(preview(mesh, settings).warnings())
        .satisfiesExactlyInAnyOrder(
            warning("routes[1] is unreachable", "earlier rule routes[0]"),
            warning("access.rules[1] is unreachable", "earlier rule access.rules[0]"),
            warning("routes[0]", "no endpoint", "version:9"),
            warning("routes[1]", "no endpoint", "version:9"),
            warning("routes[1]", "service:shop", "no caller"),
            warning("access.rules[1]", "service:shop", "no caller"),
            warning("ejection.max-share", "3 of 3 endpoints"),
            warning("calls to greet are retried", "idempotent"));
    assertThat(preview(mesh, "access.rules = [{ allow = [\"service:greeter\"] }]").warnings())
        .isEmpty();
  }

  @Test
  void dryRunValidatesServiceHostedOnlyOnAnotherNode(MeshCluster mesh) throws Exception {
    String host = mesh.node(2).name();
    PolicyPreview valid = preview(mesh, "quotes", "operations.price.deadline = 7 s");
    assertThat(valid.problems()).isEmpty();
    assertThat(valid.warnings()).isEmpty();
    assertThat(valid.missing()).isEmpty();
    assertThat(valid.differences())
        .singleElement()
        .satisfies(
            each -> {
              assertThat(each.key()).isEqualTo("operations.price.deadline");
              assertThat(each.then()).isEqualTo("7 s");
              assertThat(each.nodes()).contains(host);
            });

    assertThat(preview(mesh, "quotes", "deadline = 6 s").differences())
        .as("operations that inherit the service's value are not listed separately")
        .extracting(PolicyPreview.Difference::key)
        .containsExactly("deadline");

    assertThat(preview(mesh, "quotes", "operations.prise.deadline = 7 s").problems())
        .singleElement()
        .satisfies(problem -> assertThat(problem).startsWith(host + ": ").contains("prise"));
  }

  @Test
  void changeReturnsSameWarningsAsDryRun(MeshCluster mesh) throws Exception {
    String settings = "access.rules = [{ deny = [\"service:shop\"] }]";
    assertThat(change(mesh.node(0), settings, PolicyChange.ANY).warnings())
        .satisfiesExactly(warning("access.rules[0]", "service:shop", "no caller"));
    assertThat(change(mesh.node(1), settings, PolicyChange.ANY).warnings())
        .satisfiesExactly(each -> assertThat(each).contains("has no effect"));
  }

  @Test
  void checkReportsLimitThatIsRejectingCalls(MeshCluster mesh) throws Exception {
    change(mesh.node(0), "throttle.rate = 1", PolicyChange.ANY);
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(1).adminPort() + "/mesh/v1/check");
    CompletableFuture<HttpResponse<String>> check =
        HttpClient.newHttpClient()
            .sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    while (!check.isDone()) {
      mesh.client(Greeter.CONTRACT)
          .<Greeter.Greeting>ask(replyTo -> new Greeter.Greet("Ann", replyTo))
          .handle((greeting, failure) -> greeting)
          .get(20, SECONDS);
    }
    assertThat(check.get().body())
        .contains("CHECK-LIMITS", "service greeter", "are being rejected", "MESH-RATE-LIMIT")
        .contains("raise the limit");
    change(mesh.node(0), "", PolicyChange.ANY);
  }

  @Test
  void policiesStayConsistentAfterWriterCrash(MeshCluster mesh) throws Exception {
    change(mesh.node(1), "deadline = 4 s", PolicyChange.ANY);
    PolicyChange interrupted =
        new PolicyChange(
            "greeter", "deadline = 5 s", false, PolicyChange.ANY, "test", Duration.ofSeconds(1));
    var inDoubt = mesh.node(1).controller().change(interrupted).toCompletableFuture();
    // Kill the oldest node, which is the node that writes policy changes.
    mesh.kill(mesh.node(0));

    PolicyOutcome next = change(mesh.node(2), "deadline = 6 s", PolicyChange.ANY);
    assertThat(next.status()).as(next.toString()).isEqualTo(Status.ACCEPTED);
    inDoubt.get(30, SECONDS);

    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(mesh.node(1).controller().state())
                    .isEqualTo(mesh.node(2).controller().state()));
    assertThat(deadline(mesh.node(1))).isEqualTo(deadline(mesh.node(2)));
    assertThat(deadline(mesh.start())).isEqualTo(deadline(mesh.node(2)));
  }

  /** Returns an assertion that a warning is about {@code subject} and contains all details. */
  private static Consumer<String> warning(String subject, String... details) {
    return actual -> assertThat(actual).startsWith("greeter: " + subject).contains(details);
  }

  private static PolicyPreview preview(MeshCluster mesh, String settings) throws Exception {
    return preview(mesh, "greeter", settings);
  }

  private static PolicyPreview preview(MeshCluster mesh, String service, String settings)
      throws Exception {
    return mesh.node(0)
        .controller()
        .preview(service, settings)
        .toCompletableFuture()
        .get(20, SECONDS);
  }

  @Test
  void historyRecordsRevisionsAndAuthors(MeshCluster mesh) throws Exception {
    change(mesh.node(0), "deadline = 1 s", PolicyChange.ANY);
    change(mesh.node(1), "deadline = 2 s", PolicyChange.ANY);
    var revisions =
        Objects.requireNonNull(mesh.node(2).controller().state().policies().get("greeter"))
            .revisions()
            .subList(0, 2);
    assertThat(revisions).extracting(each -> each.author()).isEqualTo(List.of("test", "test"));
    assertThat(revisions.get(1).text()).contains("1 s");
  }

  @Test
  void anyNodeShowsAndChangesPoliciesOverHttp(MeshCluster mesh) throws Exception {
    change(mesh.node(0), "throttle.queue = 77", PolicyChange.ANY);
    HttpResponse<String> shown = send(mesh.node(1), "GET", "", "", "");
    String etag = shown.headers().firstValue("ETag").orElseThrow();

    HttpResponse<String> put = send(mesh.node(1), "PUT", "", "deadline: 8 s", etag);
    assertThat(put.statusCode()).as(put.body()).isEqualTo(200);
    assertThat(put.body())
        .contains("\"applied\" : \"3/3\"", "\"kept\" : \"0/3\"", "MESH_POLICIES_DIR");
    assertThat(mesh.nodes()).allSatisfy(node -> assertThat(deadline(node)).hasSeconds(8));

    HttpResponse<String> late = send(mesh.node(2), "PUT", "", "deadline: 7 s", etag);
    assertThat(late.statusCode()).isEqualTo(412);
    assertThat(late.body()).contains("MESH-POLICY-CONFLICT");
    HttpResponse<String> wrong = send(mesh.node(2), "PATCH", "", "deadline: soon", "");
    assertThat(wrong.statusCode()).isEqualTo(422);
    assertThat(wrong.body()).contains("deadline").contains("15 s");

    HttpResponse<String> dry = send(mesh.node(2), "PATCH", "?dryRun=true", "deadline: 6 s", "");
    assertThat(dry.body()).contains("\"now\" : \"8 s\"", "\"then\" : \"6 s\"");
    assertThat(deadline(mesh.node(2))).hasSeconds(8);

    long first = Long.parseLong(etag.replace("\"", ""));
    assertThat(send(mesh.node(0), "GET", "/history", "", "").body())
        .contains("\"author\" : \"ann\"");
    assertThat(send(mesh.node(0), "POST", "/rollback?revision=" + first, "", "").statusCode())
        .isEqualTo(200);
    assertThat(mesh.node(2).policies().of("greeter").current().throttle().queue()).isEqualTo(77);
    assertThat(send(mesh.node(0), "DELETE", "", "", "").statusCode()).isEqualTo(200);
    assertThat(deadline(mesh.node(2))).hasSeconds(9);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "application/yaml; deadline: 2 s",
        "application/json; {\"deadline\": \"2 s\"}",
        "application/hocon; deadline = 2 s"
      })
  void acceptsYamlJsonAndHocon(String type, String settings, MeshCluster mesh) throws Exception {
    change(mesh.node(0), "", PolicyChange.ANY);
    for (String method : List.of("PUT", "PATCH")) {
      HttpResponse<String> response = send(mesh.node(0), method, "", type, settings, "");
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      assertThat(deadline(mesh.node(2))).hasSeconds(2);
    }
  }

  private static HttpResponse<String> send(
      MeshNode node, String method, String pathSuffix, String yaml, String etag) throws Exception {
    return send(node, method, pathSuffix, "application/yaml", yaml, etag);
  }

  private static HttpResponse<String> send(
      MeshNode node, String method, String pathSuffix, String type, String settings, String etag)
      throws Exception {
    String path = "/mesh/v1/policies/greeter" + pathSuffix;
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.adminPort() + path))
            .header("Content-Type", type)
            .header("X-Author", "ann")
            .method(method, BodyPublishers.ofString(settings));
    if (!etag.isEmpty()) {
      request.header("If-Match", etag);
    }
    return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
  }

  private static PolicyOutcome change(MeshNode node, String text, long expectedRevision)
      throws Exception {
    return submit(node, text, false, expectedRevision).get(30, SECONDS);
  }

  private static CompletableFuture<PolicyOutcome> submit(
      MeshNode node, String text, boolean patch, long expectedRevision) {
    PolicyChange change =
        new PolicyChange("greeter", text, patch, expectedRevision, "test", TIMEOUT);
    return node.controller().change(change).toCompletableFuture();
  }

  private static Duration deadline(MeshNode node) {
    return node.policies().of("greeter").current().operation("greet").deadline();
  }
}
