package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.Instant;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionalRequestsTest {
  private static final Instant CHANGED = Instant.parse("2026-05-04T10:00:00.5Z");
  private static final String DATE = "Mon, 04 May 2026 10:00:00 GMT";

  private static IngressFixture ingress;

  @BeforeAll
  static void start() throws Exception {
    ingress =
        new IngressFixture(IngressFixture.withConfig("max-response = 4 KiB"), Documents.EXPOSED);
  }

  @AfterAll
  static void stop() {
    ingress.close();
  }

  @BeforeEach
  void reset() {
    ingress.gateway.messages.clear();
    ingress.gateway.replyWith(Done.done());
  }

  private static void assertAccepted(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
  }

  private static <T> T received(Class<T> type) {
    assertThat(ingress.gateway.messages).hasSize(1);
    return type.cast(ingress.gateway.messages.get(0));
  }

  private static HttpResponse<String> read(String... headers) throws Exception {
    ingress.gateway.replyWith(
        new Documents.Document("a", "text/plain", 7, CHANGED, "x".repeat(3000), new byte[0]));
    return ingress.send(ingress.request("GET", "/texts/a").headers(headers));
  }

  @Test
  void tagOfACompressedResponseReachesTheServiceAsIssued() throws Exception {
    HttpResponse<String> compressed = read("Accept-Encoding", "gzip");
    assertThat(compressed.headers().firstValue("Content-Encoding")).hasValue("gzip");
    String tag = compressed.headers().firstValue("ETag").orElseThrow();

    HttpResponse<String> cached = read("Accept-Encoding", "gzip", "If-None-Match", tag);
    assertThat(cached.statusCode()).isEqualTo(304);
    assertThat(cached.headers().firstValue("ETag")).hasValue(tag);

    reset();
    assertAccepted(ingress.send(ingress.request("POST", "/texts/a:touch").header("If-Match", tag)));
    assertThat(received(Documents.Update.class).version()).isEqualTo("\"7\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "If-None-Match | \"7\" | 304",
        "If-None-Match | W/\"7\" | 304",
        "If-None-Match | \"a,b\", \"7\" | 304",
        "If-None-Match | * | 304",
        "If-None-Match | \"6\" | 200",
        "If-Modified-Since | " + DATE + " | 304",
        "If-Modified-Since | Monday, 04-May-26 10:00:00 GMT | 304",
        "If-Modified-Since | Mon, 04 May 2026 09:59:59 GMT | 200",
        "If-Modified-Since | yesterday | 200",
        "If-Match | \"7\" | 200",
        "If-Match | W/\"7\" | 412",
        "If-Unmodified-Since | Mon, 04 May 2026 09:59:59 GMT | 412"
      })
  void preconditionDecidesTheStatus(String header, String value, int status) throws Exception {
    HttpResponse<String> response = read(header, value);
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).hasSize(status == 200 ? 3000 : 0);
  }

  @Test
  void bodyOfAnUnmodifiedReplyIsNotEncoded() throws Exception {
    // Encoding this text would exceed max-response.
    ingress.gateway.replyWith(
        new Documents.Document("a", "text/plain", 7, CHANGED, "x".repeat(5000), new byte[0]));

    assertThat(ingress.send(ingress.request("GET", "/texts/a")).statusCode()).isEqualTo(502);
    assertThat(
            ingress
                .send(ingress.request("GET", "/texts/a").header("If-None-Match", "\"7\""))
                .statusCode())
        .isEqualTo(304);
  }

  @Test
  void tagTakesPrecedenceOverTheDate() throws Exception {
    assertThat(read("If-None-Match", "\"6\"", "If-Modified-Since", DATE).statusCode())
        .isEqualTo(200);
  }

  @Test
  void datesInHeadersAreHttpDates() throws Exception {
    assertThat(read("Accept", "*/*").headers().firstValue("Last-Modified")).hasValue(DATE);
    reset();
    assertAccepted(
        ingress.send(ingress.request("GET", "/changes").header("If-Modified-Since", DATE)));
    assertThat(received(Documents.Changes.class).since()).hasValue(CHANGED.minusMillis(500));
  }
}
