package io.actormesh.runtime.ingress;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the application's Pekko HTTP routes over HTTP/1.1 and HTTP/2. The body limit is 100 kB. */
class ApplicationRoutesTest {

  private static final int LARGE_CHUNKS = 1024;
  private static final long LARGE = (long) LARGE_CHUNKS * SampleRoutes.CHUNK;

  @TempDir static Path files;
  private static SampleRoutes routes;
  private static IngressFixture ingress;

  private HttpClient client = HttpClient.newBuilder().version(Version.HTTP_1_1).build();

  @BeforeAll
  static void start() throws Exception {
    Files.writeString(files.resolve("digits.txt"), "0123456789");
    routes = new SampleRoutes(files);
    ingress =
        new IngressFixture(
            IngressFixture.settings(true, 100_000), Shop.EXPOSED, null, routes.all());
    ingress.gateway.replyWith(new Shop.Order(7, List.of()));
  }

  @AfterEach
  void releasesAllResources() {
    routes.gate.complete("open");
    await()
        .untilAsserted(
            () -> {
              assertThat(ingress.ingress.inFlight()).isZero();
              assertThat(ingress.ingress.openStreams()).isZero();
              assertThat(ingress.reservedForBodies()).isZero();
              assertThat(ingress.observer.completedRequests)
                  .hasSameSizeAs(ingress.observer.startedRequests);
            });
  }

  @AfterAll
  static void stop() {
    ingress.close();
  }

  @ParameterizedTest
  @EnumSource
  void servesCsvDownload(Version version) throws Exception {
    connect(version);
    HttpResponse<String> response = send(get("/export/42.csv"));

    assertThat(response.body()).isEqualTo("id\n42\n");
    assertThat(header(response, "Content-Type")).isEqualTo("text/csv; charset=UTF-8");
    assertThat(header(response, "X-Request-Id")).isEqualTo("r1");
    assertThat(ingress.observer.completedRequests).contains("(application) 200");
  }

  @ParameterizedTest
  @EnumSource
  void readsFormsCharsetsAndCookies(Version version) throws Exception {
    connect(version);
    assertThat(send(post("/login", "application/x-www-form-urlencoded", "user=J%C3%B6rg+B")).body())
        .isEqualTo("Hello, Jörg B");
    assertThat(
            send(post(
                    "/text",
                    "text/plain; charset=ISO-8859-1",
                    BodyPublishers.ofString("ö", ISO_8859_1)))
                .body())
        .isEqualTo("ö");
    assertThat(send(get("/cookie").header("Cookie", "a=b; theme=dark")).body()).isEqualTo("dark");
  }

  @ParameterizedTest
  @EnumSource
  void webhookSeesRawBody(Version version) throws Exception {
    connect(version);
    String body = "{ \"b\" : 1.0,\r\n\"a\":\"ö\" }" + " ".repeat(70_000);
    String signature = SampleRoutes.sign(body.getBytes(UTF_8));

    assertThat(
            send(post("/webhook", "application/json", body).header("X-Signature", signature))
                .statusCode())
        .isEqualTo(204);
    assertThat(
            send(post("/webhook", "application/json", "{}").header("X-Signature", signature))
                .statusCode())
        .isEqualTo(403);
  }

  @ParameterizedTest
  @EnumSource
  void acceptsMultipartUploadUpToRaisedLimit(Version version) throws Exception {
    connect(version);
    assertThat(send(multipart(500_000)).body()).isEqualTo("a.bin 500000");
    HttpResponse<String> tooLarge = send(multipart(2_000_000));
    assertThat(tooLarge.statusCode()).isEqualTo(413);
    assertThat(tooLarge.body()).contains("MESH-BODY-TOO-LARGE", "withSizeLimit");
  }

  @ParameterizedTest
  @EnumSource
  void servesStaticFilesWithHeadRangesAndValidators(Version version) throws Exception {
    connect(version);
    String path = "/static/digits.txt";
    HttpResponse<String> head = send(ingress.request("HEAD", path));
    HttpResponse<String> range = send(get(path).header("Range", "bytes=2-4"));

    assertThat(send(get(path)).body()).isEqualTo("0123456789");
    assertThat(head.statusCode()).isEqualTo(200);
    assertThat(header(head, "Content-Length")).isEqualTo("10");
    assertThat(head.body()).isEmpty();
    assertThat(range.statusCode()).isEqualTo(206);
    assertThat(range.body()).isEqualTo("234");
    assertThat(send(get(path).header("If-None-Match", header(head, "ETag"))).statusCode())
        .isEqualTo(304);
    assertThat(send(ingress.request("HEAD", "/static/none.txt")).statusCode()).isEqualTo(404);
  }

  @ParameterizedTest
  @EnumSource
  void keepsPekkosRejections(Version version) throws Exception {
    connect(version);
    assertResponse(get("/unknown"), 404, "The requested resource could not be found.");
    assertResponse(get("/login"), 405, "HTTP method not allowed, supported methods: POST");
    assertResponse(get("/webhook"), 400, "Request is missing required HTTP header 'X-Signature'");
    assertResponse(
        post("/login", "application/json", "{}"),
        415,
        "Content-Type [application/json] is not supported");
  }

