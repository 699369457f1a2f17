package io.actormesh.runtime.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SPARSE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.RouteException;
import io.actormesh.runtime.ingress.RouteRequest;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.RecordedSpans;
import io.opentelemetry.api.trace.SpanKind;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the plain handlers of a node that authenticates, limits, logs and traces requests. */
class PlainHandlersTest {

  sealed interface Command {}

  record Who(String id, ActorRef<String> replyTo) implements Command {}

  record Count(ActorRef<Source<Integer, NotUsed>> replyTo) implements Command {}

  private static final ServiceContract<Command> USERS = ServiceContract.of("users", Command.class);
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final RecordedSpans SPANS = new RecordedSpans();
  private static final AtomicInteger READING = new AtomicInteger();
  private static final CompletableFuture<IOException> ABORTED = new CompletableFuture<>();
  private static final Map<String, String> ENVIRONMENT =
      Map.of("MESH_NODE", "edge", "MESH_PORT", "0", "MESH_ADMIN_PORT", "0", "MESH_HTTP_PORT", "0");
  private static final String SETTINGS =
      """
      actormesh.tracing.clients-decide = on
      actormesh.ingress {
        auth { required = on, api-keys.keys { ann.sha256 = "%s", bob.sha256 = "%s" } }
        access.rules = [
          { deny = ["identity:bob"], routes = ["GET /files/secret/*", "GET /things/{id}", "greeter/*"] }
          { allow = [authenticated], routes = ["GET /things/new", "GET /things/{id}.png", "GET /things/{*rest}"] }
        ]
        access-log.enabled = on
      }
      actormesh.services.http-handlers.throttle.limits = [
        { name = pings, when { route = "POST /limited" }, key = client, rate = 1 }
        { name = single, when { route = "GET /events" }, in-flight = 1 }
      ]
      actormesh.services.users.throttle.limits = [
        { name = lookups, when { route = "GET /lookup" }, key = client, rate = 1 }
      ]
      """;

  @TempDir static Path folder;
  private static MeshNode node;

  @RegisterExtension static final CapturedLogs ACCESS_LOG = CapturedLogs.of("actormesh.access");
  private static final AccessLogReader ENTRIES = new AccessLogReader(ACCESS_LOG);

  @BeforeAll
  static void start() throws Exception {
    Files.writeString(Files.createDirectories(folder.resolve("secret")).resolve("a.txt"), "12345");
    MeshNodeBuilder builder =
        HandlersPage.builder(folder)
            .config(ConfigFactory.parseString(SETTINGS.formatted(hash("ann"), hash("bob"))))
            .environment(ENVIRONMENT)
            .openTelemetry(SPANS)
            .host(USERS, PlainHandlersTest::users)
            .expose(Greeter.CONTRACT)
            .expose(USERS, http -> http.get("/users/{id}", Who.class).get("/count", Count.class));
    for (String route :
        List.of(
            "GET /things/{id}",
            "HEAD /things/{id}",
            "OPTIONS /things/{id}",
            "PROPFIND /things/{id}",
            "GET /things/{id}.png",
            "GET /things/new",
            "GET /things/{*rest}",
            "POST /things:batch",
            "GET /users/me",
            "GET /users/{*rest}",
            "PUT /users/{id}",
            "POST /limited")) {
      builder.route(
          route, (request, clients) -> text("").addHeader(RawHeader.create("Route", route)));
    }
    node =
        builder
            .route("GET /who", (request, clients) -> text(who(clients)))
            .route(
                "GET /replaced",
                (request, clients) -> {
                  Path file = Files.writeString(folder.resolve("replaced"), "first");
                  var response = request.file(ContentTypes.TEXT_PLAIN_UTF8, file);
                  Files.move(
                      Files.writeString(folder.resolve("next"), "the second"), file, ATOMIC_MOVE);
                  return response;
                })
            .route("GET /lookup", (request, clients) -> text(who(clients)))
            .route(
                "GET /echo/{one}/{*rest}",
                (request, clients) ->
                    text(
                        request.pathParameter("one")
                            + "|"
                            + request.pathParameter("rest")
                            + "|"
                            + request.http().getUri().getHost()))
            .route(
                "POST /type",
                (request, clients) ->
                    text(
                        request.header("content-type").orElseThrow()
                            + "|"
                            + request.http().entity().getContentType()))
            .route("PUT /length", (request, clients) -> text(length(request, 2_000_000)))
            .route("PUT /slow", PlainHandlersTest::slow)
            .route("PUT /first", (request, clients) -> text("" + request.body(2_000_000).read()))
            .route("POST /fail/{how}", PlainHandlersTest::fail)
            .route("GET /events", (request, clients) -> events())
            .route(
                "GET /forward/{*path}",
                RouteHandler.async(
                    (request, clients) ->
                        request.forward(
                            org.apache.pekko.http.javadsl.model.HttpRequest.GET(
                                "/" + request.pathParameter("path")))))
            .start();
  }

