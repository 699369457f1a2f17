package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;
import static org.junit.jupiter.api.parallel.ExecutionMode.SAME_THREAD;

import ch.qos.logback.classic.Level;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.CapturedLogs;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests transfers that outlast every timeout. Node 1 hosts the service, so each case runs locally
 * and through node 0. The tests and their cases run concurrently, because they mostly wait.
 */
@Tag("full")
@Execution(CONCURRENT)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SlowTransfersTest {
  private static final String CONFIG =
      """
      actormesh.services.locker.deadline = 4 s
      actormesh.external.store.endpoints = [{ address = "127.0.0.1:%d" }]
      actormesh.drain { quiet-period = 0 s, patience = 6 s, stream-patience = 1 s }
      actormesh.ingress {
        body-timeout = 4 s, max-deadline = 4 s, request-timeout = 5 s, idle-timeout = 6 s
        min-read-rate = 1 KiB
        proxy = [{ prefix = "/store", service = store }]
      }
      """;

  /** The number of pieces of a slow transfer, which then lasts at least 11 s. */
  private static final int PIECES = 110;

  private static final String PIECE = "x".repeat(2000);
  private static final int BYTES = PIECES * PIECE.length();
  private static final String RAW = "application/octet-stream";
  private static final String NDJSON = "application/x-ndjson";
  private static final String AWAITING_CALLER = "waiting for the caller's request stream";
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Locker LOCKER = new Locker();

  private static ExecutorService threads;
  private static ProxiedServer store;
  private static MeshCluster mesh;

  private final Map<String, Future<Object>> results = new LinkedHashMap<>();
  private final Map<String, String[]> expectations = new LinkedHashMap<>();

  @BeforeAll
  static void start() throws IOException {
    threads = Executors.newCachedThreadPool();
    store = new ProxiedServer();
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .environment(index -> Map.of("MESH_SERVICES", index == 1 ? "all" : "none"))
            .config(CONFIG.formatted(store.port()))
            .each((node, index) -> LOCKER.declare(node))
            .start();
    // The first transfers load many classes, which can take longer than the short timeouts.
    for (MeshNode node : mesh.nodes()) {
      for (String path : List.of("/raw", "/relay", "/handler", "/spool")) {
        await().ignoreExceptions().until(() -> upload(node, path, RAW, "x", 2).contains(" 200 "));
      }
    }
  }

  @AfterAll
  static void stop() {
    threads.shutdownNow();
    mesh.close();
    store.close();
  }

  /** Starts a case on both nodes. The text of its result must contain the expected parts. */
  private void expect(String name, NodeCase action, String... parts) {
    for (int index = 0; index < 2; index++) {
      MeshNode node = mesh.node(index);
      Callable<Object> task = () -> action.run(node);
      results.put(name + " on node " + index, threads.submit(task));
      expectations.put(name + " on node " + index, parts);
    }
  }

  private interface NodeCase {
    Object run(MeshNode node) throws Exception;
  }

  private void verify() {
    results.forEach(
        (name, result) ->
            assertThat(result)
                .as(name)
                .succeedsWithin(90, SECONDS)
                .asString()
                .contains(expectations.get(name)));
  }

  private static String upload(MeshNode node, String path, String type, String piece, int count)
      throws Exception {
    try (var client = new SlowClient(node, path, type, (long) piece.length() * count)) {
      client.sendSlowly(piece, count);
      return client.response();
    }
  }

  private static String uploadForm(MeshNode node) throws Exception {
    String start = "--b\r\nContent-Disposition: form-data; name=file; filename=a\r\n\r\n";
    String end = "\r\n--b--\r\n";
    int length = start.length() + BYTES + end.length();
    try (var client = new SlowClient(node, "/form", "multipart/form-data; boundary=b", length)) {
      client.send(start);
      client.sendSlowly(PIECE, PIECES);
      client.send(end);
      return client.response();
    }
  }

  private static String stall(MeshNode node, String path, String type, String... headers)
      throws IOException {
    try (var client = new SlowClient(node, path, type, 1000, headers)) {
      client.send("1\n");
      return client.response();
    }
  }

  private static long download(MeshNode node) throws Exception {
    var request = HttpRequest.newBuilder(mesh.uri(node, "/file?chunks=" + 4 * PIECES)).build();
    long bytes = 0;
    try (InputStream body = HTTP.send(request, BodyHandlers.ofInputStream()).body()) {
      for (int i = 0; i < PIECES; i++) {
        Thread.sleep(SlowClient.INTERVAL.toMillis());
        bytes += body.readNBytes(4 * Locker.CHUNK_BYTES).length;
      }
    }
    return bytes;
  }

  private static String sumOverWebSocket(MeshNode node, int count, boolean end) throws Exception {
    CompletableFuture<String> reply = new CompletableFuture<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            reply.complete(text.toString());
            return reply;
          }
        };
    URI uri = URI.create("ws://127.0.0.1:" + node.httpPort().orElseThrow() + "/sum");
    WebSocket socket = HTTP.newWebSocketBuilder().buildAsync(uri, listener).get(30, SECONDS);
    try {
      for (int i = 0; i < count; i++) {
        Thread.sleep(SlowClient.INTERVAL.toMillis());
        socket.sendText("1", true).get(30, SECONDS);
      }
      if (end) {
        socket.sendText("", true).get(30, SECONDS);
      }
      return "reply " + reply.get(60, SECONDS);
    } finally {
      socket.abort();
    }
  }

  private static Source<Long, NotUsed> slowOnes() {
    return Source.repeat(1L).take(PIECES).throttle(1, SlowClient.INTERVAL);
  }

  private static ServiceClient<Locker.Command> locker(MeshNode node) {
    return node.client(Locker.CONTRACT).asService();
  }

  private static String sum(ServiceClient<Locker.Command> client, Source<Long, NotUsed> numbers)
      throws Exception {
    return client
        .<Long>ask(to -> new Locker.Sum(numbers, to))
        .handle((total, failure) -> failure == null ? "sum " + total : failure.toString())
        .get(60, SECONDS);
  }

  @Test
  @Order(1) // The longest tests start first.
  void transferThatProgressesOutlastsEveryTimeout() {
    String[] counted = {" 200 ", "\r\n\r\n" + BYTES};
    expect("raw body with nested calls", node -> upload(node, "/raw", RAW, PIECE, PIECES), counted);
    expect("relayed body", node -> upload(node, "/relay", RAW, PIECE, PIECES), counted);
    expect("plain handler", node -> upload(node, "/handler", RAW, PIECE, PIECES), counted);
    expect("spooled file", node -> upload(node, "/spool", RAW, PIECE, PIECES), counted);
    expect("form", SlowTransfersTest::uploadForm, counted);
    expect("buffered body", node -> upload(node, "/length", "text/plain", PIECE, PIECES), counted);
    expect("proxy", node -> upload(node, "/store/count", RAW, PIECE, PIECES), counted);
    expect("NDJSON", node -> upload(node, "/sum", NDJSON, "1\n", PIECES), "\r\n\r\n" + PIECES);
    expect("WebSocket", node -> sumOverWebSocket(node, PIECES, true), "reply " + PIECES);
    expect("Java caller", node -> sum(locker(node), slowOnes()), "sum " + PIECES);
    expect("download", SlowTransfersTest::download, "" + 4L * PIECES * Locker.CHUNK_BYTES);
    verify();
  }

  @Test
  void stalledCallerIsBlamed() {
    String[] unstarted = {" 408 ", "MESH-BODY-TIMEOUT", "The client paused"};
    // A call with a streamed argument has started, so its client must not retry it.
    String[] started = {" 520 ", "MESH-BODY-TIMEOUT", "The client paused"};
    expect("raw body", node -> stall(node, "/raw", RAW), started);
    expect("form", node -> stall(node, "/form", "multipart/form-data; boundary=b"), unstarted);
    expect("buffered body", node -> stall(node, "/length", "text/plain"), unstarted);
    expect("spooled file", node -> stall(node, "/spool", RAW), unstarted);
    expect("NDJSON", node -> stall(node, "/sum", NDJSON), started);
    expect("WebSocket", node -> sumOverWebSocket(node, 1, false), AWAITING_CALLER);
    expect("Java caller", node -> sum(locker(node), Source.never()), AWAITING_CALLER);
    expect(
        "trickle",
        node -> {
          try (var client = new SlowClient(node, "/raw", RAW, 100_000)) {
            var trickle =
                threads.submit(
                    () -> {
                      client.sendSlowly("x", 100_000);
                      return true;
                    });
            try {
              return client.response();
            } finally {
              trickle.cancel(true);
            }
          }
        },
        started);
    verify();
  }

  @Test
  void silentServiceIsBlamed() {
    String[] unanswered = {"MESH-DEADLINE", "the service did not reply"};
    expect("unread", node -> upload(node, "/hang/false", RAW, PIECE, 2), unanswered);
    expect("read", node -> upload(node, "/hang/true", RAW, PIECE, 2), unanswered);
    verify();
  }

  @Test
  void explicitDeadlineLimitsTheWholeTransfer() {
    expect("header", node -> stall(node, "/sum", NDJSON, "Mesh-Deadline: 2s"), "MESH-DEADLINE");
    expect(
        "Java caller",
        node -> sum(locker(node).withDeadline(Duration.ofSeconds(4)), slowOnes()),
        "MESH-DEADLINE");
    verify();
  }

  @Test
  @Order(2)
  void drainReportsTheTransfersThatItAwaitsAndAborts() throws Exception {
    MeshNode node = mesh.start();
    mesh.awaitVisible("locker", 1);
    String notStarted = "\"started\":\"no\"";
    String maybeStarted = "\"started\":\"maybe\"";
    Map<String, String> uploads =
        Map.of(
            "/relay", maybeStarted,
            "/handler", maybeStarted,
            "/store/count?drained", maybeStarted,
            "/spool", notStarted,
            "/length", notStarted);
    List<SlowClient> clients = new ArrayList<>();
    try (var logs = CapturedLogs.of("io.actormesh.runtime.ingress").withLevel(Level.INFO).start();
        InputStream download =
            HTTP.send(
                    HttpRequest.newBuilder(mesh.uri(node, "/endless")).build(),
                    BodyHandlers.ofInputStream())
                .body()) {
      for (var upload : uploads.entrySet()) {
        String path = upload.getKey();
        String type = path.equals("/length") ? "text/plain" : RAW;
        var client = new SlowClient(node, path, type, 1_000_000, "Expect: 100-continue");
        clients.add(client);
        client.awaitContinue();
        var unused =
            threads.submit(
                () -> {
                  client.sendSlowly(PIECE, 500);
                  return true;
                });
        results.put(path, threads.submit(() -> (Object) client.response()));
        String status = upload.getValue().equals(notStarted) ? " 503 " : " 520 ";
        expectations.put(path, new String[] {status, "MESH-DRAINING", upload.getValue()});
      }
      await().until(() -> store.requests.stream().anyMatch(line -> line.endsWith("?drained")));

      mesh.drain(node);

      verify();
      assertThatIOException().isThrownBy(download::readAllBytes);
      logs.awaitMessage("for uploads and downloads in progress: 6");
      logs.awaitMessage("Aborting uploads and downloads", "drain: 6", "drain.patience");
    } finally {
      for (SlowClient client : clients) {
        client.close();
      }
    }
  }

  /** Runs its cases one after the other, because both expect the same log message. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Execution(SAME_THREAD)
  void drainOfTheServicesNodeFailsAnUploadThatOutlastsIt(boolean blocking) throws Exception {
    Locker locker = new Locker();
    try (MeshCluster own =
            MeshCluster.builder()
                .nodes(2)
                .environment(index -> Map.of("MESH_SERVICES", index == 1 ? "all" : "none"))
                .config("actormesh.drain { patience = 2 s, stream-patience = 1 s }")
                .each((node, index) -> locker.declare(node))
                .start();
        var logs = CapturedLogs.of("io.actormesh.runtime.host").withLevel(Level.INFO).start()) {
      Source<byte[], NotUsed> endless = Source.repeat(new byte[1]).throttle(1, SlowClient.INTERVAL);
      CompletableFuture<Long> reply =
          locker(own.node(0))
              .ask(to -> blocking ? new Locker.Block(endless, to) : new Locker.Post(endless, to));
      await().until(() -> locker.received.get() > 0);

      own.drain(own.node(1));

      logs.awaitMessage("Streams still open after drain.stream-patience: 1");
      assertThat(reply)
          .failsWithin(30, SECONDS)
          .withThrowableThat()
          .withMessageContaining("MESH-SERVICE-STOPPED");
    }
  }
}
