package io.actormesh.grpc.server;

import static io.grpc.CallOptions.DEFAULT;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.HttpCaller;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import io.grpc.Status.Code;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The application's authenticator, together with tokens that have another scheme and a shared
 * secret.
 */
@Tag("extended")
@MeshTest(
    nodes = 1,
    config =
        """
    actormesh.ingress {
      auth { required = on, browser.query-parameter = token }
      auth.jwt { scheme = Token, secret = "0123456789abcdef0123456789abcdef" }
      access.rules = [
        { allow = ["role:admin"], routes = ["who/watch", "service-of-another-test/*"] }
        { deny = [anyone], routes = ["who/watch"] }
      ]
    }
    """)
class AuthenticatorTest {
  public sealed interface Command {}

  public record Ask(ActorRef<String> replyTo) implements Command {}

  public record Watch(ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  private static final ServiceContract<Command> WHO = ServiceContract.of("who", Command.class);
  private static final CountDownLatch STORE_FULL = new CountDownLatch(32);
  private static final CompletableFuture<Optional<HttpCaller>> STORE = new CompletableFuture<>();
  private static final CountDownLatch BLOCKED = new CountDownLatch(1);
  private static final CountDownLatch INTERRUPTED = new CountDownLatch(1);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @EachNode
  static void describe(MeshNodeBuilder node) {
    node.host(
            WHO,
            () ->
                Behaviors.receiveMessage(
                    command -> {
                      if (command instanceof Ask ask) {
                        ask.replyTo().tell(user(ask.replyTo()));
                      } else if (command instanceof Watch watch) {
                        watch.replyTo().tell(Source.single(user(watch.replyTo())));
                      }
                      return Behaviors.same();
                    }))
        .expose(WHO, http -> http.withDefaultRoutes().get("/watch", Watch.class))
        .authenticator(
            (headers, clients) ->
                session(
                    headers
                        .firstValue("Cookie")
                        .or(() -> headers.firstValue("Authorization"))
                        .orElse(""),
                    clients));
  }

  private static String user(ActorRef<?> replyTo) {
    return MeshRequest.of(replyTo)
        .context()
        .map(call -> call.identity() + call.roles())
        .orElseThrow();
  }

  private static CompletionStage<Optional<HttpCaller>> session(
      String text, ServiceClients clients) {
    return switch (text.replace("Bearer ", "")) {
      case "ann" ->
          clients
              .client(WHO)
              .ask(Ask::new)
              .thenApply(any -> Optional.of(HttpCaller.of("ann", "admin")));
      case "bob" -> completedFuture(Optional.of(HttpCaller.of("bob")));
      case "nameless" -> completedFuture(Optional.of(HttpCaller.of("", "admin")));
      case "expired" -> CompletableFuture.failedFuture(new SecurityException("secret"));
      case "throws" -> throw new AssertionError("secret");
      case "hangs" -> new CompletableFuture<>();
      case "blocks" -> block();
      case "stored" -> {
        STORE_FULL.countDown();
        yield completedFuture(
            await().until(() -> STORE.getNow(Optional.empty()), Optional::isPresent));
      }
      default -> completedFuture(Optional.empty());
    };
  }

  private static CompletionStage<Optional<HttpCaller>> block() {
    BLOCKED.countDown();
    try {
      INTERRUPTED.await();
    } catch (InterruptedException expected) {
      INTERRUPTED.countDown();
    }
    return completedFuture(Optional.of(HttpCaller.of("late")));
  }

  private static HttpResponse<String> ask(MeshCluster mesh, String... headers) {
    return send(mesh.uri("/who/ask"), "POST", "", headers);
  }

  @Test
  void serviceReadsTheIdentityAndTheRolesOfEveryKindOfCaller(MeshCluster mesh) throws Exception {
    assertThat(ask(mesh, "Cookie", "ann").body()).contains("ann[admin]");
    assertThat(send(mesh.uri("/watch?token=ann"), "GET", "").body()).contains("ann[admin]");
    assertThat(mesh.as("ann", "admin").client(WHO).ask(Ask::new).join()).isEqualTo("ann[admin]");
    try (LabClient client = new LabClient(mesh.node(0))) {
      assertThat(
              client
                  .start("who.v1.Who/Ask", DEFAULT, "authorization", "ann")
                  .send(new byte[0])
                  .finish()
                  .replies)
          .containsExactly("ann[admin]");
      assertThat(
              client
                  .start("who.v1.Who/Watch", DEFAULT, "authorization", "bob")
                  .send(new byte[0])
                  .finish()
                  .code())
          .isEqualTo(Code.PERMISSION_DENIED);
    }
  }

  @ParameterizedTest
  @CsvSource({"unknown, 401", "expired, 401", "throws, 503", "nameless, 503"})
  void requestWithoutAValidCallerIsRejected(String cookie, int status, MeshCluster mesh) {
    HttpResponse<String> response = ask(mesh, "Cookie", cookie);
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).doesNotContain("secret");
  }

