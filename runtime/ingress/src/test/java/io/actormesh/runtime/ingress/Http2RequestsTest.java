package io.actormesh.runtime.ingress;

import static io.actormesh.runtime.ingress.RawHttp2.END_HEADERS;
import static io.actormesh.runtime.ingress.RawHttp2.END_STREAM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.CapturedLogs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests uncommon forms of HTTP/2 requests at the frame level. */
class Http2RequestsTest {

  private static final int PROTOCOL_ERROR = 1;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final byte[] BODY = "{\"name\":\"Ann\"}".getBytes(StandardCharsets.UTF_8);
  private static final byte[] GREET =
      RawHttp2.head("POST", "/shop/greet", "content-type", "application/json");

  private static IngressFixture ingress;

  @RegisterExtension final CapturedLogs errors = CapturedLogs.errors();

  @BeforeAll
  static void open() throws Exception {
    ingress = new IngressFixture(IngressFixture.settings(true));
  }

  @AfterAll
  static void close() {
    ingress.close();
  }

  @BeforeEach
  void setUp() {
    ingress.gateway.messages.clear();
    ingress.gateway.replyWith(new Shop.Greeting("x"));
  }

  @AfterEach
  void assertNoLeaksOrErrors() {
    await().atMost(TIMEOUT).until(() -> ingress.ingress.connections() == 0);
    await().atMost(TIMEOUT).until(() -> ingress.ingress.inFlight() == 0);
    assertThat(errors.events()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void servesRequestWithTrailers(boolean withContinuation) throws Exception {
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      int stream = client.open(END_HEADERS, GREET);
      client.frame(RawHttp2.DATA, 0, stream, BODY);
      byte[] trailers = RawHttp2.block("x-sum", "1");
      client.frame(
          RawHttp2.HEADERS, END_STREAM | (withContinuation ? 0 : END_HEADERS), stream, trailers);
      if (withContinuation) {
        client.frame(RawHttp2.CONTINUATION, END_HEADERS, stream, RawHttp2.block("x-more", "2"));
      }

      assertThat(client.read(RawHttp2.HEADERS).isOk()).isTrue();
      assertThat(client.read(RawHttp2.DATA).payload().utf8String()).isEqualTo("{\"text\":\"x\"}");
      assertThat(ingress.gateway.messages).containsExactly(new Shop.Greet("Ann", null));
    }
  }

  @Test
  void servesRequestWithTrailersAndNoBody() throws Exception {
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      int stream = client.open(END_HEADERS, RawHttp2.head("GET", "/orders/1"));
      client.frame(
          RawHttp2.HEADERS, END_STREAM | END_HEADERS, stream, RawHttp2.block("x-sum", "1"));

      assertThat(client.read(RawHttp2.HEADERS).stream()).isEqualTo(stream);
    }
  }

  static Stream<byte[]> malformedHeads() {
    return Stream.of(
        RawHttp2.head("POST", "/shop/greet", ":protocol", "x", "x-a", "b"),
        RawHttp2.head("POST", "/shop/greet", ":path", "/"),
        RawHttp2.head("POST", "/shop/greet", "connection", "close"),
        RawHttp2.head("GET", ""),
        RawHttp2.block(":method", "POST", ":path", "/shop/greet"));
  }

  /** Verifies that the server resets only the malformed stream and logs no error. */
  @ParameterizedTest
  @MethodSource("malformedHeads")
  void malformedHeadersResetOnlyTheirStream(byte[] head) throws Exception {
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      int malformed = client.open(END_HEADERS, head);

      RawHttp2.Frame reset = client.read();
      assertThat(reset.type()).isEqualTo(RawHttp2.RESET);
      assertThat(reset.stream()).isEqualTo(malformed);
      assertThat(reset.payload().toByteBuffer().getInt()).isEqualTo(PROTOCOL_ERROR);
      assertThat(ingress.gateway.messages).isEmpty();

      int stream = client.open(END_HEADERS, GREET);
      client.frame(RawHttp2.DATA, END_STREAM, stream, BODY);
      assertThat(client.read(RawHttp2.HEADERS).isOk()).isTrue();
    }
  }
}
