package io.actormesh.runtime.ingress;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the ingress produces few or no elements for streams that the client does not read. */
class UnreadResponsesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /**
   * A timeout that is well below the ingress's own timeout for unread streams, so that a test
   * cannot pass merely because that timeout expired.
   */
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(8);

  private static final byte[] GET = RawHttp2.head("GET", "/feeds/a");
  private static final String TEXT = "x".repeat(1000);

  private final AtomicInteger produced = new AtomicInteger();
  private final AtomicInteger stopped = new AtomicInteger();
  private IngressFixture ingress;

  @BeforeEach
  void open() throws Exception {
    ingress = new IngressFixture(IngressFixture.settings(true), Feed.EXPOSED);
    ingress.gateway.replyWith(countingSource());
  }

  @AfterEach
  void close() {
    ingress.close();
  }

  @Test
  void producesNoElementsIfStreamIsResetBeforeReply() throws Exception {
    List<CompletableFuture<Object>> calls = new CopyOnWriteArrayList<>();
    ingress.gateway.respondWith(message -> addPendingCall(calls));
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      for (int i = 0; i < 100; i++) {
        int stream = 2 * i + 1;
        byte[] get = RawHttp2.bytes(RawHttp2.HEADERS, 5, stream, GET);
        byte[] reset = RawHttp2.bytes(RawHttp2.RESET, 0, stream, int32(8));
        client.write(ByteBuffer.allocate(get.length + reset.length).put(get).put(reset).array());
      }
      // The server processes frames in order, so it handles all resets before this ping.
      client.frame(RawHttp2.PING, 0, 0, new byte[8]);
      await().atMost(TIMEOUT).until(() -> calls.size() == 100);
      calls.forEach(call -> call.complete(countingSource()));

      await().atMost(SHORT_TIMEOUT).until(() -> stopped.get() == 100);
      assertThat(ingress.ingress.openStreams()).isZero();
    }
    assertThat(produced).hasValue(0);
  }

  @Test
  void producesFewElementsIfClientDisconnectsBeforeReply() throws Exception {
    List<CompletableFuture<Object>> calls = new CopyOnWriteArrayList<>();
    ingress.gateway.respondWith(message -> addPendingCall(calls));
    List<RawHttp> clients = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      clients.add(
          new RawHttp(ingress.ingress.port())
              .send(RawHttp.head("GET /feeds/a HTTP/1.1", "Host: a")));
    }
    await().atMost(TIMEOUT).until(() -> calls.size() == 20);
    for (RawHttp client : clients) {
      client.reset();
    }
    await().atMost(TIMEOUT).until(() -> ingress.ingress.connections() == 0);
    calls.forEach(call -> call.complete(countingSource()));

    await().atMost(SHORT_TIMEOUT).until(() -> stopped.get() == 20);
    assertThat(ingress.ingress.openStreams()).isZero();
    // Each stream may produce a few elements, because it is canceled only shortly after its socket
    // is closed.
    assertThat(produced.get()).isLessThanOrEqualTo(20 * 64);
  }

  @Test
  void producesFewElementsIfClientDoesNotRead() throws Exception {
    byte[] noWindow = ByteBuffer.allocate(6).putShort((short) 4).putInt(0).array();
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      client.frame(RawHttp2.SETTINGS, 0, 0, noWindow);
      client.get("/feeds/a");
      assertThat(client.read(RawHttp2.HEADERS).isOk()).isTrue();

      await().during(300, MILLISECONDS).until(() -> produced.get() <= 64);
    }
    await().atMost(TIMEOUT).until(() -> stopped.get() == 1);
  }

  @Test
  void unreadUploadDoesNotBlockOtherStreamsOfConnection() throws Exception {
    CompletableFuture<Object> never = new CompletableFuture<>();
    ingress.gateway.respondWith(
        message ->
            ((Feed.Add) message).name().equals("a")
                ? never
                : CompletableFuture.completedFuture(new Feed.Sum("b", 1)));
    byte[] lines = "{\"value\":1}\n".repeat(1300).getBytes(StandardCharsets.US_ASCII);
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      int unread = client.open(RawHttp2.END_HEADERS, upload("/sums/a"));
      // Send more data than the default flow-control window of the connection allows.
      for (int i = 0; i < 10; i++) {
        client.frame(RawHttp2.DATA, 0, unread, lines);
      }
      int other = client.open(RawHttp2.END_HEADERS, upload("/sums/b"));
      client.frame(RawHttp2.DATA, RawHttp2.END_STREAM, other, lines);

      RawHttp2.Frame response = client.read(RawHttp2.HEADERS);
      assertThat(response.isOk()).isTrue();
      assertThat(response.stream()).isEqualTo(other);
    }
  }

  private static byte[] upload(String path) {
    return RawHttp2.head("POST", path, "content-type", "application/x-ndjson");
  }

  @Test
  void completedStreamIsGarbageCollected() throws Exception {
    WeakReference<Object> reference = new WeakReference<>(replyOnce());

    assertThat(ingress.send(ingress.request("GET", "/feeds/a")).body()).contains("\"number\":1,");

    ingress.gateway.replyWith(Source.empty());
    // One collection of a shared JVM can take seconds, so the limit is a number of collections.
    AtomicInteger collections = new AtomicInteger();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              System.gc();
              return reference.get() == null || collections.incrementAndGet() == 30;
            });
    assertThat(reference.get()).isNull();
  }

  /**
   * Makes the gateway reply with a one-element stream, and returns a large object that only this
   * stream references.
   */
  private Object replyOnce() {
    byte[] large = new byte[1 << 20];
    ingress.gateway.replyWith(Source.single(1).map(number -> Feed.Tick.of(number + large[0])));
    return large;
  }

  private static CompletableFuture<Object> addPendingCall(List<CompletableFuture<Object>> calls) {
    CompletableFuture<Object> call = new CompletableFuture<>();
    calls.add(call);
    return call;
  }

  private Source<Feed.Tick, NotUsed> countingSource() {
    return Source.repeat(TEXT)
        .map(text -> new Feed.Tick(produced.incrementAndGet(), text, java.util.Optional.empty()))
        .watchTermination(
            (none, end) -> {
              end.whenComplete((done, failure) -> stopped.incrementAndGet());
              return none;
            });
  }

  private static byte[] int32(int value) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
  }
}