  @Test
  void generatedRoutesWinOnlyForTheirMethods() throws Exception {
    assertResponse(get("/orders/7"), 200, "\"lines\"");
    assertResponse(post("/orders/7", "text/plain", "x"), 200, "application");
    assertResponse(post("/orders/8", "text/plain", "x"), 405, "MESH-METHOD-NOT-ALLOWED");
    assertResponse(ingress.request("OPTIONS", "/options"), 200, "application");
    assertResponse(ingress.request("OPTIONS", "/"), 204, "");
    assertResponse(get("/unread").header("X-Mesh-Explain", "Bearer admin"), 400, "X-Mesh-Explain");
  }

  @Test
  void meshFailureInvitesRetryOnlyForSafeMethods() throws Exception {
    for (String path : List.of("/thrown", "/failed")) {
      HttpResponse<String> read = assertResponse(get(path), 503, "MESH-OVERLOADED");
      HttpResponse<String> write =
          assertResponse(post(path, "text/plain", "x"), 520, "MESH-OVERLOADED");

      assertThat(header(read, "Content-Type")).isEqualTo("application/problem+json");
      assertThat(header(read, "Retry-After")).isEqualTo("2");
      assertThat(header(write, "Retry-After")).isEmpty();
      assertThat(write.body()).contains("\"started\":\"maybe\"");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/bug", "/error"})
  void otherExceptionsGive500WithoutDetails(String path) throws Exception {
    HttpResponse<String> response = send(get(path));

    assertThat(response.statusCode()).isEqualTo(500);
    assertThat(response.body()).isEqualTo("There was an internal server error.");
    assertThat(header(response, "X-Request-Id")).isEqualTo("r1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/bug", "/error"})
  void exceptionOfAWriteGives520WithoutDetails(String path) throws Exception {
    HttpResponse<String> response = send(post(path, "text/plain", "x"));

    assertThat(response.statusCode()).isEqualTo(520);
    assertThat(response.body()).contains("request ID r1").doesNotContain("hunter2");
  }

  @ParameterizedTest
  @EnumSource
  void invalidResponsesCannotCorruptTheConnection(Version version) throws Exception {
    connect(version);
    assertResponse(get("/header?name=X-A&value=a%0D%0AX-B:b"), 500, "internal server error");
    assertResponse(get("/header?name=X%0AA&value=a"), 500, "internal server error");
    assertResponse(get("/header?name=Transfer-Encoding&value=chunked"), 200, "body");
    assertThatThrownBy(() -> send(get("/declared?length=3"))).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> send(get("/declared?length=9"))).isInstanceOf(IOException.class);
  }

  @ParameterizedTest
  @EnumSource
  void rejectsBodyAboveMaxBody(Version version) throws Exception {
    connect(version);
    byte[] body = new byte[300_000];
    for (String path : List.of("/limited", "/text")) {
      assertResponse(
          post(path, "text/plain", BodyPublishers.ofByteArray(body)), 413, "ingress.max-body");
      assertResponse(
          post(
              path,
              "text/plain",
              BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body))),
          413,
          "ingress.max-body");
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("extended")
  void streamsLargeUploadWithBackpressure(Version version) throws Exception {
    connect(version);
    routes.gate = new CompletableFuture<>();
    AtomicLong produced = new AtomicLong();
    Iterable<byte[]> chunks =
        () ->
            Collections.nCopies(LARGE_CHUNKS, new byte[SampleRoutes.CHUNK]).stream()
                .map(
                    chunk -> {
                      produced.addAndGet(chunk.length);
                      return chunk;
                    })
                .iterator();
    var response =
        client.sendAsync(
            post("/upload", "application/octet-stream", BodyPublishers.ofByteArrays(chunks))
                .build(),
            BodyHandlers.ofString());

    assertThat(awaitStall(produced)).isLessThan(LARGE / 2);
    // The connections of earlier tests share the budget, and may still be closing. Depending on the
    // read-ahead, a chunked body is charged up to three times max-body, and its reader.
    await().untilAsserted(() -> assertThat(ingress.reservedForBodies()).isBetween(1L, 320_000L));
    assertThat(ingress.ingress.inFlight()).isZero();
    routes.gate.complete("open");
    assertThat(response.get(60, SECONDS).body()).isEqualTo(Long.toString(LARGE));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("extended")
  void streamsLargeDownloadWithBackpressure(Version version) throws Exception {
    connect(version);
    routes.downloaded.set(0);
    try (InputStream body = largeDownload()) {
      assertThat(awaitStall(routes.downloaded)).isLessThan(LARGE / 2);
      assertThat(ingress.ingress.openStreams()).isEqualTo(1);
      assertThat(body.transferTo(OutputStream.nullOutputStream())).isEqualTo(LARGE);
    }
  }

  @ParameterizedTest
  @EnumSource
  void clientAbortCancelsDownload(Version version) throws Exception {
    connect(version);
    int ended = routes.endedDownloads.get();
    routes.downloaded.set(0);
    try (InputStream body = largeDownload()) {
      assertThat(body.read()).isZero();
    }

    await().until(() -> routes.endedDownloads.get() > ended);
    assertThat(routes.downloaded.get()).isLessThan(LARGE);
  }

  @Test
  void clientAbortFailsUpload() throws Exception {
    routes.uploaded.set(0);
    try (RawHttp raw = new RawHttp(ingress.ingress.port())) {
      raw.send(RawHttp.head("POST /upload HTTP/1.1", "Host: a", "Content-Length: 100") + "part");
      await().until(() -> routes.uploaded.get() == 4);
    }
    await().until(() -> ingress.observer.completedRequests.contains("(application) 499"));
  }

  @ParameterizedTest
  @EnumSource
  void discardsUnreadBodyAndKeepsConnection(Version version) throws Exception {
    connect(version);
    HttpResponse<String> response =
        assertResponse(post("/unread", "text/plain", "x".repeat(2_000_000)), 202, "unread");

    assertThat(header(response, "Connection")).isEmpty();
  }

  @Test
  void oversizedBodyIsRejectedWithoutContinue() throws Exception {
    try (RawHttp raw = new RawHttp(ingress.ingress.port())) {
      raw.send(
          RawHttp.head(
              "POST /limited HTTP/1.1",
              "Host: a",
              "Content-Length: 200000",
              "Expect: 100-continue"));
      assertThat(raw.response()).startsWith("HTTP/1.1 413");
    }
  }

  @ParameterizedTest
  @EnumSource
  void routeThatNeverCompletesTimesOut(Version version) throws Exception {
    connect(version);
    assertResponse(get("/never").header("Mesh-Deadline", "100ms"), 504, "MESH-DEADLINE");
    assertResponse(get("/custom-timeout"), 420, "");
  }

  @Test
  void blockedRoutesTimeOutAndDelayNoGeneratedRoute() throws Exception {
    routes.gate = new CompletableFuture<>();
    var responses =
        IntStream.range(0, 16)
            .mapToObj(index -> client.sendAsync(get("/blocking").build(), BodyHandlers.ofString()))
            .toList();
    await().until(() -> routes.blocked.get() == 16);

    assertResponse(get("/orders/7"), 200, "\"lines\"");
    assertResponse(
        post("/blocking", "text/plain", "").header("Mesh-Deadline", "100ms"),
        504,
        "\"started\":\"no\"");
    routes.gate.complete("open");
    for (var response : responses) {
      assertThat(response.get(20, SECONDS).body()).isEqualTo("open");
    }
    assertResponse(get("/unread"), 202, "unread");
    assertThat(routes.blocked).hasValue(16);
  }

  @Test
  void webSocketDirectiveReportsThatItIsUnsupported() throws Exception {
    try (RawHttp raw = new RawHttp(ingress.ingress.port())) {
      raw.send(
          RawHttp.head(
              "GET /socket HTTP/1.1",
              "Host: a",
              "Connection: Upgrade",
              "Upgrade: websocket",
              "Sec-WebSocket-Version: 13",
              "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="));
      assertThat(raw.response()).startsWith("HTTP/1.1 501").contains("does not support WebSockets");
    }
  }

  /** Opens a connection with a request that has no body, so that the client can upgrade it. */
  private void connect(Version version) throws Exception {
    client = HttpClient.newBuilder().version(version).build();
    assertThat(send(get("/unread")).version()).isEqualTo(version);
  }

  private InputStream largeDownload() throws Exception {
    return client
        .send(get("/download?chunks=" + LARGE_CHUNKS).build(), BodyHandlers.ofInputStream())
        .body();
  }

  /** Waits until a counter has started and stopped growing, and returns its value. */
  private static long awaitStall(AtomicLong counter) {
    AtomicLong previous = new AtomicLong(-1);
    await()
        .pollInterval(Duration.ofMillis(300))
        .until(() -> counter.get() > 0 && previous.getAndSet(counter.get()) == counter.get());
    return previous.get();
  }

  @CanIgnoreReturnValue
  private HttpResponse<String> assertResponse(HttpRequest.Builder request, int status, String text)
      throws Exception {
    HttpResponse<String> response = send(request);
    assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(status);
    assertThat(response.body()).contains(text);
    return response;
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private static HttpRequest.Builder get(String path) {
    return ingress.request("GET", path);
  }

  private static HttpRequest.Builder post(String path, String type, String body) {
    return post(path, type, BodyPublishers.ofString(body));
  }

  private static HttpRequest.Builder post(String path, String type, BodyPublisher body) {
    return get(path).timeout(Duration.ofSeconds(60)).header("Content-Type", type).POST(body);
  }

  private static HttpRequest.Builder multipart(int size) {
    String head =
        "--xyz\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.bin\"\r\n\r\n";
    return post(
        "/multipart",
        "multipart/form-data; boundary=xyz",
        head + "a".repeat(size) + "\r\n--xyz--\r\n");
  }

  private static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }
}
