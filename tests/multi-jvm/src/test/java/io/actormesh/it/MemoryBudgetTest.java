package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills each kind of buffer up to its default limit on nodes with 128 MiB of heap and 64 MiB of
 * direct memory. Ordinary requests and health probes must succeed throughout.
 */
@Tag("extended")
@StartsJvms
class MemoryBudgetTest {

  private static final Logger LOG = LoggerFactory.getLogger(MemoryBudgetTest.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String BODIES = "request-bodies";
  private static final String BUFFERS = "ingress-buffers";
  private static final String CALLS = "hosted-calls";
  private static final String LINKS = "link-buffers";
  private static final String ONE_VALUE = "{\"values\":[\"" + "x".repeat(900_000) + "\"]}";

  /**
   * A body of the same JSON size as {@link #ONE_VALUE} that uses 13 times as much heap once parsed.
   */
  private static final String MANY_VALUES = "{\"values\":[" + "\"x\",".repeat(225_000) + "\"x\"]}";

  private static JvmMesh mesh;

  /** The node that hosts the services. */
  private static JvmNode host;

  /** The node that runs an ingress and calls the services over a link. */
  private static JvmNode edge;

  private String testName = "";

  @BeforeAll
  static void start() {
    mesh = JvmMesh.of(BulkNode.class, 1);
    List<JvmNode> nodes =
        mesh.start(
            List.of(smallNode("host"), smallNode("edge").env("MESH_SERVICES", "probe,numbers")));
    host = nodes.get(0);
    edge = nodes.get(1);
  }

  private static JvmNodeBuilder smallNode(String name) {
    return mesh.node(name)
        .jvm(
            "-Xmx128m",
            "-XX:MaxDirectMemorySize=64m",
            // All test connections come from one address. Trusting that address exempts them from
            // the per-address limit on new connections.
            "-Dactormesh.ingress.trusted-proxies=127.0.0.1");
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
  }

  @BeforeEach
  void recordTestName(TestInfo test) {
    testName = test.getDisplayName();
  }

  @Test
  void slowUploads() throws Exception {
    String request = WireBytes.post("/bulk/upload", ONE_VALUE);
    exhaustBudget(
        host, BODIES, 200, crowd -> crowd.send(request.substring(0, request.length() - 1)));
  }

  @Tag("full")
  @Test
  void slowUploadsOfManyHttp2Streams() throws Exception {
    ByteArrayOutputStream frames = WireBytes.http2();
    for (int stream = 1; stream < 500; stream += 2) {
      WireBytes.http2Post(frames, stream, "/bulk/upload");
      WireBytes.http2Data(frames, stream, ONE_VALUE.substring(0, 16_000));
    }
    exhaustBudget(host, BODIES, 30, crowd -> crowd.send(frames.toByteArray()));
  }

  @Tag("full")
  @Test
  void compressedBodiesOfQueuedCalls() throws Exception {
    ByteArrayOutputStream zipped = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(zipped)) {
      out.write(MANY_VALUES.getBytes(StandardCharsets.UTF_8));
    }
    String body = zipped.toString(StandardCharsets.ISO_8859_1);
    String request =
        WireBytes.post("/stuck/ask", body, "Content-Encoding: gzip", "Mesh-Deadline: 5s");
    exhaustBudget(edge, BODIES, 200, crowd -> crowd.send(request));
  }

  @Test
  void queuedOneWayMessages() throws Exception {
    double exceeded = exceededCount(host, CALLS);
    for (int i = 0; i < 300 && exceededCount(host, CALLS) == exceeded; i++) {
      assertThat(Http.post(host.uri("/stuck/post"), ONE_VALUE).status()).isIn(202, 503);
    }
    assertThat(exceededCount(host, CALLS)).isGreaterThan(exceeded);
    assertHealthy(host);
    report(host, CALLS);
  }

  @Test
  void incompleteRequestHeaders() throws Exception {
    String head = "GET / HTTP/1.1\r\nHost: a\r\nCookie: " + "x".repeat(70_000);
    exhaustBudget(host, BUFFERS, 1250, crowd -> crowd.send(head));
  }

  @Tag("full")
  @Test
  void incompleteHttp2Headers() throws Exception {
    ByteArrayOutputStream frames = WireBytes.http2();
    for (int type : new int[] {1, 9, 9, 9}) {
      WireBytes.frame(frames, type, 0, 1, new byte[16_000]);
    }
    exhaustBudget(host, BUFFERS, 1250, crowd -> crowd.send(frames.toByteArray()));
  }

  @Tag("full")
  @Test
  void pipelinedRequests() throws Exception {
    String slow = WireBytes.post("/probe/look", "{\"millis\":10000}");
    exhaustBudget(host, BUFFERS, 100, crowd -> crowd.send(slow + WireBytes.get("/").repeat(5000)));
  }

  @Tag("full")
  @Test
  void unreadResponses() throws Exception {
    String request = WireBytes.post("/bulk/download", "{\"bytes\":4000000}");
    exhaustBudget(host, BUFFERS, 100, crowd -> crowd.send(request.repeat(2)));
  }

  @Tag("full")
  @Test
  void largeRepliesOverALink() throws Exception {
    String request = WireBytes.post("/bulk/download", "{\"bytes\":4000000}");
    exhaustBudget(edge, BUFFERS, 100, crowd -> crowd.send(request.repeat(2)));
  }

  @Tag("full")
  @Test
  void unreadStreamsOverALink() throws Exception {
    String request = WireBytes.post("/bulk/watch", "{\"bytes\":100000}");
    exhaustBudget(edge, LINKS, 250, crowd -> crowd.send(request));
  }

