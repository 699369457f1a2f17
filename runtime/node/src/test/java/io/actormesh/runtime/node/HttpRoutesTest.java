package io.actormesh.runtime.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.apache.pekko.http.javadsl.server.Directives.complete;
import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.entity;
import static org.apache.pekko.http.javadsl.server.Directives.getFromDirectory;
import static org.apache.pekko.http.javadsl.server.Directives.onSuccess;
import static org.apache.pekko.http.javadsl.server.Directives.path;
import static org.apache.pekko.http.javadsl.server.Directives.pathPrefix;
import static org.apache.pekko.http.javadsl.server.Directives.withRequestTimeout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.feature.Feature;
import io.actormesh.runtime.node.plan.ApplicationConfig;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.RecordedSpans;
import io.opentelemetry.api.trace.SpanKind;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the Pekko HTTP routes of a node that authenticates, logs and traces requests. */
class HttpRoutesTest {

  sealed interface Command {}

  /** Requests a description of the call's context. */
  record Describe(ActorRef<String> replyTo) implements Command {}

  record Limited(ActorRef<String> replyTo) implements Command {}

  private static final ServiceContract<Command> MIRROR =
      ServiceContract.of("mirror", Command.class);
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final CompletableFuture<ServiceClient<Command>> BOUND = new CompletableFuture<>();
  private static final RecordedSpans SPANS = new RecordedSpans();
  private static final Map<String, String> ENVIRONMENT =
      Map.of("MESH_NODE", "edge", "MESH_PORT", "0", "MESH_ADMIN_PORT", "0", "MESH_HTTP_PORT", "0");
  private static final String SETTINGS =
      """
      actormesh.ingress {
        accept-priority = on
        trusted-proxies = ["127.0.0.1"]
        cors.origins = ["https://shop.example"]
        auth { required = on, api-keys.keys { ann.sha256 = "%s", bob.sha256 = "%s" } }
        access.rules = [
          { allow = [anyone], routes = ["POST /hello", "/limited"] }
          { deny = ["identity:bob"], routes = ["GET /files/secret/*"] }
        ]
        access-log.enabled = on
      }
      actormesh.services.mirror {
        operations.describe { priority = high, deadline = 1 h }
        throttle.limits = [{ name = clients, when { identity = "", route = "*" }, key = client, rate = 1 }]
      }
      """;

  @TempDir static Path folder;
  private static MeshNode node;

  @RegisterExtension static final CapturedLogs ACCESS_LOG = CapturedLogs.of("actormesh.access");
  private static final AccessLogReader ENTRIES = new AccessLogReader(ACCESS_LOG);

  @BeforeAll
  static void start() throws Exception {
    Files.writeString(Files.createDirectories(folder.resolve("secret")).resolve("a.txt"), "12345");
    node =
        RoutesPage.builder()
            .config(ConfigFactory.parseString(SETTINGS.formatted(hash("ann"), hash("bob"))))
            .environment(ENVIRONMENT)
            .openTelemetry(SPANS)
            .host(MIRROR, HttpRoutesTest::mirror)
            .routes(HttpRoutesTest::routes)
            .start();
  }

  private static Behavior<Command> mirror() {
    return Behaviors.receiveMessage(
        command -> {
          ActorRef<String> replyTo =
              command instanceof Describe describe
                  ? describe.replyTo()
                  : ((Limited) command).replyTo();
          CallContext call = MeshRequest.of(replyTo).context().orElseThrow();
          long minutes =
              Duration.ofNanos(call.deadlineNanos() - Ticker.system().nowNanos()).toMinutes();
          String trace = call.trace() == null ? "" : call.trace().traceId();
          replyTo.tell(
              "%s %s %s %dmin %s"
                  .formatted(
                      Objects.toString(call.identity()),
                      call.caller(),
                      call.priority(),
                      minutes,
                      trace));
          return Behaviors.same();
        });
  }

