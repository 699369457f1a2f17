package io.actormesh.runtime.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.tap.TapBatch;
import io.actormesh.runtime.tap.TapFilter;
import io.actormesh.runtime.tap.TappedCall;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.CallerLimitsSnapshot;
import io.actormesh.runtime.telemetry.EdgeStats;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.runtime.telemetry.HostStats;
import io.actormesh.runtime.telemetry.InstanceLoad;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.runtime.telemetry.MetricSource;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.telemetry.QuotaSnapshot;
import io.actormesh.runtime.telemetry.TelemetrySettings;
import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminServerTest {

  private static final HealthWarning REMOTE_WARNING =
      new HealthWarning("front-door", "The certificate expires soon.");

  private static final InstanceLoad OVERLOADED =
      new InstanceLoad(
          "stock",
          0,
          7,
          2,
          9_000_000,
          40,
          Map.of(Priority.NORMAL, 12),
          List.of(new HardLimitUsage("throttle.queue", 1024, 7)),
          0);

  private static final ActorTestKit KIT =
      ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient client = HttpClient.newHttpClient();
  private final CallMetrics metrics = new CallMetrics(Ticker.system(), TelemetrySettings.DEFAULTS);
  private final PrometheusExporter exporter = new PrometheusExporter(metrics);
  private final CallMetrics otherMetrics =
      new CallMetrics(Ticker.system(), TelemetrySettings.DEFAULTS);
  private final ReadinessChecks health = new ReadinessChecks();
  private AdminServer server;
  private final Map<String, CompletableFuture<Boolean>> drains = new ConcurrentHashMap<>();
  private CompletableFuture<MeshStats> collected;

  @BeforeEach
  void start() throws Exception {
    recordCalls(metrics.edge("cart", "stock", "reserve", "n2/0"), 3, 1);
    recordCalls(metrics.edge("n1", "stock", "release", "n2/0"), 2, 0);
    recordCalls(metrics.edge("cart", "stock", "reserve", CallMetrics.NO_ENDPOINT), 1, 1);
    recordCalls(otherMetrics.edge("cart", "stock", "reserve", "n2/0"), 4, 0);
    HostStats host = otherMetrics.hosted("stock", 0);
    host.recordStart(1000);
    host.recordReply(500_000, false);
    host.recordRejection("OVERLOADED", Priority.SHEDDABLE);
    otherMetrics.sources().register(MetricSource.INSTANCE_LOADS, () -> List.of(OVERLOADED));
    LimitSnapshot rate =
        new LimitSnapshot("throttle.rate", 100, 0, Map.of(Priority.NORMAL, 3L), Map.of());
    LimitSnapshot idle = new LimitSnapshot("throttle.byte-rate", 0, 0, Map.of(), Map.of());
    otherMetrics
        .sources()
        .register(
            MetricSource.CALLERS,
            () -> List.of(new CallerLimitsSnapshot("stock", 0, 0, 0, List.of(idle, rate))));
    otherMetrics
        .sources()
        .register(
            MetricSource.QUOTAS,
            () ->
                List.of(new QuotaSnapshot("stock", "throttle.quota.all", "", 60, 60, 20, 1, 5, 2)));
    metrics.link("n2").connected();
    collected =
        CompletableFuture.completedFuture(
            new MeshStats(
                List.of(
                    NodeStats.of("n1", metrics, List.of()),
                    NodeStats.of("n2", otherMetrics, List.of(REMOTE_WARNING))),
                List.of("n3")));
    AdminServer.Sources sources =
        new AdminServer.Sources(
            "n1",
            health,
            metrics,
            exporter,
            new FakeMesh(),
            timeout -> collected,
            AdminAccess.of(Optional.empty(), Optional.empty(), Optional.empty(), true, true),
            address -> Objects.requireNonNull(drains.get(address)),
            (address, service, weight) -> CompletableFuture.completedFuture(service),
            (nodes, dryRun) -> CompletableFuture.completedFuture(List.copyOf(nodes)),
            service -> {
              throw new IllegalArgumentException("no entities");
            },
            new FakeConsumers(Map.of()),
            new NoPolicies(),
            (filter, node) -> Source.single(tapBatch(filter, node)),
            new FakeHistory(),
            request -> CompletableFuture.completedStage(JsonResponses.json(200, Map.of())));
    server =
        AdminServer.start(KIT.system(), "127.0.0.1", 0, Optional.empty(), sources)
            .toCompletableFuture()
            .get(10, TimeUnit.SECONDS);
  }

  private static TapBatch tapBatch(TapFilter filter, String node) {
    TappedCall call =
        new TappedCall(
            1,
            node,
            filter.caller(),
            "",
            filter.service(),
            filter.operation(),
            filter.outcome(),
            "n2/0",
            1,
            900,
            10,
            20,
            "",
            Map.of(),
            "",
            "",
            "");
    return new TapBatch(node, List.of(call), 7);
  }

  @Test
  void tapStreamsJsonLinesAndReportsDroppedCalls() throws Exception {
    var response =
        get("/mesh/v1/tap?service=stock&operation=reserve&caller=cart&outcome=failed&node=n1");

    List<String> lines = response.body().lines().filter(line -> !line.isEmpty()).toList();
    assertThat(lines).hasSize(2);
    assertThat(lines.get(0)).contains("\"service\":\"stock\"", "\"outcome\":\"failed\"");
    assertThat(lines.get(1)).contains("\"dropped\":7", "\"node\":\"n1\"");
  }

  @Test
  void tapStreamsServerSentEventsIfAccepted() throws Exception {
    HttpRequest request = request("/mesh/v1/tap").header("Accept", "text/event-stream").build();
    HttpResponse<String> response = client.send(request, BodyHandlers.ofString(UTF_8));

    assertThat(response.headers().firstValue("Content-Type"))
        .hasValueSatisfying(type -> assertThat(type).startsWith("text/event-stream"));
    assertThat(response.body()).startsWith(":\n\n").contains("data: {\"at\":1,").endsWith("}\n\n");
  }

  @AfterEach
  void stop() throws Exception {
    server.stop().toCompletableFuture().get(10, TimeUnit.SECONDS);
    exporter.close();
  }

  @AfterAll
  static void terminate() {
    KIT.shutdownTestKit();
  }

  @Test
  void livenessProbeSucceedsImmediately() throws Exception {
    assertThat(get("/health/live").statusCode()).isEqualTo(200);
  }

  @Test
  void startupProbeIgnoresChecksOnceStarted() throws Exception {
    health.add("node", () -> Optional.of("The node is joining the mesh."));
    HttpResponse<String> response = get("/health/startup");
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).contains("joining the mesh");
    health.markStarted();
    assertThat(get("/health/startup").statusCode()).isEqualTo(200);
  }

  @Test
  void readinessProbeReportsFailingCheck() throws Exception {
    assertThat(get("/health/ready").statusCode()).isEqualTo(200);
    health.add("joined", Optional::empty);
    health.add("draining", () -> Optional.of("The node is leaving the mesh."));
    HttpResponse<String> response = get("/health/ready");
    assertThat(response.statusCode()).isEqualTo(503);
    JsonNode reasons = JSON.readTree(response.body()).get("reasons");
    assertThat(reasons).hasSize(1);
    assertThat(reasons.get(0).get("check").asText()).isEqualTo("draining");
    assertThat(reasons.get(0).get("reason").asText()).isEqualTo("The node is leaving the mesh.");
  }

  @Test
  void metricsShowReadinessAndPublishedWarningsWithoutAProbe() throws Exception {
    assertThat(get("/metrics").body())
        .contains("mesh_node_ready 1")
        .doesNotContain("mesh_node_warnings");

    health.add("draining", () -> Optional.of("The node is leaving the mesh."));
    health.addWarningSource("node", () -> List.of(NodeWarning.of("The JVM has paused.")));
    health.addWarningSource("node", () -> List.of(NodeWarning.of("The disk is full.")));
    health.addWarningSource(
        HealthWarning.ACCESS, () -> List.of(NodeWarning.of("A route has no rule.")));

    assertThat(get("/metrics").body())
        .contains("mesh_node_ready 0", "mesh_node_warnings{check=\"node\"} 2")
        .doesNotContain("check=\"access\"");
  }

  @Test
  void warningsAreReportedWithoutAffectingReadiness() throws Exception {
    health.addWarningSource(
        "front-door", () -> List.of(NodeWarning.of("The key file is unreadable.")));
    HttpResponse<String> response = get("/health/ready");
    assertThat(response.statusCode()).isEqualTo(200);
    JsonNode body = JSON.readTree(response.body());
    assertThat(body.get("reasons")).isEmpty();
    assertThat(body.at("/warnings/0/check").asText()).isEqualTo("front-door");
    assertThat(body.at("/warnings/0/reason").asText()).isEqualTo("The key file is unreadable.");
    String localNodes = get("/mesh/v1/nodes?scope=local").body();
    assertThat(localNodes).contains("The key file is unreadable.");
    assertThat(get("/mesh/v1/nodes").body()).contains(REMOTE_WARNING.reason());
  }

  @Test
  void keysRouteLocatesOwnerOfKey() throws Exception {
    JsonNode keys = JSON.readTree(get("/mesh/v1/services/cart/keys?key=c-7").body());
    assertThat(keys.get("field").asText()).isEqualTo("cartId");
    assertThat(keys.at("/nodes/0/held").asText()).isEqualTo("0-1,3");
    assertThat(keys.get("unplaced").asText()).isEqualTo("2");
    int partition = HeldPartitions.partitionOf("c-7", 4);
    assertThat(keys.at("/key/partition").asInt()).isEqualTo(partition);
    assertThat(keys.at("/key/endpoint").asText()).isEqualTo(partition == 2 ? "" : "n1/0");

    HttpResponse<String> tooLong = get("/mesh/v1/services/cart/keys?key=" + "x".repeat(201));
    assertThat(tooLong.statusCode()).isEqualTo(400);
    assertThat(tooLong.body()).contains("201 characters", "at most 200");
    HttpResponse<String> unkeyed = get("/mesh/v1/services/stock/keys");
    assertThat(unkeyed.statusCode()).isEqualTo(404);
    assertThat(unkeyed.body()).contains("stock is not a keyed service");
    assertThat(get("/mesh/v1/services/card/keys").body()).contains("'cart'");
  }

  @Test
  void throwingCheckFailsReadiness() throws Exception {
    health.add(
        "database",
        () -> {
          throw new IllegalStateException("no connection");
        });
    HttpResponse<String> response = get("/health/ready");
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).contains("no connection");
  }

  @Test
  void hangingCheckTimesOutAndIsNotRunConcurrently() throws Exception {
    CountDownLatch released = new CountDownLatch(1);
    AtomicInteger runs = new AtomicInteger();
    health.add(
        "database",
        () -> {
          runs.incrementAndGet();
          awaitQuietly(released);
          return Optional.empty();
        });
    try {
      assertThat(get("/health/ready").body()).contains("did not complete within 1 s");
      assertThat(get("/health/ready").statusCode()).isEqualTo(503);
      assertThat(runs).hasValue(1);
    } finally {
      released.countDown();
    }
  }

  @Test
  void metricsUsePrometheusFormatByDefault() throws Exception {
    HttpResponse<String> response = get("/metrics");
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Content-Type"))
        .hasValueSatisfying(type -> assertThat(type).startsWith("text/plain"));
    assertThat(response.body()).contains("# TYPE mesh_calls_total counter");
  }

  @Test
  void metricsUseOpenMetricsFormatIfAccepted() throws Exception {
    HttpRequest request =
        request("/metrics").header("Accept", "application/openmetrics-text; version=1.0.0").build();
    HttpResponse<String> response = client.send(request, BodyHandlers.ofString(UTF_8));
    assertThat(response.headers().firstValue("Content-Type"))
        .hasValueSatisfying(type -> assertThat(type).startsWith("application/openmetrics-text"));
    assertThat(response.body()).endsWith("# EOF\n");
  }

  @Test
  void listsNodesWithLinksAndMissingNodes() throws Exception {
    JsonNode page = json("/mesh/v1/nodes");
    assertThat(page.at("/nodes/0/name").asText()).isEqualTo("n1");
    assertThat(page.at("/nodes/0/labels/k").asText()).isEqualTo("v");
    assertThat(page.at("/nodes/0/links/0/peer").asText()).isEqualTo("n2");
    assertThat(page.at("/nodes/1/links")).isEmpty();
    assertThat(page.at("/missing/0").asText()).isEqualTo("n3");
    assertThat(page.at("/scope").asText()).isEqualTo("mesh");
  }

  @Test
  void linksAreNullForNodeWithoutStats() throws Exception {
    assertThat(json("/mesh/v1/nodes?scope=local").at("/nodes/1/links").isNull()).isTrue();
  }

  @Test
  void listsServices() throws Exception {
    JsonNode page = json("/mesh/v1/services");
    assertThat(page.at("/services/1/name").asText()).isEqualTo("stock");
    assertThat(page.at("/services/1/ready").asInt()).isEqualTo(1);
  }

  @Test
  void serviceIncludesStatsOfAllCallersAndItsHost() throws Exception {
    JsonNode page = json("/mesh/v1/services/stock");
    assertThat(page.at("/calls/calls").asInt()).isEqualTo(3 + 2 + 1 + 4);
    assertThat(page.at("/operations/release/calls").asInt()).isEqualTo(2);
    assertThat(page.at("/endpoints/0/endpoint").asText()).isEqualTo("n2/0");
    assertThat(page.at("/endpoints/0/calls/calls").asInt()).isEqualTo(3 + 2 + 4);
    assertThat(page.at("/endpoints/0/calls/failures/MESH-DEADLINE").asInt()).isEqualTo(1);
    assertThat(page.at("/endpoints/0/calls/p50Micros").asDouble()).isBetween(875.0, 1125.0);
    assertThat(page.at("/endpoints/0/hosted/queued").asInt()).isEqualTo(7);
    assertThat(page.at("/endpoints/0/hosted/queueAgeMicros").asInt()).isEqualTo(9000);
    assertThat(page.at("/endpoints/0/hosted/overloadLevel").asInt()).isEqualTo(40);
    assertThat(page.at("/endpoints/0/hosted/limits/NORMAL").asInt()).isEqualTo(12);
    assertThat(page.at("/endpoints/0/hosted/bounds").toString())
        .isEqualTo("[{\"limit\":\"throttle.queue\",\"value\":1024,\"used\":7}]");
    assertThat(page.at("/endpoints/0/hosted/refused/SHEDDABLE/OVERLOADED").asInt()).isEqualTo(1);
    assertThat(page.at("/limits")).hasSize(1);
    assertThat(page.at("/limits/0/node").asText()).isEqualTo("n2");
    assertThat(page.at("/limits/0/limit").asText()).isEqualTo("throttle.rate");
    assertThat(page.at("/limits/0/refused/NORMAL").asInt()).isEqualTo(3);
    assertThat(page.at("/quotas/0/node").asText()).isEqualTo("n2");
    assertThat(page.at("/quotas/0/share").asDouble()).isEqualTo(20);
    assertThat(page.at("/missing/0").asText()).isEqualTo("n3");
  }

  @Test
  void localScopeIncludesOnlyStatsOfThisNode() throws Exception {
    JsonNode page = json("/mesh/v1/services/stock?scope=local");
    assertThat(page.at("/scope").asText()).isEqualTo("local");
    assertThat(page.at("/endpoints/0/calls/calls").asInt()).isEqualTo(3 + 2);
    assertThat(page.at("/endpoints/0/hosted").isNull()).isTrue();
    assertThat(page.at("/missing")).isEmpty();
  }

  @Test
  void idleServiceHasZeroCallsAndNullPercentiles() throws Exception {
    JsonNode page = json("/mesh/v1/services/cart");
    assertThat(page.at("/calls/calls").asInt()).isZero();
    assertThat(page.at("/calls/p99Micros").isNull()).isTrue();
    assertThat(page.at("/endpoints/0/excluded").asText()).isEqualTo("The node is draining.");
  }

  @Test
  void graphEdgesConnectCallerAndInstanceVertices() throws Exception {
    JsonNode page = json("/mesh/v1/graph");
    List<String> ids = page.get("vertices").findValuesAsText("id");
    assertThat(ids)
        .contains("node:n1", "node:n2", "service:cart", "service:stock", "instance:stock@n2/0");
    assertThat(page.get("edges").findValuesAsText("from")).allMatch(ids::contains);
    assertThat(page.get("edges").findValuesAsText("to")).allMatch(ids::contains);
    assertThat(edges(page))
        .containsExactlyInAnyOrder(
            "n1: service:cart -> instance:stock@n2/0 3",
            "n1: node:n1 -> instance:stock@n2/0 2",
            "n1: service:cart -> service:stock 1",
            "n2: service:cart -> instance:stock@n2/0 4");
  }

  @Test
  void trafficAggregatesCallsPerCallerAndService() throws Exception {
    JsonNode page = json("/mesh/v1/traffic");
    assertThat(page.at("/services/1/name").asText()).isEqualTo("stock");
    assertThat(page.at("/services/1/calls/calls").asInt()).isEqualTo(3 + 2 + 1 + 4);
    assertThat(page.at("/services/1/places/0/node").asText()).isEqualTo("n2");
    assertThat(page.at("/services/0/places/0/excluded").asText())
        .isEqualTo("The node is draining.");
    assertThat(page.at("/calls/failed").asInt()).isEqualTo(2);
    assertThat(page.get("edges").findParents("from"))
        .extracting(
            edge ->
                edge.get("from").asText()
                    + " -> "
                    + edge.get("to").asText()
                    + " "
                    + edge.at("/calls/calls").asText())
        .containsExactlyInAnyOrder("service:cart -> stock 8", "nodes -> stock 2");
    assertThat(page.at("/missing/0").asText()).isEqualTo("n3");
  }

  @Test
  void addsUpTheTrafficHistoriesOfAllNodesByAge() throws Exception {
    JsonNode history = json("/mesh/v1/traffic/history");

    assertThat(history.get("intervals").findValuesAsText("calls")).containsExactly("9", "0");
    assertThat(history.get("failed").asInt()).isEqualTo(1);
  }

  @Test
  void showsTimelineAndRecentFailures() throws Exception {
    assertThat(json("/mesh/v1/timeline").at("/events/0/state").asText()).isEqualTo("ready");
    JsonNode page = json("/mesh/v1/failures");
    JsonNode failure = page.at("/failures/0");
    assertThat(failure.get("millisAgo").asInt()).isEqualTo(2000);
    assertThat(failure.get("code").asText()).isEqualTo("MESH-ENDPOINT-LOST");
    assertThat(failure.at("/attempts/0").asText())
        .isEqualTo("n2/0: MESH-ENDPOINT-LOST after 12 ms");
    assertThat(failure.at("/candidates/0").asText()).isEqualTo("n2/0: 3 calls in flight");
    assertThat(page.get("periodSeconds").asInt()).isEqualTo(900);
    assertThat(page.at("/counts/0"))
        .hasToString(
            "{\"service\":\"stock\",\"code\":\"MESH-ENDPOINT-LOST\",\"count\":8,\"total\":9,\"millisAgo\":2000}");
    assertThat(page.at("/missing/0").asText()).isEqualTo("n3");
  }

  @Test
  void rootRedirectsOnlyBrowsersToDashboard() throws Exception {
    HttpRequest browser = request("/").header("Accept", "text/html,*/*;q=0.8").build();
    HttpResponse<String> redirect = client.send(browser, BodyHandlers.ofString(UTF_8));
    assertThat(redirect.statusCode()).isEqualTo(302);
    assertThat(redirect.headers().firstValue("Location")).hasValue("ui/");
    assertThat(json("/").at("/paths/0").asText()).isEqualTo("/health/startup");
    assertProblem(get("/ui/../secret"), 404, "MESH-NOT-FOUND", "");
    assertProblem(post("/ui/"), 405, "MESH-METHOD-NOT-ALLOWED", "GET");
  }

  @Test
  void showsPolicy() throws Exception {
    assertThat(json("/mesh/v1/policies/stock").at("/values/codec").asText()).isEqualTo("cbor");
  }

  @Test
  void unknownResourcesReturnProblemDetails() throws Exception {
    assertProblem(get("/mesh/v1/services/nowhere"), 404, "MESH-UNKNOWN-SERVICE", "'nowhere'");
    assertProblem(get("/mesh/v1/services/a%2Fb"), 404, "MESH-UNKNOWN-SERVICE", "'a/b'");
    assertProblem(get("/mesh/v1/policies/nowhere"), 404, "MESH-UNKNOWN-SERVICE", "'nowhere'");
    assertProblem(get("/mesh/v1/nothing"), 404, "MESH-NOT-FOUND", "/mesh/v1/graph");
    assertProblem(get("/nothing"), 404, "MESH-NOT-FOUND", "/metrics");
    assertProblem(get("/mesh/v1/graph?scope=world"), 400, "MESH-BAD-REQUEST", "'world'");
  }

  @Test
  void readOnlyRouteRejectsPost() throws Exception {
    HttpRequest post =
        request("/mesh/v1/nodes").POST(BodyPublishers.ofString("x".repeat(100_000))).build();
    HttpResponse<String> response = client.send(post, BodyHandlers.ofString(UTF_8));
    assertProblem(response, 405, "MESH-METHOD-NOT-ALLOWED", "GET");
    assertThat(response.headers().firstValue("Allow")).hasValue("GET");
  }

  @Test
  void drainsNodeByNameOrAddress() throws Exception {
    drains.put("127.0.0.1:7356", CompletableFuture.completedFuture(true));
    HttpResponse<String> accepted = post("/mesh/v1/nodes/n2/drain");
    assertThat(accepted.statusCode()).isEqualTo(202);
    assertThat(JSON.readTree(accepted.body()).at("/node").asText()).isEqualTo("n2");
    assertThat(post("/mesh/v1/nodes/127.0.0.1:7356/drain").statusCode()).isEqualTo(202);
  }

  @Test
  void failedDrainRequestsReturnProblemDetails() throws Exception {
    drains.put("127.0.0.1:7355", CompletableFuture.completedFuture(false));
    drains.put("127.0.0.1:7356", CompletableFuture.failedFuture(new TimeoutException()));
    assertProblem(post("/mesh/v1/nodes/n1/drain"), 409, "MESH-DRAINING", "n1");
    assertProblem(post("/mesh/v1/nodes/n2/drain"), 504, "MESH-DEADLINE", "n2");
    assertProblem(post("/mesh/v1/nodes/n3/drain"), 404, "MESH-UNKNOWN-NODE", "'n3'");
    HttpResponse<String> read = get("/mesh/v1/nodes/n1/drain");
    assertProblem(read, 405, "MESH-METHOD-NOT-ALLOWED", "POST");
    assertThat(read.headers().firstValue("Allow")).hasValue("POST");
  }

  @Test
  void closesConnectionIfRequestBodyIsIncomplete() throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      socket.setSoTimeout(20_000);
      String partialRequest =
          "POST /mesh/v1/nodes HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2000000\r\n\r\nbegin";
      socket.getOutputStream().write(partialRequest.getBytes(UTF_8));
      String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
      assertThat(response).startsWith("HTTP/1.1 405 ").contains("Connection: close");
    }
  }

  @Test
  void requestNeedsExactlyOneHost() throws Exception {
    for (String hosts : List.of("", "Host: a\r\nHost: b\r\n")) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
        socket.setSoTimeout(20_000);
        String request = "GET /mesh/v1/nodes HTTP/1.1\r\nConnection: close\r\n" + hosts + "\r\n";
        socket.getOutputStream().write(request.getBytes(UTF_8));
        assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
            .startsWith("HTTP/1.1 400 ");
      }
    }
  }

  @Test
  void internalErrorReturnsProblemDetails() throws Exception {
    collected = CompletableFuture.failedFuture(new IllegalStateException("simulated failure"));
    assertProblem(get("/mesh/v1/graph"), 500, "MESH-INTERNAL", "log");
  }

  private static List<String> edges(JsonNode page) {
    return page.get("edges").findParents("to").stream()
        .map(
            edge ->
                edge.get("node").asText()
                    + ": "
                    + edge.get("from").asText()
                    + " -> "
                    + edge.get("to").asText()
                    + " "
                    + edge.at("/calls/calls").asText())
        .toList();
  }

  private static void assertProblem(
      HttpResponse<String> response, int status, String code, String detail) throws IOException {
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.headers().firstValue("Content-Type"))
        .hasValueSatisfying(type -> assertThat(type).startsWith("application/problem+json"));
    JsonNode problem = JSON.readTree(response.body());
    assertThat(problem.get("status").asInt()).isEqualTo(status);
    assertThat(problem.get("code").asText()).isEqualTo(code);
    assertThat(problem.get("detail").asText()).contains(detail);
  }

  private static void recordCalls(EdgeStats edge, int calls, int failures) {
    for (int i = 0; i < calls; i++) {
      edge.recordStart();
      edge.recordEnd(i < failures ? FailureCode.DEADLINE : null, 1_000_000, 10, 20);
    }
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      boolean unused = latch.await(30, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private JsonNode json(String path) throws IOException, InterruptedException {
    HttpResponse<String> response = get(path);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JSON.readTree(response.body());
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return client.send(request(path).build(), BodyHandlers.ofString(UTF_8));
  }

  private HttpResponse<String> post(String path) throws IOException, InterruptedException {
    return client.send(
        request(path).POST(BodyPublishers.noBody()).build(), BodyHandlers.ofString(UTF_8));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
        .timeout(Duration.ofSeconds(20));
  }

  @Test
  void answersPipelinedRequestsInOrderAfterAHalfClose() throws Exception {
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      client.setSoTimeout(10_000);
      String requests =
          """
          GET //mesh/v1/services HTTP/1.1
          Host: localhost

          POST /mesh/v1/nodes HTTP/1.1
          Host: localhost
          Transfer-Encoding: chunked

          2
          ab
          0

          HEAD /missing HTTP/1.1
          Host: localhost

          GET /health/live HTTP/1.1
          Host: localhost

          """
              .replace("\n", "\r\n");
      client.getOutputStream().write(requests.getBytes(UTF_8));
      client.shutdownOutput();

      assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
          .containsSubsequence("HTTP/1.1 200", "HTTP/1.1 405", "HTTP/1.1 404", "HTTP/1.1 200")
          .doesNotContain("Path not found");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET /%zz HTTP/1.0, 400",
    "GET / NONSENSE, 400",
    "GET /health/live?a=[|] HTTP/1.0, 200",
    "GET /health/live HTTP/1.0, 200",
    "HEAD /health/live HTTP/1.0, 200",
    "HEAD /metrics HTTP/1.0, 200",
    // This is HAProxy's default health check.
    "OPTIONS / HTTP/1.0, 204"
  })
  void respondsToLoadBalancerHealthChecks(String line, String status) throws Exception {
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      client.setSoTimeout(10_000);
      client.getOutputStream().write((line + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
      String response = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(response).startsWith("HTTP/1.1 " + status);
      assertThat(response.endsWith("\r\n\r\n")).isEqualTo(!line.startsWith("GET"));
    }
  }
}
