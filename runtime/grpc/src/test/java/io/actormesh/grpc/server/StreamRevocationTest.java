package io.actormesh.grpc.server;

import static io.grpc.CallOptions.DEFAULT;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.CapturedLogs;
import io.actormesh.testkit.MeshCluster;
import io.grpc.Status.Code;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Streams through a node that hosts one service and proxies another. */
@Tag("full")
class StreamRevocationTest {
  public sealed interface Command {}

  public record Watch(ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String SECRET = "0123456789abcdef".repeat(2);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String CONFIG =
      """
      actormesh.external.web.endpoints = [{ address = "127.0.0.1:%1$d" }]
      actormesh.external.rpc.endpoints = [{ address = "127.0.0.1:%1$d" }]
      actormesh.ingress {
        proxy = [{ prefix = "/far", service = web }, { grpc-service = far.v1.Far, service = rpc }]
        auth { required = on, jwt { secret-file = "%2$s", clock-skew = 0 s } }
        access-log.enabled = on
      }
      """;

  private final AtomicInteger running = new AtomicInteger();
  private MeshCluster backend;
  private MeshCluster mesh;
  private Path secret;

  @RegisterExtension final CapturedLogs accessLog = CapturedLogs.of("actormesh.access");

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    secret = Files.writeString(directory.resolve("secret"), SECRET);
    backend = MeshCluster.builder().nodes(1).each((node, index) -> host(node, "far")).start();
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(CONFIG.formatted(backend.uri("/").getPort(), secret))
            .each(
                (node, index) -> {
                  host(node, "near");
                  node.route("GET /events", (request, clients) -> events())
                      .authenticator((headers, clients) -> completedFuture(Optional.empty()));
                })
            .start();
  }

  @AfterEach
  void stop() {
    mesh.close();
    backend.close();
  }

  private void host(MeshNodeBuilder node, String name) {
    ServiceContract<Command> contract = ServiceContract.of(name, Command.class);
    node.host(
            contract,
            () ->
                Behaviors.receiveMessage(
                    command -> {
                      ((Watch) command).replyTo().tell(endless("first"));
                      return Behaviors.same();
                    }))
        .expose(
            contract, http -> http.withDefaultRoutes().get("/" + name + "/events", Watch.class));
  }

  private HttpResponse events() {
    return HttpResponse.create()
        .withEntity(
            HttpEntities.createChunked(
                MediaTypes.TEXT_EVENT_STREAM.toContentType(),
                endless(ByteString.fromString("data: 1\n\n"))));
  }

  private <T> Source<T, NotUsed> endless(T first) {
    return Source.single(first)
        .concat(Source.never())
        .watchTermination(
            (value, end) -> {
              running.incrementAndGet();
              var unused = end.whenComplete((done, failure) -> running.decrementAndGet());
              return value;
            });
  }

  private static String bearer(Duration lifetime) throws JOSEException {
    var claims =
        new JWTClaimsSet.Builder()
            .subject("ann")
            .expirationTime(Date.from(Instant.now().plus(lifetime)));
    var token = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims.build());
    token.sign(new MACSigner(SECRET));
    return "Bearer " + token.serialize();
  }

  private CompletableFuture<String> get(String path, String authorization) {
    var request =
        HttpRequest.newBuilder(mesh.uri(path))
            .headers("Authorization", authorization, "Accept", "text/event-stream");
    return HTTP.sendAsync(request.build(), BodyHandlers.ofString())
        .thenApply(response -> response.body());
  }

  /** Opens a WebSocket, and returns its close code and reason. */
  private CompletableFuture<String> webSocket(String path, String authorization) {
    CompletableFuture<String> closed = new CompletableFuture<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            closed.complete(code + " " + reason);
            return null;
          }

          @Override
          public void onError(WebSocket socket, Throwable error) {
            closed.completeExceptionally(error);
          }
        };
    URI uri = URI.create(mesh.uri(path).toString().replace("http:", "ws:"));
    HTTP.newWebSocketBuilder()
        .header("Authorization", authorization)
        .buildAsync(uri, listener)
        .join();
    return closed;
  }

  private void awaitRunning(int streams) {
    await().atMost(TIMEOUT).until(() -> running.get() == streams);
  }

  private List<String> logged(String code, String outcome) {
    return accessLog.messages().stream()
        .filter(line -> line.contains(code) && line.contains('"' + outcome + '"'))
        .toList();
  }

  @Test
  void replacedSecretEndsHostedAndProxiedStreamsOfEveryProtocol() throws Exception {
    String code = "MESH-BAD-CREDENTIALS";
    String bearer = bearer(Duration.ofHours(1));
    var events =
        List.of(get("/near/events", bearer), get("/far/events", bearer), get("/events", bearer));
    var socket = webSocket("/near/events", bearer);
    var tunnel = webSocket("/far/events", bearer);
    try (LabClient client = new LabClient(mesh.node(0))) {
      var calls =
          List.of("near.v1.Near/Watch", "far.v1.Far/Watch").stream()
              .map(
                  method ->
                      client
                          .start(method, DEFAULT, "authorization", bearer)
                          .send(new byte[0])
                          .halfClose()
                          .read())
              .toList();
      awaitRunning(7);
      await().atMost(TIMEOUT).until(() -> calls.stream().noneMatch(call -> call.replies.isEmpty()));

      Files.move(
          Files.writeString(secret.resolveSibling("next"), "x".repeat(32)),
          secret,
          StandardCopyOption.ATOMIC_MOVE);

      for (var call : calls) {
        assertThat(call.code()).isEqualTo(Code.UNAUTHENTICATED);
        assertThat(call.status().getDescription()).contains("reconnect");
      }
    }
    for (var stream : events) {
      assertThat(stream.get(60, SECONDS)).contains("event: error", code, "reconnect");
    }
    assertThat(socket.get(60, SECONDS)).startsWith("1008");
    assertThat(tunnel.get(60, SECONDS)).isEqualTo("1008 " + code);
    awaitRunning(0);
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(logged(code, "revoked")).hasSize(7));
  }

  @Test
  void streamEndsWhenItsTokenExpires() throws Exception {
    // On a slow machine, a token may expire before its request arrives.
    String events =
        await()
            .atMost(TIMEOUT)
            .until(
                () -> get("/near/events", bearer(Duration.ofSeconds(3))).get(60, SECONDS),
                body -> body.contains("first"));

    assertThat(events).contains("event: error", "MESH-EXPIRED-CREDENTIALS");
    awaitRunning(0);
    await().atMost(TIMEOUT).until(() -> !logged("MESH-EXPIRED-CREDENTIALS", "expired").isEmpty());
  }
}
