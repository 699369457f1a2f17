package io.actormesh.entrances;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.sun.net.httpserver.HttpServer;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.RouteBuilder;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.MeshCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.stream.impl.FlowNames;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Counts the streams that each kind of route materializes for a body that has arrived whole. */
@Tag("full")
public class WholeBodiesTest {

  public sealed interface Command {}

  public record Ping(ActorRef<Integer> replyTo) implements Command {}

  public record Text(String text, ActorRef<Integer> replyTo) implements Command {}

  public record Note(FormFile text, ActorRef<Long> replyTo) implements Command {}

  public record Store(FormFile text, ActorRef<Long> replyTo) implements Command {}

  public record Pipe(Source<byte[], NotUsed> text, ActorRef<Integer> replyTo) implements Command {}

  public record Lines(Source<String, NotUsed> text, ActorRef<Integer> replyTo) implements Command {}

  public record Watch(String text, ActorRef<Source<Integer, NotUsed>> replyTo) implements Command {}

  private record Body(String type, String content) {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("sizes", Command.class);

  /** The text in each body. Every route responds with its length. */
  private static final String TEXT = "x".repeat(2_000);

  private static final String LENGTH = "2000";
  private static final Body RAW = new Body("text/plain", TEXT);
  private static final Body JSON = new Body("application/json", "{\"text\":\"" + TEXT + "\"}");
  private static final Body NDJSON = new Body("application/x-ndjson", "\"" + TEXT + "\"\n");
  private static final Body FORM = new Body("application/x-www-form-urlencoded", "text=" + TEXT);
  private static final Body FIELD = multipart("name=text");
  private static final Body FILE = multipart("name=text; filename=a");
  private static final Body BROKEN = new Body(FILE.type(), "--b\r\n");

  private static final HttpClient HTTP1 =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final HttpClient HTTP2 = HttpClient.newHttpClient();

  private static HttpServer upstream;
  private static MeshCluster mesh;

  @BeforeAll
  static void start() throws Exception {
    upstream = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    upstream.createContext(
        "/",
        exchange -> {
          byte[] length = ("" + exchange.getRequestBody().readAllBytes().length).getBytes(UTF_8);
          exchange.sendResponseHeaders(200, length.length);
          exchange.getResponseBody().write(length);
          exchange.close();
        });
    upstream.start();
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                "actormesh.ingress.proxy = [{ prefix = \"/proxy\", service = upstream }]\n"
                    + "actormesh.external.upstream.endpoints = [{ address = \"127.0.0.1:"
                    + upstream.getAddress().getPort()
                    + "\" }]")
            .each((node, index) -> addRoutes(node))
            .start();
    // A request without a body upgrades the connection to HTTP/2.
    var upgrade = HttpRequest.newBuilder(mesh.uri("/missing")).build();
    assertThat(HTTP2.send(upgrade, BodyHandlers.discarding()).version())
        .isEqualTo(HttpClient.Version.HTTP_2);
  }

  @AfterAll
  static void stop() {
    mesh.close();
    upstream.stop(0);
  }

  private static void addRoutes(MeshNodeBuilder node) {
    node.host(CONTRACT, WholeBodiesTest::sizes)
        .expose(CONTRACT, WholeBodiesTest::declare)
        .route("POST /bytes", (request, clients) -> respond(request.bytes().length))
        .route("POST /text", (request, clients) -> respond(request.text().length()))
        .route("POST /input", (request, clients) -> respond(request.body(4_000).skip(4_000)))
        .route("POST /short", (request, clients) -> respond(request.body(10).read()))
        .route("POST /unread", (request, clients) -> respond(TEXT.length()))
        .route(
            "POST /field",
            (request, clients) -> respond(request.form(4_000).field("text").orElseThrow().length()))
        .route(
            "POST /file",
            (request, clients) -> respond(request.form(4_000).file("text").orElseThrow().size()))
        .routes(
            context ->
                Directives.path(
                    "pekko",
                    () ->
                        Directives.entity(
                            Unmarshaller.entityToString(),
                            text -> Directives.complete(respond(text.length())))));
  }

  private static void declare(RouteBuilder<Command> http) {
    http.withDefaultRoutes()
        .post("/form", Text.class, route -> route.form())
        .post("/raw", Text.class, route -> route.rawBody("text", RAW.type()))
        .post(
            "/raw/large", Store.class, route -> route.rawBody("text", RAW.type()).maxBody(1 << 24))
        .post("/raw/short", Note.class, route -> route.rawBody("text", RAW.type()).maxBody(100))
        .post("/store/form", Store.class, route -> route.form())
        .post("/store/raw", Store.class, route -> route.rawBody("text", RAW.type()))
        .post("/pipe/form", Pipe.class, route -> route.form())
        .post("/pipe/raw", Pipe.class, route -> route.rawBody("text", RAW.type()))
        .get("/watch", Watch.class)
        .post("/watch/form", Watch.class, route -> route.form());
  }

  private static Behavior<Command> sizes() {
    return Behaviors.receive(
        (context, command) -> {
          if (command instanceof Ping ping) {
            ping.replyTo().tell(1);
          } else if (command instanceof Text text) {
            text.replyTo().tell(text.text().length());
          } else if (command instanceof Store store) {
            store.replyTo().tell(store.text().size());
          } else if (command instanceof Watch watch) {
            watch.replyTo().tell(Source.single(watch.text().length()));
          } else if (command instanceof Pipe pipe) {
            sum(pipe.text().map(bytes -> bytes.length), context.getSystem(), pipe.replyTo());
          } else if (command instanceof Lines lines) {
            sum(lines.text().map(String::length), context.getSystem(), lines.replyTo());
          }
          return Behaviors.same();
        });
  }

