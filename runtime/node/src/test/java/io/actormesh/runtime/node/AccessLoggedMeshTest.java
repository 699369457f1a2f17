package io.actormesh.runtime.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.test.CapturedLogs;
import io.opentelemetry.api.OpenTelemetry;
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
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the access log of an ingress that authenticates requests and forwards them to a service on
 * another node.
 */
@Tag("full")
class AccessLoggedMeshTest {

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Semaphore GATE = new Semaphore(0);
  private static final AtomicInteger REQUESTS = new AtomicInteger();
  private static final String SETTINGS =
      """
      actormesh.ingress {
        max-body = 1 KiB, body-timeout = 500 ms, max-in-flight = 1
        trusted-proxies = ["127.0.0.1"]
        auth { required = off, api-keys.keys { billing.sha256 = BILLING, ci.sha256 = CI } }
        access.rules = [
          { allow = ["identity:billing"], routes = ["errand/refuse"] }
          { deny = [anyone], routes = ["errand/refuse"] }
        ]
        access-log.enabled = on
      }
      """;

  private static MeshNode ingress;
  private static MeshNode backend;

  @RegisterExtension static final CapturedLogs ACCESS_LOG = CapturedLogs.of("actormesh.access");
  private static final AccessLogReader ENTRIES = new AccessLogReader(ACCESS_LOG);

  private final String id = "request-" + REQUESTS.incrementAndGet();

  @BeforeAll
  static void start() throws Exception {
    Config config =
        ConfigFactory.parseString(
                SETTINGS.replace("BILLING", hash("billing-key")).replace("CI", hash("ci-key")))
            .withFallback(ConfigFactory.load());
    ingress = node(config, "ingress", "none", "").start();
    backend = node(config, "back", "all", "127.0.0.1:" + ingress.clusterPort()).start();
    await().until(() -> ingress.services().lookup("errand").size() == 1);
  }

  private static String hash(String key) throws Exception {
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }

  private static MeshNodeBuilder node(Config config, String name, String services, String seeds) {
    Map<String, String> environment =
        new HashMap<>(Map.of("MESH_NODE", name, "MESH_PORT", "0", "MESH_ADMIN_PORT", "0"));
    environment.put("MESH_HTTP_PORT", name.equals("ingress") ? "0" : "");
    environment.put("MESH_SERVICES", services);
    environment.put("MESH_SEEDS", seeds);
    return MeshNode.builder()
        .config(config)
        .environment(environment)
        .host(Greeter.CONTRACT, Greeter::create)
        .hostWith(
            OutcomeService.CONTRACT,
            clients -> OutcomeService.create(name, GATE, clients, OpenTelemetry.noop()))
        .expose(OutcomeService.CONTRACT);
  }

  @AfterAll
  static void stop() throws Exception {
    GATE.release(OutcomeService.OPEN);
    for (MeshNode node : List.of(ingress, backend)) {
      node.kill().toCompletableFuture().get(30, SECONDS);
    }
  }

