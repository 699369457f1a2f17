package io.actormesh.runtime.ingress;

import static io.actormesh.runtime.ingress.RawHttp2.END_STREAM;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that batched HTTP/2 responses share flow control and HPACK state with other responses. */
class Http2ResponsesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int DEFAULT_WINDOW = 65_535;
  private static final int JSON_OVERHEAD = "{\"text\":\"\"}".length();

  private static IngressFixture ingress;
  private final List<CompletableFuture<Object>> replies = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void open() throws Exception {
    ingress = new IngressFixture(IngressFixture.settings(true));
  }

  @AfterAll
  static void close() {
    ingress.close();
  }

  @BeforeEach
  void deferReplies() {
    ingress.gateway.respondWith(
        message -> {
          CompletableFuture<Object> reply = new CompletableFuture<>();
          replies.add(reply);
          return reply;
        });
  }

  @AfterEach
  void assertNoLeaks() {
    await().atMost(TIMEOUT).until(() -> ingress.ingress.connections() == 0);
    await().atMost(TIMEOUT).until(() -> ingress.ingress.inFlight() == 0);
  }

  @Test
  void smallResponsesStopAtTheConnectionWindow() throws Exception {
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      for (int i = 0; i < 20; i++) {
        greet(client);
        reply(i, 4000);
      }
      int received = 0;
      while (received < DEFAULT_WINDOW) {
        received += client.read(RawHttp2.DATA).payload().size();
      }
      assertThat(received).isEqualTo(DEFAULT_WINDOW);

      client.frame(RawHttp2.WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(20_000).array());
      while (received < 20 * 4000) {
        received += client.read(RawHttp2.DATA).payload().size();
      }
      assertThat(received).isEqualTo(20 * 4000);
    }
  }

  @Test
  void smallResponseStopsAtTheStreamWindow() throws Exception {
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      setStreamWindow(client, 60);
      int stream = greet(client);
      reply(0, 100);
      assertThat(client.read(RawHttp2.DATA).payload().size()).isEqualTo(60);

      client.frame(RawHttp2.WINDOW_UPDATE, 0, stream, ByteBuffer.allocate(4).putInt(40).array());
      RawHttp2.Frame rest = client.read(RawHttp2.DATA);
      assertThat(rest.payload().size()).isEqualTo(40);
      assertThat(rest.flags()).isEqualTo(END_STREAM);
    }
  }

  @Test
  void headersOfAlternatingSmallAndLargeResponsesCanBeDecoded() throws Exception {
    int count = 40;
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      for (int i = 0; i < count; i++) {
        greet(client);
        awaitCalls(i + 1);
      }
      for (int i = 0; i < count; i++) {
        reply(i, size(i));
      }

      DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder();
      for (int i = 0; i < count; i++) {
        RawHttp2.Frame frame = client.read(RawHttp2.HEADERS);
        Http2Headers headers =
            decoder.decodeHeaders(
                frame.stream(), Unpooled.wrappedBuffer(frame.payload().toArray()));
        assertThat(headers.getInt("content-length")).isEqualTo(size(frame.stream() / 2));
        assertThat(headers.get("content-type")).hasToString("application/json");
      }
    }
  }

  @CanIgnoreReturnValue
  private static int greet(RawHttp2 client) throws IOException {
    int stream =
        client.open(
            RawHttp2.END_HEADERS,
            RawHttp2.head("POST", "/shop/greet", "content-type", "application/json"));
    client.frame(RawHttp2.DATA, END_STREAM, stream, "{\"name\":\"Ann\"}".getBytes(UTF_8));
    return stream;
  }

  private static void setStreamWindow(RawHttp2 client, int bytes) throws IOException {
    client.frame(
        RawHttp2.SETTINGS, 0, 0, ByteBuffer.allocate(6).putShort((short) 4).putInt(bytes).array());
  }

  /** Returns sizes that repeat, so that header blocks refer to earlier entries of the table. */
  private static int size(int index) {
    return (index % 2 == 0 ? 100 : 10_000) + index / 4;
  }

  private void reply(int index, int bytes) {
    awaitCalls(index + 1);
    replies.get(index).complete(new Shop.Greeting("x".repeat(bytes - JSON_OVERHEAD)));
  }

  private void awaitCalls(int count) {
    if (replies.size() < count) {
      await()
          .pollInterval(Duration.ofMillis(2))
          .atMost(TIMEOUT)
          .until(() -> replies.size() >= count);
    }
  }
}
