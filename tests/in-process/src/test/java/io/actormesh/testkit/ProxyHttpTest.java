package io.actormesh.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.CapturedLogs;
import io.actormesh.test.UnusedPorts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the ingress's routes to external HTTP services. */
@Tag("full")
class ProxyHttpTest {

  private static final String CONFIG =
      """
      actormesh.external {
        billing.endpoints = [{ address = "127.0.0.1:%1$d" }]
        flaky.endpoints = [{ address = "127.0.0.1:%1$d" }, { address = "localhost:%1$d" }]
        slow { endpoints = [{ address = "127.0.0.1:%1$d" }], deadline = 300 ms }
        limited.endpoints = [{ address = "127.0.0.1:%1$d" }]
        counted.endpoints = [{ address = "127.0.0.1:%1$d" }]
        mirrored.endpoints = [{ address = "127.0.0.1:%1$d", version = v1 }]
        down.endpoints = [{ address = "127.0.0.1:%2$d" }]
      }
      actormesh.services.limited.throttle { rate = 1, burst = 1 }
      actormesh.services.mirrored.mirror = [{ to = "version:v1" }]
      actormesh.ingress {
        proxy = [
          { prefix = "/billing", service = billing, strip-prefix = on }
          { prefix = "/billing/v2/", service = billing, preserve-host = on }
          { prefix = "/own-cors", service = billing, cors.origins = [] }
          { prefix = "/flaky", service = flaky }
          { prefix = "/slow", service = slow }
          { prefix = "/limited", service = limited }
          { prefix = "/counted", service = counted }
          { prefix = "/mirrored", service = mirrored }
          { prefix = "/down", service = down }
        ]
        auth.api-keys.keys.ci.environment = CI_KEY
        access.rules = [
          { deny = [anonymous], routes = ["/billing/admin/*", "billing/DELETE"] }
          { allow = [anyone], routes = ["/billing/*"] }
        ]
        access-log.enabled = on
        body-timeout = 2 s
        stream.write-timeout = 2 s
      }
      """;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @RegisterExtension static final CapturedLogs ACCESS_LOG = CapturedLogs.of("actormesh.access");

  private static ProxiedServer server;
  private static MeshCluster mesh;

  @BeforeAll
  static void start() throws IOException {
    server = new ProxiedServer();
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(CONFIG.formatted(server.port(), UnusedPorts.next()))
            .environment(index -> Map.of("CI_KEY", "secret"))
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
    server.close();
  }