  private static void sum(Source<Integer, ?> sizes, ActorSystem<?> system, ActorRef<Integer> to) {
    var unused = sizes.runFold(0, Integer::sum, system).thenAccept(to::tell);
  }

  static Stream<Arguments> routes() {
    return Stream.of(
        arguments("/sizes/text", JSON, false, LENGTH),
        arguments("/sizes/text", JSON, true, LENGTH),
        arguments("/form", FORM, false, LENGTH),
        arguments("/form", FIELD, false, LENGTH),
        arguments("/raw", RAW, false, LENGTH),
        arguments("/raw/large", RAW, false, LENGTH),
        arguments("/raw/large", RAW, true, LENGTH),
        arguments("/store/form", FILE, false, LENGTH),
        arguments("/store/form", FILE, true, LENGTH),
        arguments("/store/raw", RAW, false, LENGTH),
        arguments("/bytes", RAW, false, LENGTH),
        arguments("/text", RAW, false, LENGTH),
        arguments("/input", RAW, false, LENGTH),
        arguments("/unread", RAW, false, LENGTH),
        arguments("/field", FORM, false, LENGTH),
        arguments("/field", FIELD, false, LENGTH),
        arguments("/file", FILE, false, LENGTH),
        arguments("/pekko", RAW, false, LENGTH),
        arguments("/proxy", RAW, false, LENGTH),
        arguments("/missing", RAW, false, "404"),
        arguments("/short", RAW, false, "413"),
        arguments("/raw/short", RAW, true, "413"),
        arguments("/file", BROKEN, false, "400"),
        arguments("/store/form", BROKEN, false, "400"),
        arguments("/pipe/form", BROKEN, false, "400"));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("routes")
  void routeStartsNoStream(String path, Body body, boolean gzip, String result) {
    assertStreams(0, path, body, gzip, result);
  }

  @Test
  void grpcCallStartsNoStream() {
    var ping = post("/sizes.v1.Sizes/Ping", "application/grpc", new byte[5]).build();

    assertThat(
            streamsOf(
                () -> {
                  var response = HTTP2.send(ping, BodyHandlers.ofByteArray());
                  return assertThat(response.body()).hasSizeGreaterThan(5);
                }))
        .isZero();
  }

  @Test
  void ingressAddsNoStreamToThoseOfAServiceThatReadsASource() {
    var client = mesh.node(0).client(CONTRACT).asService();
    long ofService = streamsOf(() -> client.ask(Lines::new, Source.single(TEXT)).get(20, SECONDS));

    assertStreams(ofService, "/sizes/lines", NDJSON, false, LENGTH);
    assertStreams(ofService, "/pipe/raw", RAW, false, LENGTH);
    assertStreams(ofService, "/pipe/form", FILE, false, LENGTH);
  }

  @Test
  void bodyAddsNoStreamToThoseOfAStreamedReply() {
    var withoutBody = HttpRequest.newBuilder(mesh.uri("/watch?text=a")).build();
    long ofReply = streamsOf(() -> HTTP1.send(withoutBody, BodyHandlers.ofString()));

    assertStreams(ofReply, "/sizes/watch", JSON, false, LENGTH);
    assertStreams(ofReply, "/watch/form", FIELD, false, LENGTH);
  }

  @Test
  void bodyThatIsStillArrivingStartsAStream() {
    var request = post("/bytes", RAW.type(), new byte[10]).expectContinue(true).build();

    assertThat(streamsOf(() -> HTTP1.send(request, BodyHandlers.ofString()))).isPositive();
  }

  /**
   * Asserts the number of streams over HTTP/1.1 and HTTP/2.
   *
   * @param result the body of a successful response, or else the status
   */
  private static void assertStreams(long max, String path, Body body, boolean gzip, String result) {
    byte[] bytes = body.content().getBytes(UTF_8);
    HttpRequest request =
        gzip
            ? post(path, body.type(), gzip(bytes)).header("Content-Encoding", "gzip").build()
            : post(path, body.type(), bytes).build();
    for (HttpClient client : List.of(HTTP1, HTTP2)) {
      Callable<?> send =
          () -> {
            var response = client.send(request, BodyHandlers.ofString());
            int status = response.statusCode();
            return assertThat(status == 200 ? response.body().strip() : "" + status)
                .as(response.body())
                .isEqualTo(result);
          };
      // On a busy machine, the client can send the body too long after the headers.
      await()
          .pollDelay(Duration.ZERO)
          .untilAsserted(() -> assertThat(streamsOf(send)).as(path).isLessThanOrEqualTo(max));
    }
  }

  private static long streamsOf(Callable<?> action) {
    long before = nextStreamNumber();
    try {
      var unused = action.call();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
    return nextStreamNumber() - before - 1;
  }

  /** Takes a number from the sequence with which Pekko names every materialized stream. */
  private static long nextStreamNumber() {
    String name = FlowNames.get(mesh.node(0).system().classicSystem()).name().next();
    return Long.parseLong(name.substring(name.indexOf('-') + 1));
  }

  private static HttpRequest.Builder post(String path, String type, byte[] body) {
    return HttpRequest.newBuilder(mesh.uri(path))
        .header("Content-Type", type)
        .POST(BodyPublishers.ofByteArray(body));
  }

  private static HttpResponse respond(long length) {
    return HttpResponse.create().withEntity(Long.toString(length));
  }

  private static Body multipart(String disposition) {
    return new Body(
        "multipart/form-data; boundary=b",
        "--b\r\nContent-Disposition: form-data; " + disposition + "\r\n\r\n" + TEXT + "\r\n--b--");
  }

  private static byte[] gzip(byte[] bytes) {
    var compressed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(compressed)) {
      out.write(bytes);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return compressed.toByteArray();
  }
}