  @Tag("full")
  @Test
  void incompleteStreamLines() throws Exception {
    String head = WireBytes.postHead("/bulk/feed", "application/x-ndjson", 2_000_000);
    exhaustBudget(host, BUFFERS, 200, crowd -> crowd.send(head + "x".repeat(1_000_000)));
  }

  @Tag("full")
  @Test
  void incompleteWebSocketFrames() throws Exception {
    exhaustBudget(
        host,
        BUFFERS,
        200,
        crowd -> sendOverWebSockets(crowd, WireBytes.webSocketFrame(0x81, 1_000_000, 1)));
  }

  @Tag("full")
  @Test
  void incompleteWebSocketMessages() throws Exception {
    exhaustBudget(
        host,
        BUFFERS,
        200,
        crowd -> sendOverWebSockets(crowd, WireBytes.webSocketFrame(0x01, 1_000_000, 0)));
  }

  @Tag("full")
  @Test
  void webSocketPingsWhosePongsAreNotRead() throws Exception {
    String ping = new String(WireBytes.webSocketFrame(0x89, 125, 0), StandardCharsets.ISO_8859_1);
    try (NonReadingClients crowd = new NonReadingClients(host.uri("/").getPort(), 4)) {
      sendOverWebSockets(crowd, ping.repeat(150_000).getBytes(StandardCharsets.ISO_8859_1));
      assertHealthy(host);
      report(host, BUFFERS);
    }
  }

  @Tag("full")
  @Test
  void idleConnections() throws Exception {
    try (NonReadingClients crowd = new NonReadingClients(host.uri("/").getPort(), 2250)) {
      crowd.send(WireBytes.http2().toByteArray());
      await().atMost(TIMEOUT).until(() -> host.log().contains("raise -Xmx"));
      assertHealthy(host);
      report(host, BUFFERS);
    }
  }

  private static void sendOverWebSockets(NonReadingClients crowd, byte[] frames) {
    crowd.send(WireBytes.webSocket("/bulk/feed"));
    crowd.awaitResponses(TIMEOUT);
    // On a busy machine, the node sheds some of the calls, which closes their streams.
    assertThat(openStreams(host)).isPositive();
    crowd.send(frames);
  }

  private static double openStreams(JvmNode node) {
    return sample(node, "mesh_ingress_bound_used{limit=\"ingress.stream.max-open\"");
  }

  /** Exhausts a budget with many connections and checks that the node stays healthy. */
  private void exhaustBudget(
      JvmNode node, String budget, int connections, Consumer<NonReadingClients> load)
      throws Exception {
    double exceeded = exceededCount(node, budget);
    try (NonReadingClients crowd = new NonReadingClients(node.uri("/").getPort(), connections)) {
      load.accept(crowd);
      await().atMost(TIMEOUT).until(() -> exceededCount(node, budget) > exceeded);
      assertHealthy(node);
      report(node, budget);
    }
  }

  /**
   * Returns how often the budget was exceeded. For the edge node, this is the sum over all budgets
   * of both nodes, because timing determines which budget on the call path is exhausted first.
   */
  private static double exceededCount(JvmNode node, String budget) {
    return node.equals(host)
        ? metric(host, "exceeded_total", budget)
        : Stream.of(BODIES, BUFFERS, CALLS, LINKS)
            .mapToDouble(
                each -> metric(host, "exceeded_total", each) + metric(edge, "exceeded_total", each))
            .sum();
  }

  @AfterEach
  void assertBudgetsReleasedAfterClientsDisconnect() {
    // Queued downloads would otherwise use memory during the next test.
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                Http.get(host.adminUri("/metrics"))
                    .lines()
                    .filter(line -> line.startsWith("mesh_instance_queued{"))
                    .filter(line -> line.contains("service=\"bulk\""))
                    .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .toList(),
            queued -> !queued.isEmpty() && queued.stream().allMatch(calls -> calls == 0));
    for (JvmNode node : List.of(host, edge)) {
      for (String budget : List.of(BODIES, BUFFERS, LINKS)) {
        await(node.name() + " " + budget)
            .atMost(TIMEOUT)
            .until(() -> metric(node, "used_bytes", budget), used -> used == 0);
      }
      await().atMost(TIMEOUT).until(() -> openStreams(node) == 0);
      assertThat(node.log()).doesNotContain("OutOfMemoryError", "OutOfDirectMemoryError");
    }
  }

  private static void assertHealthy(JvmNode node) throws IOException {
    for (int i = 0; i < 5; i++) {
      assertThat(Http.get(node.adminUri("/health/ready"))).contains("ready");
      Http.Response response = Http.post(node.uri("/probe/look"), "{\"millis\":0}");
      assertThat(response.status()).as(response.body()).isEqualTo(200);
    }
  }

  private void report(JvmNode node, String budget) throws IOException {
    LOG.info(
        "{} on {}, {}: {} bytes in use, peak {} of {}; {}",
        testName,
        node.name(),
        budget,
        (long) metric(node, "used_bytes", budget),
        (long) metric(node, "peak_bytes", budget),
        (long) metric(node, "bytes", budget),
        Http.post(node.uri("/numbers/weigh"), "{}").body());
  }

  private static double metric(JvmNode node, String suffix, String budget) {
    return sample(node, "mesh_memory_budget_" + suffix + "{budget=\"" + budget + "\"");
  }

  private static double sample(JvmNode node, String prefix) {
    try {
      return Http.get(node.adminUri("/metrics"))
          .lines()
          .filter(line -> line.startsWith(prefix))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .findFirst()
          .orElseThrow();
    } catch (IOException unreachable) {
      throw new UncheckedIOException(node.log(), unreachable);
    }
  }
}