  @Tag("full")
  @Test
  void stuckAuthenticatorAdmitsNobodyAndDelaysNobodyElse(MeshCluster mesh) throws Exception {
    // After many short calls, the authenticator runs on the event loop's thread.
    for (int i = 0; i < 300; i++) {
      assertThat(ask(mesh, "Cookie", "bob").statusCode()).isEqualTo(200);
    }
    var stuck =
        Stream.of("hangs", "blocks")
            .map(
                cookie ->
                    HTTP.sendAsync(
                        HttpRequest.newBuilder(mesh.uri("/watch")).header("Cookie", cookie).build(),
                        HttpResponse.BodyHandlers.ofString()))
            .toList();
    assertThat(BLOCKED.await(30, SECONDS)).isTrue();
    assertThat(ask(mesh, "Cookie", "bob").statusCode()).isEqualTo(200);
    assertThat(stuck)
        .allSatisfy(
            each -> assertThat(each.get(30, SECONDS).body()).contains("MESH-AUTHENTICATOR-FAILED"));
    assertThat(INTERRUPTED.await(30, SECONDS)).isTrue();
  }

  @Tag("full")
  @Test
  void hungSessionStoreDelaysNoRequestWithAToken(MeshCluster mesh) throws Exception {
    var waiting =
        Stream.generate(
                () ->
                    HTTP.sendAsync(
                        HttpRequest.newBuilder(mesh.uri("/who/ask"))
                            .header("Cookie", "stored")
                            .header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.noBody())
                            .build(),
                        HttpResponse.BodyHandlers.ofString()))
            .limit(40)
            .toList();
    assertThat(STORE_FULL.await(30, SECONDS)).isTrue();

    assertThat(
            ask(mesh, "Authorization", "Token " + token("0123456789abcdef".repeat(2))).statusCode())
        .isEqualTo(200);

    STORE.complete(Optional.of(HttpCaller.of("stored")));
    assertThat(waiting)
        .allSatisfy(each -> assertThat(each.get(30, SECONDS).statusCode()).isEqualTo(200));
  }

  @Test
  void crossSiteWriteWithACookieIsRejected(MeshCluster mesh) {
    assertThat(ask(mesh, "Cookie", "ann", "Origin", "https://other.example").statusCode())
        .isEqualTo(403);
    assertThat(ask(mesh, "Cookie", "ann", "Origin", mesh.uri("").toString()).statusCode())
        .isEqualTo(200);
  }

  @Test
  void tokenNeedsTheSchemeAndTheSecret(MeshCluster mesh) throws Exception {
    String token = token("0123456789abcdef".repeat(2));
    assertThat(ask(mesh, "Authorization", "Token " + token).body()).contains("cy[]");
    assertThat(
            ask(mesh, "Authorization", "Bearer " + token).headers().allValues("WWW-Authenticate"))
        .containsExactly("Token realm=\"actormesh\"");
    assertThat(ask(mesh, "Authorization", "Token " + token("x".repeat(32))).body())
        .contains("signature is invalid");
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "secret = hunter2 | at least 32 bytes",
        "secret = hunter2, jwks = k.json | both secret and jwks",
        "jwks = k.json, algorithms = [HS256] | kind of key"
      })
  void unsafeKeyIsRefused(String settings, String problem) {
    MeshNodeBuilder node =
        MeshNode.builder()
            .config(ConfigFactory.parseString(settings).atPath("actormesh.ingress.auth.jwt"));
    assertThatThrownBy(node::validate)
        .hasMessageContaining(problem)
        .hasMessageNotContaining("hunter2");
  }

  private static String token(String secret) throws JOSEException {
    var token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("any").build(),
            new JWTClaimsSet.Builder()
                .subject("cy")
                .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                .build());
    token.sign(new MACSigner(secret));
    return token.serialize();
  }

  private static HttpResponse<String> send(URI uri, String method, String body, String... headers) {
    var request =
        HttpRequest.newBuilder(uri)
            .timeout(Duration.ofSeconds(30))
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .header("Content-Type", "application/json");
    return HTTP.sendAsync(
            (headers.length == 0 ? request : request.headers(headers)).build(),
            HttpResponse.BodyHandlers.ofString())
        .join();
  }
}
