package io.actormesh.runtime.ingress;

import static io.actormesh.runtime.ingress.RawHttp2.CONTINUATION;
import static io.actormesh.runtime.ingress.RawHttp2.DATA;
import static io.actormesh.runtime.ingress.RawHttp2.END_HEADERS;
import static io.actormesh.runtime.ingress.RawHttp2.END_STREAM;
import static io.actormesh.runtime.ingress.RawHttp2.GO_AWAY;
import static io.actormesh.runtime.ingress.RawHttp2.HEADERS;
import static io.actormesh.runtime.ingress.RawHttp2.PING;
import static io.actormesh.runtime.ingress.RawHttp2.RESET;
import static io.actormesh.runtime.ingress.RawHttp2.SETTINGS;
import static io.actormesh.runtime.ingress.RawHttp2.WINDOW_UPDATE;
import static io.actormesh.runtime.ingress.RawHttp2.bytes;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.ingress.connection.ConnectionLimits;
import io.actormesh.runtime.ingress.http.FrameFault;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.test.CapturedLogs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the ingress closes abusive HTTP/2 connections while it continues to serve well-behaved
 * clients.
 */
@Tag("full")
class Http2FloodsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int PRIORITY = 2;
  private static final int UNKNOWN = 0x42;
  private static final int PADDED = 8;
  private static final int MAX_FRAMES = 20_000;

  /**
   * A generous estimate of the number of bytes that the kernel can buffer for a connection that is
   * not being read.
   */
  private static final long MAX_BUFFERED_BYTES = 24 << 20;

  private static final byte[] EMPTY = {};
  private static final byte[] GET = RawHttp2.head("GET", "/orders/1");

  private static IngressFixture ingress;
  private static long initialHeap;

  @RegisterExtension final CapturedLogs errors = CapturedLogs.errors();

  @BeforeAll
  static void open() throws Exception {
    ingress = new IngressFixture(shortTimeoutSettings());
    ingress.gateway.replyWith(new Shop.Order(1, List.of()));
    assertThat(ingress.send(ingress.request("GET", "/orders/1")).statusCode()).isEqualTo(200);
    initialHeap = usedHeap();
  }

  @AfterAll
  static void close() {
    ingress.gateway.messages.clear();
    ingress.gateway.options.clear();
    long heapGrowth = usedHeap() - initialHeap;
    ingress.close();
    assertThat(heapGrowth).isLessThan(32 << 20);
  }

  @BeforeEach
  void setUp() {
    ingress.observer.abortReasons.clear();
    ingress.gateway.messages.clear();
    ingress.gateway.replyWith(new Shop.Order(1, List.of()));
  }

  @AfterEach
  void assertNoLeaksOrErrors() {
    await().atMost(TIMEOUT).until(() -> ingress.ingress.connections() == 0);
    await().atMost(TIMEOUT).until(() -> ingress.ingress.inFlight() == 0);
    assertThat(errors.events()).isEmpty();
  }

  static Stream<Arguments> attacks() {
    return Stream.of(
        attack("flood", "pings", n -> bytes(PING, 0, 0, new byte[8])),
        attack("flood", "unsolicited ping acknowledgments", n -> bytes(PING, 1, 0, new byte[8])),
        attack("flood", "settings", n -> bytes(SETTINGS, 0, 0, EMPTY)),
        attack(
            "flood",
            "settings that change the window size",
            n -> bytes(SETTINGS, 0, 0, initialWindowSetting(n))),
        attack("flood", "priorities", n -> bytes(PRIORITY, 0, 2 * n + 1, new byte[5])),
        attack("flood", "window updates", n -> bytes(WINDOW_UPDATE, 0, 0, int32(1))),
        attack("flood", "unknown frames", n -> bytes(UNKNOWN, 0, 0, EMPTY)),
        attack("flood", "rapid resets", Http2FloodsTest::openAndReset),
        attack(
            "flood",
            "streams beyond the limit",
            n -> bytes(HEADERS, END_HEADERS, streamId(n), GET)),
        attack("flood", "empty data", n -> upload(n, bytes(DATA, 0, 1, EMPTY))),
        attack("flood", "empty continuations", n -> upload(n, 0, bytes(CONTINUATION, 0, 1, EMPTY))),
        attack(
            "header-block",
            "continuations",
            n -> upload(n, 0, bytes(CONTINUATION, 0, 1, new byte[16_000]))),
        attack(
            "frame-size",
            "16 MiB frame",
            n -> frameThenFiller(n, RawHttp2.head(0xffffff, DATA, 0, 1))),
        attack(
            "frame-size",
            "truncated WINDOW_UPDATE",
            n -> frameThenFiller(n, bytes(WINDOW_UPDATE, 0, 0, new byte[3]))),
        attack(
            "frame-size",
            "padded frame without payload",
            n -> frameThenFiller(n, bytes(HEADERS, PADDED, 1, EMPTY))),
        attack(
            "frame-size",
            "truncated GOAWAY",
            n -> frameThenFiller(n, bytes(GO_AWAY, 0, 0, new byte[7]))),
        attack("protocol", "PUSH_PROMISE from the client", n -> bytes(5, 0, 1, new byte[8])),
        attack("protocol", "DATA on stream 0", n -> bytes(DATA, 0, 0, new byte[8])));
  }

  @ParameterizedTest(name = "{1}: {0}")
  @MethodSource("attacks")
  void closesAbusiveConnectionAndServesOtherClients(
      String reason, String description, IntFunction<byte[]> frames) throws Exception {
    AtomicBoolean stopped = new AtomicBoolean();
    CompletableFuture<Integer> others =
        CompletableFuture.supplyAsync(() -> sendRequestsUntil(stopped));
    try (RawHttp2 attacker = new RawHttp2(ingress.ingress.port())) {
      long sent = flood(attacker, frames);

      await().atMost(TIMEOUT).until(() -> ingress.observer.abortReasons.size() == 1);
      assertThat(ingress.observer.abortReasons).as(description).containsExactly(reason);
      assertThat(sent).isLessThan(MAX_BUFFERED_BYTES);
    } finally {
      stopped.set(true);
    }
    assertThat(others.get(20, SECONDS)).isPositive();
  }

  /**
   * Sends as many control frames per response as real clients do. The connection must stay open,
   * although the total is several times the burst limit for control frames.
   */
  @Test
  void allowsWindowUpdatesAndPingsInProportionToResponses() throws Exception {
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      for (int i = 0; i < 1000; i++) {
        int stream = client.get("/orders/1");
        assertThat(client.read(DATA).stream()).isEqualTo(stream);
        client.frame(WINDOW_UPDATE, 0, 0, int32(20));
        client.frame(WINDOW_UPDATE, 0, stream, int32(20));
        client.frame(PING, 0, 0, new byte[8]);
      }
      assertThat(ingress.observer.abortReasons).isEmpty();
    }
  }

  @Test
  void goAwayReportsErrorCodeAndLastStream() throws Exception {
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      int acceptedStream = client.get("/orders/1");
      assertThat(client.read(HEADERS).isOk()).isTrue();
      client.write(bytes(WINDOW_UPDATE, 0, 0, new byte[3]));

      RawHttp2.Frame goAway = client.read(GO_AWAY);
      assertThat(goAway.lastStream()).isEqualTo(acceptedStream);
      assertThat(goAway.error()).isEqualTo(FrameFault.FRAME_SIZE.error());
    }
  }

  /** Sends an HPACK bomb: 16,000 one-byte references to a 100-byte header in the dynamic table. */
  @Test
  void rejectsHeadersThatDecompressToMegabytes() throws Exception {
    ByteArrayOutputStream block = new ByteArrayOutputStream();
    block.writeBytes(GET);
    byte[] stored = RawHttp2.block("x-a", "b".repeat(100));
    stored[0] = 0x40;
    block.writeBytes(stored);
    byte[] references = new byte[16_000];
    Arrays.fill(references, (byte) (0x80 | 62));
    block.writeBytes(references);
    try (RawHttp2 attacker = new RawHttp2(ingress.ingress.port())) {
      attacker.open(END_HEADERS | END_STREAM, block.toByteArray());

      assertThat(attacker.read(HEADERS).isOk()).isFalse();
      assertThat(isServingRequests()).isTrue();
      assertThat(ingress.gateway.messages).hasSize(1);
    }
  }

  @Test
  void limitsResponsesForZeroWindowClientAndDisconnectsIt() throws Exception {
    try (RawHttp2 attacker = new RawHttp2(ingress.ingress.port())) {
      attacker.frame(SETTINGS, 0, 0, initialWindowSetting(0));
      for (int i = 0; i < 400; i++) {
        attacker.get("/orders/1");
      }
      await().atMost(TIMEOUT).until(() -> ingress.gateway.messages.size() >= 200);
      assertThat(isServingRequests()).isTrue();
      await().atMost(TIMEOUT).until(() -> ingress.ingress.connections() <= 1);

      assertThat(ingress.gateway.messages).hasSizeLessThanOrEqualTo(259);
    }
  }

  @Test
  void timesOutBodiesThatNeverArrive() throws Exception {
    try (RawHttp2 attacker = new RawHttp2(ingress.ingress.port())) {
      byte[] head = RawHttp2.head("POST", "/shop/greet", "content-type", "application/json");
      for (int i = 0; i < 80; i++) {
        attacker.open(END_HEADERS, head);
      }
      await().atMost(TIMEOUT).until(() -> ingress.reservedForBodies() > 0);
      assertThat(isServingRequests()).isTrue();
      for (int i = 0; i < 80; i++) {
        assertThat(attacker.read(HEADERS).isOk()).isFalse();
      }
    }
  }

  /**
   * Sends frames without reading until the connection is closed, and returns the number of bytes
   * sent.
   */
  private static long flood(RawHttp2 attacker, IntFunction<byte[]> frames) {
    long sent = 0;
    try {
      for (int n = 0; n < MAX_FRAMES && ingress.observer.abortReasons.isEmpty(); n++) {
        byte[] frame = frames.apply(n);
        attacker.write(frame);
        sent += frame.length;
      }
    } catch (IOException closed) {
      // The server is expected to close the connection.
    }
    return sent;
  }

  /**
   * Sends requests sequentially, like a well-behaved client, until {@code stopped} is set. Returns
   * the number of responses.
   */
  private static int sendRequestsUntil(AtomicBoolean stopped) {
    int responses = 0;
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      do {
        client.get("/orders/1");
        assertThat(client.read(HEADERS).isOk()).isTrue();
        assertThat(client.read(DATA).payload().utf8String()).contains("\"id\":1");
        responses++;
      } while (!stopped.get());
      return responses;
    } catch (IOException failure) {
      throw new AssertionError("A request of a well-behaved client failed", failure);
    }
  }

  private static boolean isServingRequests() {
    return sendRequestsUntil(new AtomicBoolean(true)) == 1;
  }

  private static Arguments attack(String reason, String description, IntFunction<byte[]> frames) {
    return Arguments.of(reason, description, frames);
  }

  private static int streamId(int n) {
    return 2 * n + 1;
  }

  private static byte[] openAndReset(int n) {
    return concat(
        bytes(HEADERS, END_HEADERS | END_STREAM, streamId(n), GET),
        bytes(RESET, 0, streamId(n), int32(8)));
  }

  /**
   * Returns frame {@code n} of a flood. The first frame is a HEADERS frame that opens stream 1, and
   * all later frames are {@code frame}.
   */
  private static byte[] upload(int n, byte[] frame) {
    return upload(n, END_HEADERS, frame);
  }

  private static byte[] upload(int n, int flags, byte[] frame) {
    return n == 0 ? bytes(HEADERS, flags, 1, GET) : frame;
  }

  /**
   * Returns write {@code n} of a flood. The first write is {@code frame}, and all later writes are
   * filler bytes that could be its payload.
   */
  private static byte[] frameThenFiller(int n, byte[] frame) {
    return n == 0 ? frame : new byte[1 << 14];
  }

  private static byte[] int32(int value) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
  }

  private static byte[] initialWindowSetting(int size) {
    return ByteBuffer.allocate(6).putShort((short) 4).putInt(size).array();
  }

  private static byte[] concat(byte[] one, byte[] other) {
    return ByteBuffer.allocate(one.length + other.length).put(one).put(other).array();
  }

  private static long usedHeap() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static IngressSettings shortTimeoutSettings() {
    IngressSettings s = IngressFixture.settings(true);
    return new IngressSettings(
        s.listener(),
        new IngressSettings.Requests(
            s.requests().maxInFlight(),
            s.requests().maxBody(),
            Duration.ofMillis(500),
            Duration.ofMillis(900),
            s.requests().maxDeadline(),
            s.requests().acceptPriority()),
        new ConnectionLimits(
            s.connections().max(),
            s.connections().headTimeout(),
            Duration.ofMillis(1000),
            32 << 20),
        s.drain(),
        s.stream(),
        s.security(),
        s.api(),
        IngressFixture.HTTP);
  }
}
