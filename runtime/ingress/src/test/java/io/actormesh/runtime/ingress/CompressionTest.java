package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.ingress.Shop.Greeting;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests compression of responses and decompression of request bodies. */
@Tag("extended")
class CompressionTest {

  private static final String GREET = "{\"name\":\"Ann\"}";
  private static IngressFixture ingress;

  @BeforeAll
  static void open() throws Exception {
    ingress = new IngressFixture(IngressFixture.settings(true, 4096));
  }

  @AfterAll
  static void close() {
    ingress.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {5_000, 500_000})
  void compressesLargeResponseIfClientAcceptsGzip(int length) throws Exception {
    String text = "hello ".repeat(length / 6);
    ingress.gateway.replyWith(new Greeting(text));
    HttpClient http2Client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();
    for (HttpClient client : List.of(ingress.client, http2Client)) {
      HttpResponse<byte[]> compressed = send(client, greet().header("Accept-Encoding", "gzip, br"));
      HttpResponse<byte[]> plain = send(client, greet());

      assertThat(compressed.headers().firstValue("Content-Encoding")).contains("gzip");
      assertThat(compressed.body()).hasSizeLessThan(length / 10);
      assertThat(gunzip(compressed.body())).isEqualTo(plain.body()).hasSizeGreaterThan(length - 6);
      assertThat(plain.headers().firstValue("Content-Encoding")).isEmpty();
      for (HttpResponse<byte[]> response : List.of(compressed, plain)) {
        assertThat(response.headers().allValues("Vary")).containsOnlyOnce("Accept-Encoding");
      }
    }
  }

  @Test
  void doesNotCompressSmallResponse() throws Exception {
    ingress.gateway.replyWith(new Greeting("hello"));

    HttpResponse<byte[]> small = send(ingress.client, greet().header("Accept-Encoding", "gzip"));

    assertThat(new String(small.body(), StandardCharsets.UTF_8)).isEqualTo("{\"text\":\"hello\"}");
    assertThat(small.headers().map()).doesNotContainKeys("content-encoding", "vary");
  }

  @Test
  void headMatchesGetAndHttp10ResponseIsUncompressed() throws Exception {
    ingress.gateway.replyWith(new Greeting("hello ".repeat(1000)));
    String[] lines = {" /orders?customer=ann HTTP/1.1", "Host: a", "Accept-Encoding: gzip"};
    String get = exchange("GET" + lines[0], lines[1], lines[2]);
    String head = exchange("HEAD" + lines[0], lines[1], lines[2]);
    String http10 = exchange("GET /orders?customer=ann HTTP/1.0", lines[2]);

    assertThat(head).contains("Content-Encoding: gzip", contentLengthHeader(get));
    assertThat(http10).startsWith("HTTP/1.1 200 ").doesNotContain("Content-Encoding");
  }

  @Test
  void compressedPageHasWeakEtagThatRevalidates() throws Exception {
    HttpResponse<byte[]> page =
        send(
            ingress.client,
            ingress.request("GET", "/openapi.json").header("Accept-Encoding", "gzip"));
    String etag = page.headers().firstValue("ETag").orElseThrow();
    HttpResponse<byte[]> revalidated =
        send(
            ingress.client,
            ingress
                .request("GET", "/openapi.json")
                .header("Accept-Encoding", "gzip")
                .header("If-None-Match", etag));

    assertThat(etag).startsWith("\"").endsWith("-mesh-gzip\"");
    assertThat(revalidated.headers().firstValue("ETag")).contains(etag);
    assertThat(new String(gunzip(page.body()), StandardCharsets.UTF_8)).contains("\"openapi\"");
    assertThat(revalidated.statusCode()).isEqualTo(304);
  }

  @Test
  void compressionCanBeDisabled() throws Exception {
    try (IngressFixture plain =
        new IngressFixture(IngressFixture.withConfig("compression = off"))) {
      HttpResponse<byte[]> page =
          plain.client.send(
              plain.request("GET", "/openapi.json").header("Accept-Encoding", "gzip").build(),
              BodyHandlers.ofByteArray());

      assertThat(page.headers().map()).doesNotContainKeys("content-encoding", "vary");
    }
  }

