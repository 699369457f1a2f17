package io.actormesh.testkit;

import static io.actormesh.testkit.ExternalClientTest.failure;
import static io.actormesh.testkit.ExternalClientTest.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.controller.PolicyOutcome;
import io.actormesh.runtime.external.ExternalReply;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that policies, health checks and diagnostics apply to external services. */
@Tag("full")
class ExternalPoliciesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Backend V1 = new Backend("v1");
  private static final Backend V2 = new Backend("v2");
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    StringBuilder config = new StringBuilder();
    for (String name :
        List.of(
            "split",
            "ejected",
            "retried",
            "guarded",
            "mirrored",
            "checked",
            "shown",
            "throttled")) {
      config.append(
          "actormesh.external.%s.endpoints = [%s, %s]%n"
              .formatted(name, V1.endpoint(), V2.endpoint()));
    }
    config.append(
        """
        actormesh.node.faults = on
        actormesh.admin.tap-bodies = on
        actormesh.external {
          checked.health-check = "/health"
          connected { health-check = tcp, endpoints = [%s, { address = "127.0.0.1:%d" }] }
          undiscovered.discovery = config
          misconfigured.discovery = no-such-method
        }
        actormesh.services {
          checked.health { interval = 100 ms, unhealthy-threshold = 2 }
          connected.health.interval = 100 ms
          shown.throttle.queue = 5
          ejected.balance.algorithm = round-robin
          retried { retry.failures = on, ejection.enabled = off }
        }
        """
            .formatted(V1.endpoint(), UnusedPorts.next()));
    mesh = MeshCluster.builder().nodes(1).config(config.toString()).start();
  }

  @AfterEach
  void reset() {
    V1.status = 200;
    V2.status = 200;
  }

  @AfterAll
  static void stop() {
    mesh.close();
    V1.close();
    V2.close();
  }

  @Test
  void livePolicySplitsTrafficByVersionAndHeader() {
    String rules =
        "routes = [{ when { \"header:x-canary\" = \"*\" }, to = \"version:v2\" }, { to ="
            + " \"version:v1\" }]";
    assertThat(
            mesh.node(0)
                .controller()
                .preview("split", rules)
                .toCompletableFuture()
                .orTimeout(30, TimeUnit.SECONDS)
                .join()
                .warnings())
        .isEmpty();
    change("split", rules);

    assertThat(servers("split")).containsExactly("v1");
    assertThat(
            join(mesh.external("split").send("/", request -> request.header("X-Canary", "me")))
                .header("x-name"))
        .contains("v2");

    change("split", "routes = [{ split { \"version:v1\" = 50, \"version:v2\" = 50 } }]");
    assertThat(servers("split")).containsExactly("v1", "v2");
  }

  @Test
  void ejectsEndpointThatRespondsWithServerErrors() throws Exception {
    V2.status = 500;

    await().atMost(TIMEOUT).until(() -> servers("ejected").equals(Set.of("v1")));

    assertThat(admin("/metrics"))
        .containsPattern("mesh_.*MESH-SERVICE-FAILED.*ejected|mesh_.*ejected.*MESH-SERVICE-FAILED");
  }

  @Test
  void retriesServerErrorOnlyIfIdempotentAndReturnsLastResponse() {
    V1.status = 500;
    V2.status = 500;
    int before = V1.requests.get() + V2.requests.get();

    assertThat(join(get("retried")).status()).isEqualTo(500);
    assertThat(V1.requests.get() + V2.requests.get()).isEqualTo(before + 2);

    assertThat(
            join(mesh.external("retried")
                    .send("/", request -> request.POST(HttpRequest.BodyPublishers.noBody())))
                .status())
        .isEqualTo(500);
    assertThat(V1.requests.get() + V2.requests.get()).isEqualTo(before + 3);
  }

  @Test
  void callingNodeAppliesAccessRulesLimitsAndFaults() {
    change("guarded", "access.rules = [{ deny = [anyone], operations = [DELETE] }]");
    assertThat(failure(mesh.external("guarded").send("/", HttpRequest.Builder::DELETE)).code())
        .isEqualTo(FailureCode.FORBIDDEN);
    assertThat(join(get("guarded")).status()).isEqualTo(200);

    change("guarded", "faults = [{ refuse = on }]");
    assertThat(failure(get("guarded")).code()).isEqualTo(FailureCode.INJECTED);

    change("guarded", "faults = [], throttle.rate = 1");
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> failure(get("guarded")).code() == FailureCode.RATE_LIMIT);
  }

  @Test
  void throttlesServiceThatRejectsMostCalls() {
    V1.status = 429;
    V2.status = 429;

    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(1))
        .ignoreExceptions()
        .until(() -> failure(get("throttled")).detail().message().contains("(external.overload)"));
  }

  @Test
  void mirrorsIdempotentRequests() {
    change(
        "mirrored",
        "routes = [{ to = \"version:v1\" }], mirror = [{ share = 1, to = \"version:v2\" }]");
    V2.status = 202;

    assertThat(join(get("mirrored")).header("x-name")).contains("v1");

    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(admin("/mesh/v1/services/mirrored/mirrored")).contains("status"));
    assertThat(V2.mirrored).hasValue(1);
  }

  @Test
  void healthChecksExcludeAndRestoreEndpoints() {
    V2.healthStatus = 503;
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(admin("/mesh/v1/services/checked"))
                    .contains("unhealthy: GET /health returned status 503"));
    assertThat(servers("checked")).containsExactly("v1");

    V2.healthStatus = 200;
    await().atMost(TIMEOUT).until(() -> servers("checked").contains("v2"));

    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(admin("/mesh/v1/services/connected"))
                    .containsOnlyOnce("unhealthy: ")
                    .contains("READY"));
  }

  @Test
  void diagnosticsShowExternalServices() throws Exception {
    assertThat(servers("shown")).isNotEmpty();

    assertThat(admin("/mesh/v1/services")).contains("\"shown\"");
    assertThat(admin("/mesh/v1/services/shown/explain?operation=GET"))
        .contains(V1.address(), "Because it is idempotent", "5000 ms");
    assertThat(admin("/mesh/v1/policies/shown")).contains("actormesh.external.shown");
    assertThat(admin("/metrics")).contains("limit=\"external.max-in-flight\",service=\"shown\"");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(admin("/mesh/v1/graph")).contains("instance:shown@127.0.0.1:"));
    assertThat(admin("/mesh/v1/check"))
        .contains(
            "service undiscovered",
            "throttle.queue has no effect",
            "Failed to set up the external service misconfigured");
  }

  @Test
  void checkNamesTheFailingEndpointOfAProxiedServiceAndItsStatus() throws Exception {
    V2.status = 500;
    String settings =
        """
        actormesh.external.orders.endpoints = [%s, %s]
        actormesh.services.orders { ejection.enabled = off, balance.algorithm = round-robin }
        actormesh.ingress.proxy = [{ prefix = /, service = orders }]
        """
            .formatted(V1.endpoint(), V2.endpoint());
    try (RouteFixture gateway = new RouteFixture(settings)) {
      await().atMost(TIMEOUT).until(() -> gateway.send("GET h /").startsWith("HTTP/1.1 500"));
      URI uri = URI.create("http://127.0.0.1:" + gateway.node.adminPort() + "/mesh/v1/check");
      CompletableFuture<HttpResponse<String>> check =
          HttpClient.newHttpClient()
              .sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(10))
          .until(() -> !gateway.send("GET h /").isEmpty() && check.isDone());

      assertThat(check.join().body())
          .contains(
              "external: " + V2.address() + " responded with HTTP status 500.",
              "the external service's own log")
          .doesNotContain(V1.address(), "is replaced");
    }
  }

  @Test
  void tapShowsCallsWithoutQuery() throws Exception {
    URI uri =
        URI.create(
            "http://127.0.0.1:"
                + mesh.node(0).adminPort()
                + "/mesh/v1/tap?service=shown&bodies=true");
    try (Stream<String> lines =
        HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofLines())
            .body()) {
      var tapped =
          CompletableFuture.supplyAsync(
              () -> lines.filter(line -> line.contains("shown")).findFirst(),
              task -> new Thread(task).start());

      await()
          .atMost(TIMEOUT)
          .until(
              () ->
                  join(mesh.external("shown").send("/tapped?key=secret", HttpRequest.Builder::GET))
                              .status()
                          == 200
                      && tapped.isDone());

      assertThat(tapped.join().orElseThrow()).contains("GET", "/tapped").doesNotContain("secret");
    }
  }

  private static CompletableFuture<ExternalReply> get(String service) {
    return mesh.external(service).send("/", HttpRequest.Builder::GET);
  }

  private static Set<String> servers(String service) {
    Set<String> names = new TreeSet<>();
    for (int i = 0; i < 30; i++) {
      names.add(join(get(service)).header("x-name").orElseThrow());
    }
    return names;
  }

  private static void change(String service, String settings) {
    PolicyChange change =
        new PolicyChange(service, settings, false, PolicyChange.ANY, "test", TIMEOUT);
    PolicyOutcome outcome =
        mesh.node(0)
            .controller()
            .change(change)
            .toCompletableFuture()
            .orTimeout(30, TimeUnit.SECONDS)
            .join();
    assertThat(outcome.status()).as(outcome.toString()).isEqualTo(PolicyOutcome.Status.ACCEPTED);
  }

  private static String admin(String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + path);
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }
}
