package io.actormesh.entrances;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.RouteBuilder;
import io.actormesh.runtime.ingress.RouteRequest;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.MeshCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the variations of route options and access rules for the calls of a plain handler. */
public class BoundCallsTest {

  public sealed interface Command {}

  public record Find(long tenant, String session, List<Integer> tags, ActorRef<Desk.Item> replyTo)
      implements Command {
    public Find {
      session = session.toLowerCase(Locale.ROOT);
    }
  }

  public record Reset(ActorRef<Desk.Item> replyTo) implements Command {}

  public record Show(String user, ActorRef<Desk.Item> replyTo) implements Command {}

  public record Audit(ActorRef<Desk.Item> replyTo) implements Command {}

  public record Store(Source<byte[], NotUsed> data, ActorRef<Integer> replyTo) implements Command {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("vault", Command.class);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .environment(index -> Map.of("ANN_KEY", "ann", "BOB_KEY", "bob"))
            .config(
                """
                actormesh.ingress {
                  auth.api-keys.keys { ann.environment = ANN_KEY, bob.environment = BOB_KEY }
                  access.rules = [
                    { allow = [anyone], routes = ["POST /handler/*"] }
                    { allow = ["identity:ann"], routes = ["vault/audit"] }
                  ]
                }
                """)
            .each(
                (node, index) ->
                    node.host(CONTRACT, BoundCallsTest::vault)
                        .expose(CONTRACT, BoundCallsTest::declare)
                        .route(
                            "POST /handler/{call}",
                            (request, clients) ->
                                org.apache.pekko.http.javadsl.model.HttpResponse.create()
                                    .withEntity(
                                        call(request, clients)
                                            .toCompletableFuture()
                                            .get(20, SECONDS)
                                            .toString())))
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  private static void declare(RouteBuilder<Command> http) {
    http.get(
            "/find",
            Find.class,
            route ->
                route
                    .requestHeader("X-Tenant", "tenant")
                    .cookie("sid", "session")
                    .requestHeader("X-Tags", "tags"))
        .post("/reset", Reset.class, route -> route.status(204))
        .get("/me", Show.class, route -> route.requestHeader("X-User", "user").responseBody("name"))
        .get("/users/{user}", Show.class)
        .put("/data", Store.class, route -> route.rawBody("data", "*/*").maxBody(100_000));
  }

  private static Behavior<Command> vault() {
    return Behaviors.receive(
        (context, command) -> {
          var item = new Desk.Item("lamp", "s3cret");
          if (command instanceof Find find) {
            find.replyTo().tell(item);
          } else if (command instanceof Reset reset) {
            reset.replyTo().tell(item);
          } else if (command instanceof Show show) {
            show.replyTo().tell(item);
          } else if (command instanceof Audit audit) {
            audit.replyTo().tell(item);
          } else if (command instanceof Store store) {
            var unused =
                store
                    .data()
                    .runFold(0, (size, bytes) -> size + bytes.length, context.getSystem())
                    .thenAccept(store.replyTo()::tell);
          }
          return Behaviors.same();
        });
  }

  private static CompletionStage<?> call(RouteRequest request, ServiceClients clients)
      throws IOException {
    var vault = clients.client(CONTRACT);
    return switch (request.pathParameter("call")) {
      case "find" -> vault.<Desk.Item>ask(replyTo -> new Find(7, "abc", List.of(1, 2), replyTo));
      case "reset" -> vault.<Desk.Item>ask(Reset::new);
      case "reset-as-service" -> vault.asService().<Desk.Item>ask(Reset::new);
      case "show" -> vault.<Desk.Item>ask(replyTo -> new Show("ann", replyTo));
      case "audit" -> vault.<Desk.Item>ask(Audit::new);
      case "store-buffered" -> {
        byte[] body = request.bytes();
        yield vault.<Integer>ask(replyTo -> new Store(Source.single(body), replyTo));
      }
      default -> {
        Source<byte[], NotUsed> body =
            request
                .http()
                .entity()
                .getDataBytes()
                .map(ByteString::toArray)
                .mapMaterializedValue(value -> NotUsed.getInstance());
        yield vault.<Integer>ask(replyTo -> new Store(body, replyTo));
      }
    };
  }

  private static HttpResponse<String> send(String call, BodyPublisher body, String... headers)
      throws Exception {
    var request = HttpRequest.newBuilder(mesh.uri("/handler/" + call)).POST(body);
    for (int i = 0; i < headers.length; i += 2) {
      request.header(headers[i], headers[i + 1]);
    }
    return HTTP.sendAsync(request.build(), BodyHandlers.ofString()).get(20, SECONDS);
  }

  private static HttpResponse<String> send(String call, String... headers) throws Exception {
    return send(call, BodyPublishers.noBody(), headers);
  }

  private static int find(String tenant, String cookie, String tags) throws Exception {
    return send("find", "X-Tenant", tenant, "Cookie", cookie, "X-Tags", tags).statusCode();
  }

  private static BodyPublisher chunked(int size) {
    return BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(new byte[size]));
  }

  @Test
  void boundComponentsAreComparedAfterConversion() throws Exception {
    assertThat(find("7", "sid=abc", "1,2")).isEqualTo(200);
    assertThat(find("07", "other=1; sid=ABC", "1, 2")).isEqualTo(200);
  }

  @Test
  void differentMissingOrInvalidHeaderRejectsTheCall() throws Exception {
    assertThat(find("8", "sid=abc", "1,2")).isEqualTo(400);
    assertThat(find("x", "sid=abc", "1,2")).isEqualTo(400);
    assertThat(find("7", "sid=abd", "1,2")).isEqualTo(400);
    assertThat(find("7", "other=abc", "1,2")).isEqualTo(400);
    assertThat(find("7", "sid=abc", "1")).isEqualTo(400);
  }

  @Test
  void hiddenReplyNeedsAsService() throws Exception {
    HttpResponse<String> denied = send("reset");

    assertThat(denied.statusCode()).isEqualTo(403);
    assertThat(denied.body())
        .contains("\"fix\":\"Forward the request", "asService()")
        .doesNotContain("secret", "s3cret");
    assertThat(send("reset-as-service").statusCode()).isEqualTo(200);
  }

  @Test
  void callMayDoWhatOneOfTheRoutesDoes() throws Exception {
    assertThat(send("show").statusCode()).isEqualTo(200);
  }

  @Test
  void maxBodyLimitsAStreamWithOrWithoutALength() throws Exception {
    for (String call : List.of("store", "store-buffered")) {
      assertThat(send(call, chunked(100_000)).body()).isEqualTo("100000");
      assertThat(send(call, chunked(100_001)).statusCode()).isEqualTo(413);
      HttpResponse<String> tooLarge = send(call, BodyPublishers.ofByteArray(new byte[100_001]));
      assertThat(tooLarge.statusCode()).isEqualTo(413);
      assertThat(tooLarge.body()).contains("raise the limit maxBody");
    }
  }

  @Test
  void deniedCallChallengesOnlyAnAnonymousClient() throws Exception {
    HttpResponse<String> anonymous = send("audit");

    assertThat(anonymous.statusCode()).isEqualTo(401);
    assertThat(anonymous.headers().allValues("WWW-Authenticate")).hasSize(1);
    assertThat(send("audit", "X-API-Key", "bob").statusCode()).isEqualTo(403);
    assertThat(send("audit", "X-API-Key", "ann").statusCode()).isEqualTo(200);
  }
}