  private static Route routes(RouteContext context) {
    RoutesPage page = new RoutesPage(context);
    return concat(
        path(
            "describe",
            () ->
                withMirror(
                    context,
                    mirror ->
                        entity(
                            Unmarshaller.entityToString(),
                            body ->
                                onSuccess(describe(mirror), first -> reply(describe(mirror)))))),
        path(
            "callback",
            () ->
                withMirror(
                    context,
                    mirror ->
                        reply(
                            describe(mirror)
                                .thenComposeAsync(
                                    first -> describe(mirror),
                                    context.system().executionContext())))),
        path("unbound", () -> reply(describe(context.client(MIRROR)))),
        path(
            "long",
            () ->
                withMirror(
                    context,
                    mirror ->
                        withRequestTimeout(
                            Duration.ofSeconds(630), () -> reply(describe(mirror))))),
        path(
            "accept",
            () ->
                withMirror(
                    context,
                    mirror -> {
                      BOUND.complete(mirror);
                      return complete("accepted");
                    })),
        path("limited", () -> withMirror(context, mirror -> reply(mirror.ask(Limited::new)))),
        path("me", page::whoAmI),
        path("upload", () -> page.upload(folder.resolve("upload"))),
        pathPrefix("files", () -> getFromDirectory(folder.toString())));
  }

  private static Route withMirror(
      RouteContext context, Function<ServiceClient<Command>, Route> inner) {
    return context.withRequest(request -> inner.apply(context.client(MIRROR).forRequest(request)));
  }

  private static CompletionStage<String> describe(ServiceClient<Command> mirror) {
    return mirror.ask(Describe::new);
  }

  private static Route reply(CompletionStage<String> text) {
    return onSuccess(text, value -> complete(value));
  }