  @Test
  void acceptsCompressedRequestBodies() throws Exception {
    ingress.gateway.replyWith(new Greeting("x"));
    byte[] json = GREET.getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream deflated = new ByteArrayOutputStream();
    try (DeflaterOutputStream out = new DeflaterOutputStream(deflated)) {
      out.write(json);
    }

    assertThat(post("gzip", gzip(json)).statusCode()).isEqualTo(200);
    assertThat(post("X-GZIP", gzip(json)).statusCode()).isEqualTo(200);
    assertThat(post("deflate", deflated.toByteArray()).statusCode()).isEqualTo(200);
    assertThat(post("identity", json).statusCode()).isEqualTo(200);
    assertThat(ingress.gateway.messages).last().isEqualTo(new Shop.Greet("Ann", null));
  }

  @Test
  void rejectsBodyThatExceedsLimitAfterDecompression() throws Exception {
    String large = "{\"name\":\"" + "a".repeat(3_000_000) + "\"}";

    HttpResponse<String> response = post("gzip", gzip(large.getBytes(StandardCharsets.UTF_8)));

    assertThat(response.statusCode()).isEqualTo(413);
    assertThat(response.body()).contains("exceeds the limit of 4096 bytes", "ingress.max-body");
  }

  @Test
  void rejectsCorruptBodyAndUnsupportedEncoding() throws Exception {
    byte[] json = GREET.getBytes(StandardCharsets.UTF_8);
    byte[] truncated = Arrays.copyOf(gzip(json), 20);

    for (byte[] body : List.of(json, truncated)) {
      HttpResponse<String> response = post("gzip", body);
      assertThat(response.statusCode()).isEqualTo(400);
      assertThat(response.body()).contains("Failed to decompress", "Content-Encoding gzip");
    }
    HttpResponse<String> unknown = post("br", json);
    assertThat(unknown.statusCode()).isEqualTo(415);
    assertThat(unknown.body()).contains("Unsupported Content-Encoding 'br'", "gzip or deflate");
  }

  @Test
  void decompressesRequestStreamsButDoesNotCompressReplyStreams() throws Exception {
    try (IngressFixture feed = new IngressFixture(IngressFixture.settings(), Feed.EXPOSED)) {
      feed.gateway.respondWith(
          message ->
              message instanceof Feed.Add add
                  ? add.items()
                      .runWith(Sink.fold(0L, (sum, item) -> sum + item.value()), feed.system)
                      .thenApply(sum -> new Feed.Sum("a", sum))
                  : CompletableFuture.completedFuture(
                      Source.range(1, 500).map(number -> Feed.Tick.of(number))));
      byte[] lines = "{\"value\":2}\n".repeat(3000).getBytes(StandardCharsets.UTF_8);

      assertThat(upload(feed, gzip(lines)).body()).isEqualTo("{\"name\":\"a\",\"sum\":6000}");
      HttpResponse<String> broken = upload(feed, lines);
      HttpResponse<String> events =
          feed.send(feed.request("GET", "/feeds/a").header("Accept-Encoding", "gzip"));

      assertThat(broken.statusCode()).isEqualTo(400);
      assertThat(broken.body()).contains("Failed to decompress", "Content-Encoding gzip");
      assertThat(events.headers().firstValue("Content-Encoding")).isEmpty();
      assertThat(events.body()).contains("t500").hasSizeGreaterThan(5000);
    }
  }

  private static HttpResponse<String> upload(IngressFixture feed, byte[] body) throws Exception {
    return feed.send(
        HttpRequest.newBuilder(feed.uri("/sums/a"))
            .header("Content-Type", "application/x-ndjson")
            .header("Content-Encoding", "gzip")
            .POST(BodyPublishers.ofByteArray(body)));
  }

  private static HttpRequest.Builder greet() {
    return ingress.post("/shop/greet", GREET);
  }

  private static HttpResponse<String> post(String coding, byte[] body) throws Exception {
    return ingress.send(
        greet().header("Content-Encoding", coding).POST(BodyPublishers.ofByteArray(body)));
  }

  private static HttpResponse<byte[]> send(HttpClient client, HttpRequest.Builder request)
      throws Exception {
    return client.send(request.build(), BodyHandlers.ofByteArray());
  }

  private static String exchange(String... lines) throws Exception {
    try (RawHttp client = new RawHttp(ingress.ingress.port())) {
      return client.send(RawHttp.head(lines)).head();
    }
  }

  private static String contentLengthHeader(String head) {
    return head.lines()
        .filter(line -> line.startsWith("Content-Length:"))
        .findFirst()
        .orElseThrow();
  }

  private static byte[] gzip(byte[] plain) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
      out.write(plain);
    }
    return compressed.toByteArray();
  }

  private static byte[] gunzip(byte[] compressed) throws IOException {
    return new GZIPInputStream(new ByteArrayInputStream(compressed)).readAllBytes();
  }
}