  private static Socket open(String head) throws IOException {
    Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), mesh.node(0).httpPort().orElseThrow());
    socket.setSoTimeout(20_000);
    write(
        socket,
        head.strip().replace("\n", "\r\n") + "\r\nHost: shop.test\r\nConnection: close\r\n\r\n");
    return socket;
  }

  private static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
  }

  private static String read(Socket socket) throws IOException {
    try (socket) {
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
  }

  private static String send(String methodAndTarget, String... headers) throws IOException {
    return read(open(methodAndTarget + " HTTP/1.1\n" + String.join("\n", headers)));
  }

  /** Sends a request whose body follows only after the service has received the headers. */
  private static String sendLateBody(String request, String body) throws IOException {
    Socket socket = open(request + " HTTP/1.1\nContent-Length: " + body.length());
    await().until(() -> server.requests.contains(request));
    write(socket, body);
    return read(socket);
  }

  @Test
  void routesByTheLongestPrefixAndKeepsTheEncoding() throws Exception {
    assertThat(send("GET /billing/a%2Fb/%3a?q=%20+x&y"))
        .contains(
            "\n/a%2Fb/%3a?q=%20+x&y\n",
            "x-forwarded-prefix=/billing\n", "\nhost=127.0.0.1:" + server.port());
    assertThat(send("GET /billing?q")).contains("\n/?q\n");
    assertThat(send("GET /%62illing/a")).contains("\n/a\n");
    assertThat(send("GET http://shop.test/billing/a?b")).contains("\n/a?b\n");
    assertThat(send("GET /billing/v2/a")).contains("\n/billing/v2/a\n", "\nhost=shop.test\n");
    assertThat(send("GET /billings")).startsWith("HTTP/1.1 404");
  }

  @Test
  void replacesIdentityAndForwardingHeadersAndRemovesHopByHopHeaders() throws Exception {
    String[] forged = {
      "Mesh-Identity: forged",
      "Mesh_Identity: forged",
      "X-Forwarded-For: forged",
      "X-Forwarded-Host: forged",
      "Forwarded: for=forged",
      "X-Original-URL: /forged",
      "Connection: X-Hop, X-Forwarded-For",
      "X-Hop: forged",
      "Content_Length: forged",
      "Proxy-Authorization: forged",
      "X-Request-Id: r1",
      "X-Kept: yes",
      "traceparent: 00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
    };

    assertThat(send("GET /billing/a", forged))
        .doesNotContain("forged", "mesh-identity", "b7ad6b7169203331")
        .contains(
            "x-kept=yes",
            "x-forwarded-for=127.0.0.1\n",
            "x-forwarded-host=shop.test\n",
            "x-forwarded-proto=http\n",
            "x-request-id=r1",
            "traceparent=00-0af7651916cd43dd8448eb211c80319c-");
    assertThat(send("GET /billing/a", "X-API-Key: secret", "Mesh-Identity: forged"))
        .containsPattern("mesh-identity=\\S*ci\n")
        .contains("Cache-Control: private\r\n")
        .doesNotContain("forged", "secret");
  }

  @Test
  void writeFromAnotherOriginIsForwardedOnlyIfTheRouteLeavesTheCheckToItsService()
      throws Exception {
    String[] headers = {"Origin: https://other.test", "Content-Length: 0"};
    assertThat(send("POST /billing/a", headers))
        .startsWith("HTTP/1.1 403")
        .contains("cors.origins = []");
    assertThat(send("POST /own-cors/a", headers)).startsWith("HTTP/1.1 200");
  }

  @Test
  void passesTheStatusAndHeadersOfAResponse() throws Exception {
    assertThat(send("GET /billing/teapot"))
        .startsWith("HTTP/1.1 599")
        .contains("a=1\r\n", "b=2\r\n", "text/x-tea; strength=high")
        .doesNotContainIgnoringCase("x-hop")
        .endsWith("\r\n\r\ntea");
    assertThat(send("HEAD /billing/teapot")).contains("Content-Length: 3\r\n").endsWith("\r\n\r\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/billing/admin/x",
        "/billing//admin/x",
        "/billing/%61dmin/x",
        "/billing/admin%2Fx",
        "/billing/admin;a=b/x",
        "/billing/;%2Fb/admin/x",
        "/billing/;%5Cb/ADMIN%2Fx",
        "/billing/ADMIN/x",
        "/billing/admin%5Cx",
        "/billing/admin",
        "/billing/admin%3Ba/x",
        "/billing/%2561dmin/x",
        "http://shop.test/billing/admin%3Ba/x",
        "/billing/a/../admin/x"
      })
  void denyRuleCoversOtherSpellingsOfAPath(String path) throws Exception {
    assertThat(send("GET " + path)).startsWith("HTTP/1.1 401");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/slow/a/../b",
        "/slow/..%2Fb",
        "/slow/..;/b",
        "/slow/%252e%252e/b",
        "/slow/..%5Cb",
        "/slow/..%3F",
        "/slow/..%09/b",
        "/slow/a%00"
      })
  void rejectsPathsThatCouldLeaveThePrefix(String path) throws Exception {
    assertThat(send("GET " + path)).startsWith("HTTP/1.1 400").contains("dot segment");
  }

  @Test
  void rejectsPathsThatAServerCouldReadAsAHostName() throws Exception {
    for (String path : List.of("/billing//a/admin/x", "/billing/\\a/admin/x")) {
      assertThat(send("GET " + path)).startsWith("HTTP/1.1 400").contains("two slashes");
    }
    assertThat(send("GET /billing/a//b")).contains("\n/a//b\n");
    assertThat(send("GET /billing/admin#a")).doesNotStartWith("HTTP/1.1 200");
  }

  @Test
  void countsRequestsStreamsAndCalls() throws Exception {
    send("GET /counted/a");
    send("GET /counted/teapot");
    sendLateBody("POST /counted/count", "late");

    String route = "route=\"/counted/*\"";
    String service = "service=\"counted\"";
    await()
        .untilAsserted(
            () -> {
              URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + "/metrics");
              String page =
                  HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
              assertThat(metric(page, "mesh_ingress_requests_total", route, "\"200\""))
                  .isEqualTo(2);
              assertThat(metric(page, "mesh_ingress_requests_total", route, "\"599\"")).isOne();
              assertThat(metric(page, "mesh_ingress_request_duration_seconds_count", route))
                  .isEqualTo(3);
              assertThat(metric(page, "mesh_ingress_requests_in_flight", route)).isZero();
              assertThat(metric(page, "mesh_ingress_streams_total", route)).isPositive();
              assertThat(metric(page, "mesh_ingress_streams_open", route)).isZero();
              assertThat(metric(page, "mesh_calls_total", service, "\"GET\"", "\"OK\"")).isOne();
              assertThat(metric(page, "mesh_calls_total", service, "\"POST\"", "\"OK\"")).isOne();
              assertThat(metric(page, "mesh_calls_total", service, "MESH-SERVICE-FAILED")).isOne();
              assertThat(metric(page, "mesh_calls_in_flight", service)).isZero();
            });
  }

  /** Returns the sum of the series that contain all the given labels. There must be one. */
  private static double metric(String page, String name, String... labels) {
    List<String> series =
        page.lines()
            .filter(line -> line.startsWith(name + '{'))
            .filter(line -> Stream.of(labels).allMatch(line::contains))
            .toList();
    assertThat(series).as("%s with %s", name, List.of(labels)).isNotEmpty();
    return series.stream()
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  @Test
  void warnsOncePerReasonThatRequestsAreNotMirrored() throws Exception {
    CapturedLogs log =
        CapturedLogs.of(Class.forName("io.actormesh.runtime.client.layer.MirroredCalls")).start();
    try (log) {
      for (int i = 0; i < 2; i++) {
        send("POST /mirrored/a");
        sendLateBody("PUT /mirrored/" + i + "/count", "late");
      }
    }

    assertThat(log.messages())
        .satisfiesExactly(
            post -> assertThat(post).contains("POST request to mirrored", "not idempotent"),
            put -> assertThat(put).contains("PUT request to mirrored", "streamed"));
  }

  @Test
  void appliesAccessRulesAndTheServicesLimits() throws Exception {
    assertThat(send("DELETE /billing/a")).startsWith("HTTP/1.1 401");
    assertThat(send("GET /billing/admin/x", "X-API-Key: secret")).startsWith("HTTP/1.1 200");
    await().until(() -> send("GET /limited").startsWith("HTTP/1.1 429"));
  }

  @Test
  void explainsWhyInvalidUpgradesAndGrpcAreNotForwarded() throws Exception {
    assertThat(send("POST /billing/a", "Upgrade: websocket"))
        .startsWith("HTTP/1.1 400")
        .contains("WebSocket handshake must be");
    assertThat(send("POST /billing/a", "Content-Type: application/grpc"))
        .startsWith("HTTP/1.1 400")
        .contains("grpc-service");
    assertThat(send("POST /billing/a", "Content-Type: application/grpc-web+proto"))
        .startsWith("HTTP/1.1 400")
        .contains("gRPC-Web is not supported");
  }

  @Test
  void repeatsOnlyIdempotentRequestsWhoseBodyCanBeReplayed() throws Exception {
    assertThat(sendLateBody("PUT /flaky/1/drop-once", "again"))
        .startsWith("HTTP/1.1 200")
        .endsWith("again");
    assertThat(sendLateBody("PUT /flaky/2/drop-once", "x".repeat(200_000)))
        .startsWith("HTTP/1.1 502");
    assertThat(send("POST /flaky/3/drop-once"))
        .startsWith("HTTP/1.1 520")
        .contains("\"maybe\"")
        .doesNotContain("Retry-After");
    assertThat(server.requests)
        .containsOnlyOnce("PUT /flaky/2/drop-once", "POST /flaky/3/drop-once");
    assertThat(send("POST /down")).startsWith("HTTP/1.1 503").contains("\"no\"", "Retry-After");
  }

  @Test
  void deadlineStartsAtTheEndOfTheRequestBody() throws Exception {
    assertThat(send("GET /slow/hang")).startsWith("HTTP/1.1 504");
    assertThat(sendLateBody("POST /slow/hang", "x"))
        .startsWith("HTTP/1.1 520")
        .contains("MESH-DEADLINE");

    // The upload outlasts the deadline, and ends only at body-timeout.
    assertThat(read(open("PUT /slow/count HTTP/1.1\nContent-Length: 1")))
        .startsWith("HTTP/1.1 408")
        .contains("body-timeout");
  }

  @Test
  void streamsBodiesThatExceedMaxBody() throws Exception {
    byte[] body = new byte[8 << 20];
    new Random(1).nextBytes(body);
    for (var publisher :
        List.of(
            BodyPublishers.ofByteArray(body),
            BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)))) {
      HttpRequest request =
          HttpRequest.newBuilder(mesh.uri("/billing/echo"))
              .expectContinue(true)
              .POST(publisher)
              .build();
      assertThat(HTTP.send(request, BodyHandlers.ofByteArray()).body()).isEqualTo(body);
    }
  }

  @Test
  void clientThatStopsReadingStallsTheServiceAndIsDisconnected() throws Exception {
    try (Socket socket = open("GET /billing/endless HTTP/1.1\nX-Request-Id: stalled")) {
      assertThat(socket.getInputStream().read()).isPositive();
      await().until(() -> server.aborted.get() == 1);
      assertThat(server.written.get()).isLessThan(64 << 20);
    }
    await()
        .untilAsserted(
            () ->
                assertThat(ACCESS_LOG.messages())
                    .anySatisfy(
                        line ->
                            assertThat(line)
                                .contains(
                                    "\"stalled\"",
                                    "\"/billing/*\"",
                                    "\"billing\"",
                                    "write-timeout")));
  }

  @Test
  void truncatedResponseStaysTruncated() {
    HttpRequest request = HttpRequest.newBuilder(mesh.uri("/billing/truncated")).build();
    assertThatThrownBy(() -> HTTP.send(request, BodyHandlers.discarding()))
        .isInstanceOf(IOException.class);
  }

  @Test
  void reportsAllInvalidRoutesAtStartup() {
    String config =
        """
        actormesh.external.billing.port = 80
        actormesh.ingress.proxy = [
          { prefix = "/a/*", service = billing }
          { prefix = "/b", service = biling }
          { prefix = "/b/", service = billing, strip = on }
          { grpc-service = a.B, service = billing, strip-prefix = on }
          { service = billing }
          { host = "shop.test:80", prefix = "/", service = billing }
        ]
        """;
    assertThatThrownBy(() -> MeshCluster.builder().nodes(1).config(config).start())
        .hasMessageContainingAll(
            "proxy[0].prefix",
            "Did you mean billing?",
            "duplicates",
            "proxy[2].strip",
            "proxy[3].strip-prefix",
            "proxy[5].host",
            "exactly one of");
  }

  @Test
  void mostSpecificHostWinsBeforeTheLongestPrefix() throws Exception {
    String config =
        """
        actormesh.external.up.endpoints = [{ address = "127.0.0.1:%d" }]
        actormesh.external.down.endpoints = [{ address = "127.0.0.1:%d" }]
        actormesh.ingress.proxy = [
          { prefix = "/", service = up }
          { prefix = "/a/b/c", service = down }
          { host = "*.0.0.1", prefix = "/a/b", service = down }
          { host = "127.0.0.1", prefix = "/a", service = up, strip-prefix = on }
          { host = shop.test, prefix = "/", service = down }
        ]
        """
            .formatted(server.port(), UnusedPorts.next());
    try (MeshCluster gateway = MeshCluster.builder().nodes(1).config(config).start()) {
      assertThat(get(gateway, "/a/b/c")).startsWith("/b/c\n");
      assertThat(get(gateway, "/other")).startsWith("/other\n");
      // The node exposes no contract, so its own API description does not hide the service's.
      assertThat(get(gateway, "/openapi.json")).startsWith("/openapi.json\n");
    }
  }

  private static String get(MeshCluster target, String path) throws Exception {
    return HTTP.send(HttpRequest.newBuilder(target.uri(path)).build(), BodyHandlers.ofString())
        .body();
  }

  @Test
  void examplesOfTheManualStartANode() throws Exception {
    String page = Files.readString(Path.of("../../docs/how-to/gateway.md"));
    String config =
        Pattern.compile("(?s)```hocon\n(.*?)```")
            .matcher(page)
            .region(
                page.indexOf("## Routes in an application"),
                page.indexOf("## Serving several sites"))
            .results()
            .map(block -> block.group(1))
            .collect(Collectors.joining())
            .replaceAll("10\\.0\\.0\\.\\d+:\\d+", "127.0.0.1:" + server.port());
    try (MeshCluster example = MeshCluster.builder().nodes(1).config(config).start()) {
      HttpRequest request = HttpRequest.newBuilder(example.uri("/billing/invoices/7")).build();
      assertThat(HTTP.send(request, BodyHandlers.ofString()).body()).startsWith("/invoices/7\n");
    }
  }

  @Test
  void abortsTheRequestOfAClientThatHasClosedItsConnection() throws Exception {
    Socket socket = open("GET /billing/closed/hang HTTP/1.1");
    await().until(() -> server.requests.contains("GET /closed/hang"));

    socket.shutdownOutput();

    assertThat(read(socket)).isEmpty();
    await()
        .untilAsserted(
            () ->
                assertThat(ACCESS_LOG.messages())
                    .anyMatch(line -> line.contains("MESH-CANCELLED")));
  }
}
