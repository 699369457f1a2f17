package io.actormesh.runtime.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.ingress.request.IngressSettings;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of streams whose credentials expire or are revoked. */
@Tag("full")
class OpenStreamCredentialsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String EVENTS = "text/event-stream";

  private final AtomicInteger running = new AtomicInteger();
  private final CompletableFuture<ByteString> restOfFile = new CompletableFuture<>();
  private TokenIssuer issuer;
  private IngressFixture ingress;
  private Path keys;
  private String bearer;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    keys = directory.resolve("keys");
    writeKeys(key("a", "") + key("b", "") + key("c", "admin") + key("d", ""));
    issuer = new TokenIssuer();
    bearer = "Bearer " + issuer.token(TokenIssuer.claims());
    ingress = newIngress();
  }

  @AfterEach
  void stop() {
    ingress.close();
    issuer.close();
  }

  private IngressSettings settings(String more) {
    return IngressFixture.withConfig(
        """
        auth.api-keys { file = "%s", reload = 200 ms }
        auth.jwt { jwks = "%s", issuer = "%s", audience = [shop-api], refresh = 1 s, cooldown = 100 ms }
        %s
        """
            .formatted(keys, issuer.url(), TokenIssuer.NAME, more));
  }

  private IngressFixture newIngress() throws Exception {
    ByteString event = ByteString.fromString("data: 1\n\n");
    Route events =
        Directives.path(
            "events",
            () ->
                Directives.complete(
                    HttpEntities.createChunked(
                        MediaTypes.TEXT_EVENT_STREAM.toContentType(), endless(event))));
    Route file =
        Directives.path(
            "file",
            () ->
                Directives.complete(
                    HttpEntities.createChunked(
                        ContentTypes.APPLICATION_OCTET_STREAM,
                        Source.completionStage(restOfFile))));
    IngressFixture started =
        new IngressFixture(settings(""), Feed.EXPOSED, null, List.of(events, file));
    started.gateway.respondWith(
        message ->
            message instanceof Feed.Add add
                ? counted(add.items())
                    .runWith(Sink.ignore(), started.system)
                    .thenApply(done -> new Feed.Sum("a", 0))
                : completedFuture(endless(Feed.Tick.of(7))));
    return started;
  }

  private <T> Source<T, NotUsed> endless(T first) {
    return counted(Source.single(first).concat(Source.never()));
  }

  private <T> Source<T, NotUsed> counted(Source<T, NotUsed> source) {
    return source.watchTermination(
        (value, end) -> {
          running.incrementAndGet();
          var unused = end.whenComplete((done, failure) -> running.decrementAndGet());
          return value;
        });
  }

  private static String key(String name, String roles) throws Exception {
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(name.getBytes(UTF_8));
    return name + " " + HexFormat.of().formatHex(hash) + " " + roles + "\n";
  }

  private void writeKeys(String text) throws IOException {
    Files.move(
        Files.writeString(keys.resolveSibling("next"), text), keys, StandardCopyOption.ATOMIC_MOVE);
  }

  private CompletableFuture<String> get(String path, String header, String value) {
    return ingress
        .client
        .sendAsync(
            ingress.request("GET", path).header(header, value).header("Accept", EVENTS).build(),
            BodyHandlers.ofString())
        .thenApply(HttpResponse::body);
  }

  private Socket raw(String line, String accept, String rest) throws IOException {
    Socket socket = new Socket(ingress.uri("/").getHost(), ingress.ingress.port());
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    String head =
        "%s HTTP/1.1\r\nHost: a\r\nConnection: close\r\nAuthorization: %s\r\nAccept: %s\r\n";
    socket.getOutputStream().write((head.formatted(line, bearer, accept) + rest).getBytes(UTF_8));
    return socket;
  }

  private static String readUntil(Socket socket, String text) throws IOException {
    StringBuilder received = new StringBuilder();
    for (int next; received.indexOf(text) < 0 && (next = socket.getInputStream().read()) >= 0; ) {
      received.append((char) next);
    }
    return received.toString();
  }

  private void awaitRunning(int streams) {
    await().atMost(TIMEOUT).until(() -> running.get() == streams);
  }

  private void awaitOutcomes(int count, String outcome) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(ingress.observer.closedStreams)
                    .hasSize(count)
                    .allMatch(each -> each.endsWith(outcome)));
  }

  @Test
  void expiryEndsEveryKindOfStreamButNoDownload() throws Exception {
    String code = "MESH-EXPIRED-CREDENTIALS";
    String body =
        "Content-Type: application/x-ndjson\r\nTransfer-Encoding: chunked\r\n\r\nc\r\n{\"value\":1}\n\r\n";
    var file = get("/file", "Authorization", bearer);
    var events = get("/feeds/a", "Authorization", bearer);
    var routeEvents = get("/events", "Authorization", bearer);
    WebSocketClient socket = WebSocketClient.open(ingress, "/feeds/a", "Authorization", bearer);
    try (Socket lines = raw("GET /feeds/a", "application/x-ndjson", "\r\n");
        Socket array = raw("GET /feeds/a", "application/json", "\r\n");
        Socket upload = raw("POST /sums/a", "application/json", body)) {
      awaitRunning(6);
      await().atMost(TIMEOUT).until(() -> ingress.observer.startedStreams.size() == 7);

      ingress.clockOffset = Duration.ofHours(1);

      assertThat(events.get(30, SECONDS)).contains("event: error", code, "reconnect");
      assertThat(routeEvents.get(30, SECONDS)).contains("event: error", code);
      assertThat(socket.awaitClose()).isEqualTo(1008);
      assertThat(String.join("", socket.texts)).contains(code);
      assertThat(readUntil(lines, code)).contains("mesh:problem", code);
      assertThat(readUntil(array, "]")).startsWith("HTTP/1.1 200");
      assertThat(readUntil(upload, code)).startsWith("HTTP/1.1 401").contains(code);
      awaitRunning(0);
      awaitOutcomes(6, "expired");
    }
    restOfFile.complete(ByteString.fromString("all"));
    assertThat(file.get(30, SECONDS)).isEqualTo("all");
  }

  @Test
  void reloadedKeyFileEndsOnlyStreamsThatLostTheirKeyOrRole() throws Exception {
    var removed = get("/feeds/a", "X-API-Key", "a");
    var kept = get("/feeds/a", "X-API-Key", "b");
    var demoted = get("/feeds/a", "X-API-Key", "c");
    awaitRunning(3);

    writeKeys(key("b", "") + key("c", ""));

    assertThat(removed.get(30, SECONDS)).contains("MESH-BAD-CREDENTIALS", "Unknown API key");
    assertThat(demoted.get(30, SECONDS)).contains("MESH-BAD-CREDENTIALS", "roles");
    awaitOutcomes(2, "revoked");
    assertThat(kept).isNotDone();
  }

  @Test
  void issuerOutageRevokesNothingButNewRulesAndWithdrawnKeysDo() throws Exception {
    var token = get("/feeds/a", "Authorization", bearer);
    var allowed = get("/feeds/a", "X-API-Key", "a");
    var denied = get("/feeds/a", "X-API-Key", "d");
    awaitRunning(3);
    issuer.respondWith(503, "");
    await().atMost(TIMEOUT).until(() -> ingress.ingress.warnings().size() == 1);

    ingress.ingress.reload(
        settings("access.rules = [{ deny = [\"identity:d\"], routes = [\"feed/watch\"] }]"),
        List.of());

    assertThat(denied.get(30, SECONDS)).contains("MESH-FORBIDDEN");
    awaitOutcomes(1, "revoked");
    assertThat(token).isNotDone();

    issuer.publish(TokenIssuer.otherKey("rsa-1"));

    assertThat(token.get(30, SECONDS)).contains("MESH-BAD-CREDENTIALS");
    assertThat(allowed).isNotDone();

    Files.delete(keys);

    assertThat(allowed.get(30, SECONDS)).contains("MESH-BAD-CREDENTIALS");
  }
}
