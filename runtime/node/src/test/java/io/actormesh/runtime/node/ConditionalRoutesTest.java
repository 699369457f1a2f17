package io.actormesh.runtime.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ServiceContract;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that every kind of route evaluates preconditions and then ranges. */
@Tag("full")
class ConditionalRoutesTest {

  sealed interface Command {}

  record Read(ActorRef<String> replyTo) implements Command {}

  record Download(ActorRef<Source<Part, NotUsed>> replyTo) implements Command {}

  record Watch(ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  record Part(long size, String text) {}

  private static final ServiceContract<Command> FILES = ServiceContract.of("files", Command.class);
  private static final String TEXT = "0123456789";
  private static final String TAG = "\"1\"";
  private static final String DATE = "Mon, 04 May 2026 10:00:00 GMT";
  private static final String EARLIER = "Mon, 04 May 2026 09:00:00 GMT";
  private static final String PAGE = "/openapi.json";
  private static final List<String> PATHS =
      List.of(
          "/reply",
          "/file",
          "/handler",
          "/handler-stream",
          "/pekko",
          "/pekko-stream",
          "/proxy/small",
          "/proxy/large",
          PAGE);
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final ExecutorService THREADS = Executors.newCachedThreadPool();

  private static HttpServer upstream;
  private static MeshNode node;

  @BeforeAll
  static void start() throws IOException {
    upstream = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    upstream.createContext("/", ConditionalRoutesTest::serveUpstream);
    upstream.setExecutor(THREADS);
    upstream.start();
    String settings =
        "actormesh.external.site.endpoints = [{ address = \"127.0.0.1:"
            + upstream.getAddress().getPort()
            + "\" }]\n"
            + "actormesh.ingress.proxy = [{ prefix = /proxy, service = site, strip-prefix = on }]";
    node =
        MeshNode.builder()
            .config(ConfigFactory.parseString(settings))
            .environment(Map.of("MESH_PORT", "0", "MESH_ADMIN_PORT", "0", "MESH_HTTP_PORT", "0"))
            .host(FILES, ConditionalRoutesTest::files)
            .expose(
                FILES,
                http ->
                    http.get(
                            "/reply",
                            Read.class,
                            route ->
                                route
                                    .produces("text/plain")
                                    .responseHeader("ETag", TAG)
                                    .responseHeader("Last-Modified", DATE))
                        .get(
                            "/file",
                            Download.class,
                            route ->
                                route
                                    .responseBody("text")
                                    .produces("text/plain")
                                    .responseHeader("Content-Length", "{reply.size}")
                                    .responseHeader("ETag", TAG)
                                    .responseHeader("Last-Modified", DATE))
                        .get("/elements", Watch.class))
            .route("GET /handler", (request, clients) -> strict())
            .route("GET /handler-stream", (request, clients) -> streamed())
            .routes(context -> Directives.path("pekko", () -> Directives.complete(strict())))
            .routes(
                context -> Directives.path("pekko-stream", () -> Directives.complete(streamed())))
            .start();
  }

  @AfterAll
  static void stop() throws Exception {
    node.kill().toCompletableFuture().get(30, SECONDS);
    upstream.stop(0);
    THREADS.shutdownNow();
  }

  private static Behavior<Command> files() {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof Read read) {
            read.replyTo().tell(TEXT);
          } else if (command instanceof Download download) {
            download.replyTo().tell(Source.single(new Part(TEXT.length(), TEXT)));
          } else {
            ((Watch) command).replyTo().tell(Source.single(TEXT));
          }
          return Behaviors.same();
        });
  }

  private static HttpResponse strict() {
    return HttpResponse.create()
        .withEntity(TEXT)
        .addHeader(RawHeader.create("ETag", TAG))
        .addHeader(RawHeader.create("Last-Modified", DATE));
  }

  private static HttpResponse streamed() {
    return strict()
        .withEntity(
            HttpEntities.create(
                ContentTypes.TEXT_PLAIN_UTF8,
                TEXT.length(),
                Source.single(ByteString.fromString(TEXT))));
  }

  /** Responds according to the path, and ignores the request's headers. */
  private static void serveUpstream(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      byte[] body = TEXT.repeat(path.equals("/large") ? 200_000 : 1).getBytes(UTF_8);
      int status = path.matches("/\\d+") ? Integer.parseInt(path.substring(1)) : 200;
      if (!path.equals("/untagged")) {
        exchange.getResponseHeaders().add("ETag", TAG);
        exchange.getResponseHeaders().add("Last-Modified", DATE);
      }
      if (status == 206) {
        exchange.getResponseHeaders().add("Content-Range", "bytes 2-11/20");
      }
      boolean bodiless = status == 304 || exchange.getRequestMethod().equals("HEAD");
      exchange.sendResponseHeaders(status, bodiless ? -1 : body.length);
      if (!bodiless) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  /** Sends a request with headers in the form {@code name=value; name=value}. */
  private static java.net.http.HttpResponse<String> send(String method, String path, String headers)
      throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + node.httpPort().orElseThrow() + path);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri)
            .timeout(Duration.ofSeconds(20))
            .method(method, BodyPublishers.noBody());
    for (String header : headers.split("; ", -1)) {
      String[] field = header.split("=", 2);
      request.header(field[0], field[1]);
    }
    return CLIENT.send(request.build(), BodyHandlers.ofString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Range=bytes=2-4                                     | 206
          Range=bytes=9000000-                                | 416
          Range=bytes=2-4; If-Match=TAG                       | 206
          Range=bytes=2-4; If-Match="0"                       | 412
          Range=bytes=9000000-; If-Match="0"                  | 412
          Range=bytes=2-4; If-Unmodified-Since=EARLIER        | 412
          Range=bytes=2-4; If-None-Match=TAG                  | 304
          Range=bytes=2-4; If-Range=TAG                       | 206
          Range=bytes=2-4; If-Range="0"                       | 200
          If-Match=W/TAG                                      | 412
          If-Match="0"; If-None-Match=TAG                     | 412
          If-Match=TAG; If-Unmodified-Since=EARLIER           | 200
          If-Unmodified-Since=EARLIER; If-None-Match=TAG      | 412
          If-None-Match="0", W/TAG                            | 304
          If-None-Match="0"; If-Modified-Since=DATE           | 200
          If-Modified-Since=DATE                              | 304
          """)
  void everyKindOfRouteGivesTheSameStatus(String template, int status) throws Exception {
    for (String path : PATHS) {
      if (path.equals(PAGE) && template.contains("-Since")) {
        // A built-in page has no modification date.
        continue;
      }
      var whole = send("GET", path, "Accept=*/*");
      String headers =
          template
              .replace("EARLIER", EARLIER)
              .replace("DATE", DATE)
              .replace("TAG", whole.headers().firstValue("ETag").orElseThrow());
      var response = send("GET", path, headers);
      assertThat(response.statusCode()).as(path).isEqualTo(status);
      String expected =
          status == 200 ? whole.body() : status == 206 ? whole.body().substring(2, 5) : "";
      assertThat(response.body()).as(path).isEqualTo(expected);
      assertThat(send("HEAD", path, headers).statusCode())
          .as("HEAD " + path)
          .isEqualTo(status == 206 || status == 416 ? 200 : status);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /proxy/206      | Range=bytes=2-11; If-Match="1"      | 206 | 0123456789
          /proxy/206      | Range=bytes=2-11; If-Match="0"      | 412 | ''
          /proxy/206      | Range=bytes=2-11; If-Range="0"      | 412 | ''
          /proxy/206      | Range=bytes=2-11; If-None-Match="1" | 304 | ''
          /proxy/304      | Range=bytes=2-; If-None-Match="1"   | 304 | ''
          /proxy/304      | If-Match="0"; If-None-Match="1"     | 412 | ''
          /proxy/404      | Range=bytes=2-; If-Match="0"        | 404 | 0123456789
          /proxy/untagged | Range=bytes=2-; If-Match="0"        | 200 | 0123456789
          /proxy/large    | Range=bytes=1500003-1500005         | 206 | 345
          /proxy/large    | Range=bytes=-2                      | 206 | 89
          /elements       | If-Match="0"                        | 412 | ''
          /elements       | If-None-Match=*                     | 304 | ''
          """)
  void partialStreamedAndUntaggedResponsesAreEvaluated(
      String path, String headers, int status, String body) throws Exception {
    var response = send("GET", path, headers);
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).isEqualTo(body);
  }

  @Test
  void preconditionsOfAWriteAreLeftToTheRoute() throws Exception {
    assertThat(send("PUT", "/proxy/small", "If-Match=\"0\"").statusCode()).isEqualTo(200);
  }
}