  private static Behavior<Command> users() {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof Who who) {
            CallContext call = MeshRequest.of(who.replyTo()).context().orElseThrow();
            who.replyTo().tell(call.identity() + " " + call.caller());
          } else {
            ((Count) command).replyTo().tell(Source.range(1, 3));
          }
          return Behaviors.same();
        });
  }

  private static String who(ServiceClients clients) throws Exception {
    return clients
        .client(USERS)
        .<String>ask(replyTo -> new Who("", replyTo))
        .toCompletableFuture()
        .get();
  }

  private static String length(RouteRequest request, long limit) throws IOException {
    return Long.toString(request.body(limit).transferTo(OutputStream.nullOutputStream()));
  }

  private static org.apache.pekko.http.javadsl.model.HttpResponse slow(
      RouteRequest request, ServiceClients clients) throws IOException {
    READING.incrementAndGet();
    try {
      return text(length(request, 100));
    } catch (IOException e) {
      ABORTED.complete(e);
      throw e;
    }
  }

  private static org.apache.pekko.http.javadsl.model.HttpResponse fail(
      RouteRequest request, ServiceClients clients) throws IOException {
    return switch (request.pathParameter("how")) {
      case "twice" -> text(request.text() + request.text());
      case "parameter" -> text(request.pathParameter("secret"));
      case "error" -> throw new AssertionError("secret");
      default -> throw new IOException("secret");
    };
  }

  private static org.apache.pekko.http.javadsl.model.HttpResponse events() {
    Source<ByteString, ?> endless =
        Source.tick(Duration.ZERO, Duration.ofMillis(20), ByteString.fromString("."));
    return text("").withEntity(HttpEntities.createChunked(ContentTypes.TEXT_PLAIN_UTF8, endless));
  }

  private static org.apache.pekko.http.javadsl.model.HttpResponse text(String body) {
    return org.apache.pekko.http.javadsl.model.HttpResponse.create().withEntity(body);
  }

  private static String hash(String user) throws Exception {
    byte[] key = (user + "-key").getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key));
  }

  @AfterAll
  static void stop() throws Exception {
    node.kill().toCompletableFuture().get(30, SECONDS);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /things/7, GET /things/{id}",
    "GET, /things/7/, GET /things/{id}",
    "HEAD, /things/7, HEAD /things/{id}",
    "OPTIONS, /things/7, OPTIONS /things/{id}",
    "PROPFIND, /things/7, PROPFIND /things/{id}",
    "GET, /things/7.png, GET /things/{id}.png",
    "GET, /things/new, GET /things/new",
    "HEAD, /things/new, GET /things/new",
    "GET, /things/7/parts, GET /things/{*rest}",
    "GET, /things, GET /things/{*rest}",
    "POST, /things:batch, POST /things:batch",
    "GET, /users/me, GET /users/me",
    "PUT, /users/7, PUT /users/{id}",
    "GET, /users/7/orders, GET /users/{*rest}",
    "GET, /users/7, contract"
  })
  void mostSpecificRouteReceivesTheRequest(String method, String path, String route)
      throws Exception {
    var response = send(as("ann", path).method(method, BodyPublishers.noBody()));

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Route").orElse("contract")).isEqualTo(route);
  }

  @Test
  void allowHeaderListsTheMethodsOfContractsAndHandlers() throws Exception {
    var refused = send(as("ann", "/users/7").DELETE());
    var options = send(request("/users/7").method("OPTIONS", BodyPublishers.noBody()));

    assertThat(refused.statusCode()).isEqualTo(405);
    assertThat(List.of(refused, options))
        .allSatisfy(
            response ->
                assertThat(response.headers().firstValue("Allow"))
                    .hasValue("GET, HEAD, PUT, OPTIONS"));
  }

  @Test
  void parametersAreDecodedButCannotLeaveADirectory() throws Exception {
    assertThat(send(as("ann", "/echo/a%2Fb/c%20d/e")).body()).isEqualTo("a/b|c d/e|127.0.0.1");
    for (String path : List.of("/..%2Fx/y", "/x/..%5Cy", "/x//etc", "/%2Fetc/y")) {
      assertThat(send(as("ann", "/echo" + path)).statusCode()).as(path).isEqualTo(400);
    }
  }

  @Test
  void callsHaveTheIdentityOfTheClient() throws Exception {
    assertThat(send(as("bob", "/who")).body()).isEqualTo("bob ingress@edge");
    assertThat(send(request("/who")).statusCode()).isEqualTo(401);
  }

  @Test
  void accessRulesMatchTheTemplateAndThePath() throws Exception {
    for (String path :
        List.of("/things/7", "/files/secret/a.txt", "/files/secret%2Fa.txt", "/files/secret")) {
      assertThat(send(as("bob", path)).statusCode()).as(path).isEqualTo(403);
    }
    assertThat(send(as("bob", "/things/7").method("HEAD", BodyPublishers.noBody())).statusCode())
        .isEqualTo(403);
    assertThat(send(as("bob", "/things/new")).statusCode()).isEqualTo(200);
  }

  @Test
  void otherSiteCanReadButNotWrite() throws Exception {
    String origin = "https://other.example";
    assertThat(send(post("/hello", "Ann").header("Origin", origin)).body())
        .contains("\"status\":403", "add its origin to actormesh.ingress.cors.origins");
    assertThat(send(as("ann", "/hello/Ann").header("Origin", origin)).statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"POST, /limited", "GET, /lookup"})
  void rateLimitsApplyToEachClientOfARoute(String method, String path) throws Exception {
    var refused =
        await()
            .until(
                () -> send(as("ann", path).method(method, BodyPublishers.noBody())),
                response -> response.statusCode() == 429);

    assertThat(refused.headers().firstValue("Retry-After")).isPresent();
    assertThat(send(as("bob", path).method(method, BodyPublishers.noBody())).statusCode())
        .isEqualTo(200);
  }

  @Test
  void streamedResponseHoldsItsPermitUntilTheClientLeaves() throws Exception {
    try (Socket socket = open("GET /events", "")) {
      assertThat(statusLine(socket)).endsWith("200");
      assertThat(send(as("ann", "/events")).body()).contains("throttle.limits.single");
    }
    await()
        .until(
            () -> {
              try (Socket socket = open("GET /events", "")) {
                return statusLine(socket).endsWith("200");
              }
            });
  }

  @Test
  void requestIsLoggedTracedAndCountedUnderItsTemplate() throws Exception {
    String trace = "0af7651916cd43dd8448eb211c80319c";
    send(
        as("ann", "/hello/Ann")
            .header("X-Request-Id", "hello")
            .header("traceparent", "00-" + trace + "-b7ad6b7169203331-01"));

    JsonNode entry = ENTRIES.awaitEntry("hello");
    assertThat(entry.path("route").asText()).isEqualTo("GET /hello/{name}");
    await()
        .until(
            () ->
                SPANS.inTrace(trace).stream()
                    .anyMatch(
                        span ->
                            span.getKind() == SpanKind.SERVER
                                && span.getName().equals("GET /hello/{name}")));
    URI metrics = URI.create("http://127.0.0.1:" + node.adminPort() + "/metrics");
    assertThat(send(HttpRequest.newBuilder(metrics)).body())
        .contains("route=\"GET /hello/{name}\"");
  }

  @Test
  void bodyHasTheLimitThatTheHandlerChooses() throws Exception {
    assertThat(send(put("/length", 2_000_000)).body()).isEqualTo("2000000");
    assertThat(send(put("/slow", 101)).body())
        .contains("\"status\":413", "raise the limit maxBytes");
    assertThat(send(post("/hello", "a".repeat(1_100_000))).body()).contains("ingress.max-body");
  }

  @Test
  void handlerCanRespondBeforeTheEndOfTheBody() throws Exception {
    assertThat(send(put("/first", 500_000)).body()).isEqualTo("0");
  }

  @Test
  void mediaTypeArrivesAsSent() throws Exception {
    String type = "video/webm;codecs=vp8,opus";
    assertThat(send(post("/type", "x").header("Content-Type", type)).body())
        .isEqualTo(type + "|" + type);
  }

  @Test
  void slowUploadsDelayNoOtherHandlerAndAnAbortedOneFails() throws Exception {
    List<Socket> sockets = new ArrayList<>();
    try {
      int before = READING.get();
      for (int i = 0; i < 40; i++) {
        sockets.add(open("PUT /slow", "Transfer-Encoding: chunked\r\n"));
      }
      await().atMost(Duration.ofSeconds(30)).until(() -> READING.get() == before + 40);

      assertThat(send(as("ann", "/hello/Ann")).body()).isEqualTo("Hello, Ann!");
      sockets.get(0).getOutputStream().write("1\r\nx\r\n0\r\n\r\n".getBytes(US_ASCII));
      assertThat(statusLine(sockets.get(0))).endsWith("200");
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
    assertThat(ABORTED.get(30, SECONDS)).hasMessageContaining("Failed to read the request body");
  }

  @ParameterizedTest
  @CsvSource({"exception", "error", "twice", "parameter"})
  void failureIsAProblemDocumentWithoutDetails(String how) throws Exception {
    var response = send(post("/fail/" + how, "x"));

    assertThat(response.statusCode()).isIn(500, 520);
    assertThat(response.body()).contains("MESH-SERVICE-FAILED").doesNotContain("secret");
  }

  @Test
  void forwardedRequestHasTheRulesOfItsRoute() throws Exception {
    String json = "{\"name\":\"Ann\"}";
    assertThat(send(post("/legacy/greet", json)).body()).contains("Hello, Ann!");
    assertThat(send(post("/legacy/greet", "{")).statusCode()).isEqualTo(400);
    assertThat(send(as("bob", "/legacy/greet").POST(BodyPublishers.ofString(json))).statusCode())
        .isEqualTo(403);
    assertThat(send(as("bob", "/forward/users/me")).body()).isEqualTo("\"bob ingress@edge\"");
    assertThat(send(as("ann", "/forward/count")).body()).containsSubsequence("1", "2", "3");
    assertThat(send(as("ann", "/forward/openapi.json")).body()).contains("/greeter/greet");
    assertThat(send(as("ann", "/forward/forward/count")).statusCode()).isEqualTo(404);
  }

  @Test
  void uploadedFileCanBeDownloadedInRanges() throws Exception {
    String contents = "0123456789".repeat(150_000);
    String form =
        "--*****\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.txt\"\r\n\r\n"
            + contents
            + "\r\n--*****--\r\n";
    String id =
        send(post("/files", form).header("Content-Type", "multipart/form-data; boundary=*****"))
            .body();

    assertThat(send(as("ann", "/files/" + id)).body()).isEqualTo(contents);
    var range = send(as("ann", "/files/" + id).header("Range", "bytes=3-5"));
    assertThat(range.statusCode()).isEqualTo(206);
    assertThat(range.body()).isEqualTo("345");
    assertThat(send(as("ann", "/files/" + id).header("Range", "bytes=3-200002")).body())
        .isEqualTo(contents.substring(3, 200_003));
    assertThat(send(post("/hello", "Ann")).body()).isEqualTo("Hello, Ann!");
  }

  @Test
  void fileThatIsReplacedIsSentAsItWasOpened() throws Exception {
    assertThat(send(as("ann", "/replaced")).body()).isEqualTo("first");
    assertThat(send(as("ann", "/replaced").header("Range", "bytes=-2")).body()).isEqualTo("st");
  }

  @Test
  void rangeOfAFileDoesNotReadTheBytesBeforeIt() throws Exception {
    // The file is sparse, and reading all of it would exceed the request's timeout.
    long start = 1L << 40;
    try (FileChannel file = FileChannel.open(folder.resolve("sparse"), CREATE_NEW, WRITE, SPARSE)) {
      file.write(US_ASCII.encode("the end"), start);
    }

    assertThat(send(as("ann", "/files/sparse").header("Range", "bytes=-3")).body())
        .isEqualTo("end");
    assertThat(
            send(as("ann", "/files/sparse").header("Range", "bytes=" + start + "-" + (start + 2)))
                .body())
        .isEqualTo("the");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      /files              | as in "GET /files"
      get /files          | in upper case
      GET files           | Use '/files'
      GET /files/*        | {*name} at the end
      GET /{*path}/x      | {*name} at the end
      GET /files/{path...}| {*name} at the end
      GET /files/         | Remove it
      GET /files{?page}   | read the query in the handler
      GET /{id}/{*id}     | duplicate parameter 'id'
      """)
  void invalidRouteIsRejectedWithAFix(String route, String fix) {
    assertThatThrownBy(() -> MeshNode.builder().route(route, (request, clients) -> text("")))
        .isInstanceOf(RouteException.class)
        .hasMessageContaining(fix);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      GET /users/{name} | '' | conflicts with GET /users/{id} of users
      GET /a | 'ingress.access.rules = [{ deny = [anyone], routes = ["GET /b"] }]' | matches no route
      GET /a | 'services.http-handlers.throttle.limits = [{ name = a, when.route = "GET /b", rate = 1 }]' | no route GET /b
      """)
  void conflictOrMisspelledRouteFailsTheStart(String route, String setting, String problem) {
    MeshNodeBuilder builder =
        MeshNode.builder()
            .environment(ENVIRONMENT)
            .config(ConfigFactory.parseString("actormesh { " + setting + " }"))
            .expose(USERS, http -> http.get("/users/{id}", Who.class))
            .route(route, (request, clients) -> text(""));

    assertThatThrownBy(builder::validate).hasMessageContaining(problem);
  }

  @Test
  @Tag("full")
  void drainWaitsForARunningHandler() throws Exception {
    CompletableFuture<Boolean> started = new CompletableFuture<>();
    CompletableFuture<String> released = new CompletableFuture<>();
    MeshNode draining =
        MeshNode.builder()
            .environment(ENVIRONMENT)
            .route(
                "GET /wait",
                (request, clients) -> {
                  started.complete(true);
                  return text(released.get());
                })
            .start();
    int port = draining.httpPort().orElseThrow();
    var response =
        CLIENT.sendAsync(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/wait")).build(),
            BodyHandlers.ofString());
    started.get(30, SECONDS);

    var stopped = draining.drain().toCompletableFuture();
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                    .isInstanceOf(IOException.class));
    released.complete("finished");

    assertThat(response.get(30, SECONDS).body()).isEqualTo("finished");
    stopped.get(60, SECONDS);
  }

  private static Socket open(String request, String headers) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort().orElseThrow());
    socket.setSoTimeout(30_000);
    String head =
        request + " HTTP/1.1\r\nHost: localhost\r\nX-API-Key: ann-key\r\n" + headers + "\r\n";
    socket.getOutputStream().write(head.getBytes(US_ASCII));
    return socket;
  }

  private static String statusLine(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), US_ASCII);
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + node.httpPort().orElseThrow() + path))
        .timeout(Duration.ofSeconds(30));
  }

  private static HttpRequest.Builder as(String user, String path) {
    return request(path).header("X-API-Key", user + "-key");
  }

  private static HttpRequest.Builder post(String path, String body) {
    return as("ann", path).POST(BodyPublishers.ofString(body));
  }

  private static HttpRequest.Builder put(String path, int bytes) {
    return as("ann", path).PUT(BodyPublishers.ofByteArray(new byte[bytes]));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return CLIENT.send(request.build(), BodyHandlers.ofString());
  }
}
