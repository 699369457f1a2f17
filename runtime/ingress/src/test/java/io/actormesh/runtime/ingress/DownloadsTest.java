package io.actormesh.runtime.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.contract.ServiceContract;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the lengths, ranges and media types of downloads. */
@SuppressWarnings("ArrayRecordComponent") // The records are never compared.
class DownloadsTest {
  private static final String FILE = "0123456789";
  private static final String DATE = "Mon, 04 May 2026 10:00:00 GMT";
  private static final List<String> PATHS = List.of("/bytes", "/text", "/stream", "/seek");

  sealed interface Command {}

  record Chunk(Optional<Long> size, String type, String text, byte[] data) {}

  record Read(ActorRef<Chunk> replyTo) implements Command {}

  record Download(ActorRef<Source<Chunk, NotUsed>> replyTo) implements Command {}

  record Seek(long offset, ActorRef<Source<Chunk, NotUsed>> replyTo) implements Command {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("files", Command.class);

  private static IngressFixture ingress;

  @CanIgnoreReturnValue
  private static RouteOptions file(RouteOptions route, String component) {
    return route
        .responseBody(component)
        .produces("{reply.type}")
        .responseHeader("ETag", "\"1\"")
        .responseHeader("Last-Modified", DATE);
  }

  @CanIgnoreReturnValue
  private static RouteOptions sized(RouteOptions route) {
    return file(route, "data").responseHeader("Content-Length", "{reply.size}");
  }

  private static void routes(RouteBuilder<Command> http) {
    http.get("/bytes", Read.class, route -> file(route, "data"))
        .get("/text", Read.class, route -> file(route, "text"))
        .get("/off", Read.class, r -> file(r, "data").responseHeader("Accept-Ranges", "none"))
        .get("/stream", Download.class, DownloadsTest::sized)
        .get("/seek", Seek.class, route -> sized(route).requestHeader("Range", "offset"));
  }

  @BeforeAll
  static void start() throws Exception {
    ingress =
        new IngressFixture(
            IngressFixture.withConfig("http2 = on"),
            ExposedService.of(CONTRACT, DownloadsTest::routes));
  }

  @AfterAll
  static void stop() {
    ingress.close();
  }

  @BeforeEach
  void reset() {
    serve(FILE, Optional.of(10L), "text/plain");
  }

  private static void serve(String file, Optional<Long> size, String type) {
    ingress.gateway.messages.clear();
    ingress.gateway.respondWith(
        message -> {
          if (message instanceof Read) {
            return completedFuture(new Chunk(size, type, file, file.getBytes(UTF_8)));
          }
          int offset = message instanceof Seek seek ? (int) Math.min(seek.offset(), 10) : 0;
          return completedFuture(
              Source.from(List.of(file.substring(offset).split("(?<=\\G...)", 0)))
                  .filter(part -> !part.isEmpty())
                  .map(part -> new Chunk(size, type, "", part.getBytes(UTF_8))));
        });
  }

  private static HttpResponse<String> get(String path, String... headers) throws Exception {
    HttpRequest.Builder request = ingress.request("GET", path);
    return ingress.send(headers.length == 0 ? request : request.headers(headers));
  }

  private static String header(HttpResponse<?> response, String name) {
    return String.join("|", response.headers().allValues(name));
  }

  private static List<Long> offsets() {
    return ingress.gateway.messages.stream().map(message -> ((Seek) message).offset()).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bytes=0-1                      | 206 | bytes 0-1/10 | 01
          bytes=2-7                      | 206 | bytes 2-7/10 | 234567
          bytes=4-                       | 206 | bytes 4-9/10 | 456789
          Bytes=9-99999999999999999999   | 206 | bytes 9-9/10 | 9
          bytes=-4                       | 206 | bytes 6-9/10 | 6789
          bytes=-11                      | 206 | bytes 0-9/10 | 0123456789
          bytes=10-                      | 416 | bytes */10   | ''
          bytes=99999999999999999999-    | 416 | bytes */10   | ''
          bytes=-0                       | 416 | bytes */10   | ''
          bytes=5-4                      | 200 | ''           | 0123456789
          bytes=1-2,4-5                  | 200 | ''           | 0123456789
          lines=1-2                      | 200 | ''           | 0123456789
          """)
  void servesOneRange(String range, int status, String positions, String body) throws Exception {
    for (String path : PATHS) {
      HttpResponse<String> response = get(path, "Range", range);
      assertThat(response.statusCode()).as(path).isEqualTo(status);
      assertThat(header(response, "Content-Range")).as(path).isEqualTo(positions);
      assertThat(header(response, "Content-Length")).as(path).isEqualTo("" + body.length());
      assertThat(response.body()).as(path).isEqualTo(body);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          If-Range      | "1"                           | 206 | 89
          If-Range      | "2"                           | 200 | 0123456789
          If-Range      | W/"1"                         | 200 | 0123456789
          If-Range      | "1-mesh-gzip"                 | 200 | 0123456789
          If-Range      | Mon, 04 May 2026 10:00:00 GMT | 206 | 89
          If-Range      | Mon, 04 May 2026 10:00:01 GMT | 200 | 0123456789
          If-None-Match | "1"                           | 304 | ''
          If-Match      | "2"                           | 412 | ''
          If-Match      | "1-mesh-gzip"                 | 412 | ''
          """)
  void preconditionsComeFirst(String name, String value, int status, String body) throws Exception {
    for (String path : PATHS) {
      HttpResponse<String> response = get(path, "Range", "bytes=8-", name, value);
      assertThat(response.statusCode()).as(path).isEqualTo(status);
      assertThat(response.body()).as(path).isEqualTo(body);
    }
  }