  private static String hash(String user) throws Exception {
    byte[] key = (user + "-key").getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key));
  }

  @AfterAll
  static void stop() throws Exception {
    node.kill().toCompletableFuture().get(30, SECONDS);
  }

  @Test
  void concurrentRequestsKeepTheirOwnContextAfterAsynchronousDirectives() throws Exception {
    List<String> users = List.of("ann", "bob");
    var responses =
        IntStream.range(0, 40)
            .mapToObj(
                i ->
                    as(users.get(i % 2), i % 4 < 2 ? "/describe" : "/callback")
                        .header("traceparent", "00-%032x-b7ad6b7169203331-01".formatted(i + 1))
                        .header("Mesh-Priority", "critical")
                        .POST(BodyPublishers.ofString("x".repeat(100_000))))
            .map(request -> CLIENT.sendAsync(request.build(), BodyHandlers.ofString()))
            .toList();

    for (int i = 0; i < responses.size(); i++) {
      assertThat(responses.get(i).get(30, SECONDS).body())
          .isEqualTo("%s ingress@edge CRITICAL 0min %032x".formatted(users.get(i % 2), i + 1));
    }
  }

  @Test
  void callsHaveOperationPriorityAndRouteTimeout() throws Exception {
    assertThat(send(as("ann", "/long")).body()).startsWith("ann ingress@edge HIGH 10min");
    assertThat(send(as("ann", "/long").header("Mesh-Deadline", "20s")).body())
        .startsWith("ann ingress@edge HIGH 0min");
  }

  @Test
  void boundClientKeepsItsUserButNotTheDeadlineAfterTheResponse() throws Exception {
    assertThat(send(as("ann", "/accept").header("Mesh-Deadline", "20s")).body())
        .isEqualTo("accepted");

    await()
        .untilAsserted(
            () ->
                assertThat(describe(BOUND.join()).toCompletableFuture().join())
                    .startsWith("ann ingress@edge HIGH 59min"));
  }

  @Test
  void unboundCallFailsTheRequest() throws Exception {
    assertThat(send(as("ann", "/unbound")).statusCode()).isEqualTo(500);
  }

  @Test
  void rateLimitAppliesPerClientAddress() throws Exception {
    await()
        .until(
            () ->
                send(request("/limited").header("X-Forwarded-For", "198.51.100.1")).statusCode()
                    == 429);
    assertThat(send(request("/limited").header("X-Forwarded-For", "198.51.100.2")).statusCode())
        .isEqualTo(200);
  }

  @Test
  void routesRequireCredentialsAndFollowAccessRules() throws Exception {
    assertThat(send(request("/me")).statusCode()).isEqualTo(401);
    assertThat(send(as("eve", "/me")).statusCode()).isEqualTo(401);
    assertThat(send(as("ann", "/files/secret/a.txt")).body()).isEqualTo("12345");
    for (String path : List.of("/secret", "//secret", "/x/../secret", "/x/%2e%2e/secret")) {
      assertThat(send(as("bob", "/files" + path + "/a.txt")).statusCode()).as(path).isEqualTo(403);
    }
  }

  @Test
  void corsAppliesWithoutCredentialsForPreflight() throws Exception {
    HttpRequest.Builder preflight =
        request("/me")
            .method("OPTIONS", BodyPublishers.noBody())
            .header("Access-Control-Request-Method", "GET");
    for (HttpRequest.Builder request : List.of(preflight, as("ann", "/me"))) {
      HttpResponse<String> response = send(request.header("Origin", "https://shop.example"));
      assertThat(response.statusCode()).isLessThan(300);
      assertThat(response.headers().allValues("Access-Control-Allow-Origin"))
          .containsExactly("https://shop.example");
    }
  }

  @Test
  void downloadIsLoggedAndTraced() throws Exception {
    String trace = "0af7651916cd43dd8448eb211c80319c";
    send(
        as("ann", "/files/secret/a.txt")
            .header("X-Request-Id", "download")
            .header("traceparent", "00-" + trace + "-b7ad6b7169203331-01"));

    JsonNode entry = ENTRIES.awaitEntry("download");
    assertThat(entry.path("route").asText()).isEqualTo("(application)");
    assertThat(entry.path("caller").asText()).isEqualTo("ann");
    assertThat(entry.path("status").asInt()).isEqualTo(200);
    assertThat(entry.path("bytes_out").asInt()).isEqualTo(5);
    await()
        .until(
            () ->
                SPANS.inTrace(trace).stream().anyMatch(span -> span.getKind() == SpanKind.SERVER));
  }

  @Test
  void examplesOfTheManualWork() throws Exception {
    HttpRequest.Builder form =
        request("/hello").header("Content-Type", "application/x-www-form-urlencoded");
    assertThat(send(form.POST(BodyPublishers.ofString("name=Ann"))).body())
        .isEqualTo("Hello, Ann!");
    assertThat(send(as("bob", "/me")).body()).isEqualTo("bob");
    assertThat(
            send(as("ann", "/upload").PUT(BodyPublishers.ofByteArray(new byte[3_000_000])))
                .statusCode())
        .isEqualTo(201);
    assertThat(folder.resolve("upload")).hasSize(3_000_000);
  }

  @Test
  void manualQuotesCompiledCode() throws Exception {
    String page = Files.readString(Path.of("../../docs/how-to/http-handlers.md"));
    String section = page.substring(page.indexOf("## Pekko HTTP routes"));
    String source =
        Files.readString(
            ModuleFiles.path("src/test/java/io/actormesh/runtime/node/RoutesPage.java"));

    assertThat(Pattern.compile("```java\n(.*?);?\n```", Pattern.DOTALL).matcher(section).results())
        .hasSize(2)
        .allSatisfy(
            block ->
                assertThat(source)
                    .containsIgnoringWhitespaces(block.group(1).replace(".start()", "")));
  }

  @Test
  void warnsAboutSettingsOfPekkosServer() {
    Config config =
        ConfigFactory.parseString(
            "pekko.http.server { request-timeout = 1 m, parsing { max-content-length = 1g,"
                + " max-part-count = 5 }, transparent-head-requests = on }");
    ApplicationConfig application = new ApplicationConfig();
    application.add(config);
    NodePlan plan =
        NodePlan.of(
            application,
            ENVIRONMENT,
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(HttpRoutesTest::routes),
            Map.of(),
            null,
            Feature::validateAll);

    assertThat(plan.warnings())
        .filteredOn(finding -> finding.path().startsWith("pekko.http"))
        .extracting(finding -> finding.fix())
        .containsExactly(
            "Set actormesh.ingress.max-body instead",
            "Set actormesh.ingress.request-timeout instead");
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void failingFactoryFailsStart() {
    MeshNodeBuilder builder =
        MeshNode.builder()
            .environment(ENVIRONMENT)
            .routes(
                context -> {
                  throw new IllegalStateException("no such directory");
                });

    assertThatThrownBy(builder::start)
        .isInstanceOf(StartException.class)
        .hasMessageContaining("no such directory");
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + node.httpPort().orElseThrow() + path))
        .timeout(Duration.ofSeconds(30));
  }

  private static HttpRequest.Builder as(String user, String path) {
    return request(path).header("X-API-Key", user + "-key");
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return CLIENT.send(request.build(), BodyHandlers.ofString());
  }
}