  @Test
  void logsCallerEndpointAndDurations() throws Exception {
    String trace = "0af7651916cd43dd8448eb211c80319c";
    HttpResponse<String> response =
        send(
            post("/errand/run", "{}")
                .header("X-API-Key", "billing-key")
                .header("X-Forwarded-For", "198.51.100.1, 203.0.113.7")
                .header("User-Agent", "till/7")
                .header("traceparent", "00-" + trace + "-b7ad6b7169203331-01"));
    assertThat(response.statusCode()).isEqualTo(200);
    JsonNode line = ENTRIES.awaitEntry(id);
    assertFields(line, "outcome", "OK", "caller", "billing", "client", "203.0.113.7");
    assertFields(line, "trace_id", trace, "user_agent", "till/7", "protocol", "HTTP/1.1");
    assertFields(line, "method", "POST", "path", "/errand/run");
    assertFields(line, "route", "POST /errand/run", "service", "errand", "operation", "run");
    assertFields(line, "endpoint", "back/0", "priority", "normal");
    assertThat(line.get("attempts").asInt()).isEqualTo(1);
    assertThat(line.get("bytes_in").asInt()).isEqualTo(2);
    assertThat(line.get("bytes_out").asInt()).isEqualTo(response.body().length());
    assertThat(line.has("causes")).isFalse();
    assertConsistentDurations(line);
    assertThat(line.toString()).doesNotContain("billing-key");
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /errand/note,   '{\"text\":\"x\"}', 202, OK",
    "POST, /errand/trip,   '{}',               520, MESH-SERVICE-FAILED",
    "POST, /nowhere,       '{}',               404, MESH-NOT-FOUND",
    "GET,  /errand/run,    '',                 405, MESH-METHOD-NOT-ALLOWED",
    "POST, /errand/note,   'no json',          400, MESH-BAD-REQUEST",
    "POST, /errand/refuse, '{}',               401, MESH-UNAUTHENTICATED"
  })
  void logsEveryOutcome(String method, String path, String body, int status, String outcome)
      throws Exception {
    int actualStatus =
        send(request(path).method(method, BodyPublishers.ofString(body))).statusCode();
    assertLogged(actualStatus, status, outcome);
  }

  @Test
  void logsOversizedBody() throws Exception {
    assertLogged(
        send(post("/errand/note", "x".repeat(1025))).statusCode(), 413, "MESH-BODY-TOO-LARGE");
  }

  @Test
  void logsUnsupportedMediaType() throws Exception {
    HttpRequest.Builder plain =
        request("/errand/note")
            .setHeader("Content-Type", "text/plain")
            .POST(BodyPublishers.ofString("x"));
    assertLogged(send(plain).statusCode(), 415, "MESH-MEDIA-TYPE");
  }

  @Test
  void logsInvalidCredentialsWithoutCaller() throws Exception {
    int status = send(post("/errand/run", "{}").header("X-API-Key", "guess")).statusCode();
    assertThat(assertLogged(status, 401, "MESH-BAD-CREDENTIALS").has("caller")).isFalse();
  }

  @Test
  void logsForbiddenCaller() throws Exception {
    int status = send(post("/errand/refuse", "{}").header("X-API-Key", "ci-key")).statusCode();
    assertFields(
        assertLogged(status, 403, "MESH-FORBIDDEN"), "caller", "ci", "operation", "refuse");
  }

  @Test
  void logsApplicationErrorWithDurations() throws Exception {
    int status = send(post("/errand/refuse", "{}").header("X-API-Key", "billing-key")).statusCode();
    JsonNode line = assertLogged(status, 422, "MESH-REJECTED");
    assertFields(line, "endpoint", "back/0", "detail", "not today", "started", "yes");
    assertConsistentDurations(line);
  }

  @Test
  void logsExceededDeadlineWithDuration() throws Exception {
    int status = send(post("/errand/ponder", "{}").header("Mesh-Deadline", "1s")).statusCode();
    JsonNode line = assertLogged(status, 520, "MESH-DEADLINE");
    assertFields(line, "endpoint", "back/0", "service", "errand", "operation", "ponder");
    assertThat(line.get("total_ms").asDouble()).isGreaterThanOrEqualTo(1000);
  }

  @Test
  void logsBodyTimeout() throws Exception {
    try (Socket socket = sendPartialBody()) {
      String response =
          new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
      assertThat(response).isEqualTo("HTTP/1.1 408");
      assertLogged(408, 408, "MESH-BODY-TIMEOUT");
    }
  }

  @Test
  void logsDisconnectDuringBodyAsNotStarted() throws Exception {
    sendPartialBody().close();

    assertFields(ENTRIES.awaitEntry(id), "started", "no");
  }

  private Socket sendPartialBody() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), ingress.httpPort().orElseThrow());
    socket.setSoTimeout(20_000);
    String partialRequest =
        "POST /errand/note HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
            + ("X-Request-Id: " + id + "\r\n")
            + "Content-Length: 14\r\n\r\n{\"te";
    socket.getOutputStream().write(partialRequest.getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  @Test
  void logsRejectedAndAdmittedRequestsAtIngressLimit() throws Exception {
    CompletableFuture<HttpResponse<String>> first =
        CLIENT.sendAsync(post("/errand/wait", "{}").build(), BodyHandlers.ofString());
    await().atMost(Duration.ofSeconds(20)).until(GATE::hasQueuedThreads);
    String second = id + "-refused";
    assertThat(status(second)).isEqualTo(503);
    JsonNode rejected = ENTRIES.awaitEntry(second);
    assertFields(rejected, "outcome", "MESH-INGRESS-LIMIT", "client", "127.0.0.1");
    assertFields(rejected, "service", "errand");
    GATE.release(OutcomeService.OPEN);
    assertThat(first.get(20, SECONDS).statusCode()).isEqualTo(200);
    JsonNode line = ENTRIES.awaitEntry(id);
    assertConsistentDurations(line);
    assertThat(line.get("served_ms").asDouble()).isPositive();
  }

  private int status(String requestId) throws IOException, InterruptedException {
    HttpRequest.Builder request = post("/errand/run", "{}").setHeader("X-Request-Id", requestId);
    return CLIENT.send(request.build(), BodyHandlers.ofString()).statusCode();
  }

  private JsonNode assertLogged(int actualStatus, int status, String outcome) {
    JsonNode line = ENTRIES.awaitEntry(id);
    assertThat(actualStatus).as(line.toString()).isEqualTo(status);
    assertThat(line.get("status").asInt()).isEqualTo(status);
    assertFields(line, "outcome", outcome, "client", "127.0.0.1");
    assertThat(line.get("total_ms").asDouble()).isPositive();
    return line;
  }

  /**
   * Asserts that the queueing time and the processing time on the serving node add up to no more
   * than the total duration measured by the ingress.
   */
  private static void assertConsistentDurations(JsonNode line) {
    double queued = line.get("queued_ms").asDouble();
    double served = line.get("served_ms").asDouble();
    assertThat(queued).isNotNegative();
    assertThat(served).isNotNegative();
    assertThat(line.get("total_ms").asDouble()).isGreaterThanOrEqualTo(queued + served);
  }

  private static void assertFields(JsonNode line, String... fieldsAndValues) {
    for (int i = 0; i < fieldsAndValues.length; i += 2) {
      String field = fieldsAndValues[i];
      assertThat(line.path(field).asText()).as(field).isEqualTo(fieldsAndValues[i + 1]);
    }
  }

  private HttpRequest.Builder post(String path, String json) {
    return request(path).POST(BodyPublishers.ofString(json));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + ingress.httpPort().orElseThrow() + path))
        .timeout(Duration.ofSeconds(20))
        .header("Content-Type", "application/json")
        .header("X-Request-Id", id);
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return CLIENT.send(request.build(), BodyHandlers.ofString());
  }
}