  @Test
  void headDescribesTheWholeFile() throws Exception {
    for (String path : PATHS) {
      var response = ingress.send(ingress.request("HEAD", path).header("Range", "bytes=1-2"));
      assertThat(response.statusCode()).as(path).isEqualTo(200);
      assertThat(header(response, "Content-Length")).as(path).isEqualTo("10");
      assertThat(header(response, "Accept-Ranges")).as(path).isEqualTo("bytes");
    }
  }

  @Test
  void serviceThatSeeksStartsOverOnlyIfTheFileHasChanged() throws Exception {
    assertThat(get("/seek").body()).isEqualTo(FILE);
    assertThat(get("/seek", "Range", "bytes=7-", "If-Range", "\"1\"").body()).isEqualTo("789");
    assertThat(get("/seek", "Range", "bytes=5-", "If-Range", "\"0\"").body()).isEqualTo(FILE);
    assertThat(offsets()).containsExactly(0L, 7L, 5L, 0L);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 3, 9, 11})
  void wrongLengthAbortsTheResponse(long size) {
    serve(FILE, Optional.of(size), "text/plain");
    for (HttpClient.Version version : HttpClient.Version.values()) {
      HttpClient client = HttpClient.newBuilder().version(version).build();
      for (String range : List.of("none", "bytes=1-")) {
        HttpRequest request = ingress.request("GET", "/stream").header("Range", range).build();
        assertThatThrownBy(() -> client.send(request, BodyHandlers.ofString()))
            .isInstanceOf(IOException.class)
            .isNotInstanceOf(HttpTimeoutException.class);
      }
    }
  }

  @Test
  void negativeLengthIsAServerError() throws Exception {
    serve(FILE, Optional.of(-1L), "text/plain");
    assertThat(get("/stream").statusCode()).isEqualTo(500);
  }

  @Test
  void rangeIsIgnoredWithoutALengthOrIfTheRouteDeclinesIt() throws Exception {
    serve(FILE, Optional.empty(), "text/plain");
    for (String path : List.of("/stream", "/seek", "/off")) {
      HttpResponse<String> response = get(path, "Range", "bytes=4-");
      assertThat(response.body()).as(path).isEqualTo(FILE);
      assertThat(header(response, "Accept-Ranges")).as(path).isIn("", "none");
    }
  }

  @Test
  void rangeIsNeverCompressed() throws Exception {
    serve(FILE.repeat(500), Optional.empty(), "text/plain");
    HttpResponse<String> whole = get("/text", "Accept-Encoding", "gzip");
    assertThat(header(whole, "Content-Encoding")).isEqualTo("gzip");
    assertThat(header(whole, "Accept-Ranges")).isEmpty();
    assertThat(get("/text", "Accept-Encoding", "gzip", "Range", "bytes=10-").body())
        .isEqualTo(FILE.repeat(499));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /bytes  | video/webm;codecs=vp8,opus | video/webm;codecs=vp8,opus
          /stream | video/webm;codecs=vp8,opus | video/webm;codecs=vp8,opus
          /text   | text/csv;columns=a,b       | text/csv;columns=a,b; charset=UTF-8
          /bytes  | image/png;a=b,text/html    | application/octet-stream
          /bytes  | png                        | application/octet-stream
          """)
  void mediaTypeIsSentAsGiven(String path, String type, String sent) throws Exception {
    serve(FILE, Optional.of(10L), type);
    assertThat(header(get(path), "Content-Type")).isEqualTo(sent);
  }

  @Test
  void openApiDocumentListsPartialResponses() throws Exception {
    assertThat(get("/openapi.json").body()).contains("\"206\"", "\"416\"", "bytes=1000-");
  }

  @Test
  void lengthMustBeOnePlaceholder() {
    assertThatThrownBy(
            () ->
                ExposedService.of(
                    CONTRACT,
                    http ->
                        http.get(
                            "/a",
                            Download.class,
                            r ->
                                file(r, "data")
                                    .responseHeader("Content-Length", "{reply.size} B"))))
        .hasMessageContaining("'Content-Length' is not a length");
  }
}
