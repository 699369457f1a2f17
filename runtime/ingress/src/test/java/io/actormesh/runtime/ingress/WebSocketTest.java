package io.actormesh.runtime.ingress;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.actormesh.test.CapturedLogs;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class WebSocketTest {

  private IngressFixture ingress;

  @BeforeEach
  void open() throws Exception {
    StreamSettings streams =
        new StreamSettings(
            2,
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            1000,
            Duration.ofSeconds(30),
            Duration.ofMillis(200),
            Duration.ofMillis(300));
    ingress = new IngressFixture(IngressFixture.settings(streams, true), Feed.EXPOSED);
  }

  @AfterEach
  void close() {
    ingress.close();
  }

  @Test
  void sendsOneMessagePerElementAndClosesNormally() throws Exception {
    ingress.gateway.replyWith(ticks(1, 3));

    WebSocketClient declared = WebSocketClient.open(ingress, "/feeds/a");
    assertThat(declared.awaitClose()).isEqualTo(1000);
    ingress.gateway.replyWith(ticks(1, 1));
    WebSocketClient conventional = WebSocketClient.open(ingress, "/feed/watch?id=b&after=7");
    assertThat(conventional.awaitClose()).isEqualTo(1000);

    assertThat(declared.texts)
        .containsExactly(
            "{\"number\":1,\"text\":\"t1\"}",
            "{\"number\":2,\"text\":\"t2\"}",
            "{\"number\":3,\"text\":\"t3\"}");
    assertThat(conventional.texts).hasSize(1);
    assertThat(ingress.gateway.messages)
        .containsExactly(
            new Feed.Watch("a", Optional.empty(), null),
            new Feed.Watch("b", Optional.of(7L), null));
    assertThat(ingress.observer.sent).hasValue(4);
    assertThat(ingress.observer.completedRequests)
        .containsExactly("GET /feeds/{id} 101", "POST /feed/watch 101");
    awaitStreamClosed("GET /feeds/{id} completed");
    awaitStreamClosed("POST /feed/watch completed");
    assertThat(ingress.ingress.inFlight()).isZero();
  }

  @Test
  void bindsLastEventIdHeaderToMessage() throws Exception {
    ingress.gateway.replyWith(ticks(1, 1));

    WebSocketClient resumed =
        WebSocketClient.open(ingress, "/feeds/a?after=3", "Last-Event-ID", "41");

    assertThat(resumed.awaitClose()).isEqualTo(1000);
    assertThat(ingress.gateway.messages)
        .containsExactly(new Feed.Watch("a", Optional.of(41L), null));
    assertThat(rejectionStatus("/feeds/a", "Last-Event-ID", "x")).isEqualTo(400);
  }

  @Test
  void emptyMessageEndsRequestStreamAndReplyIsOneMessage() throws Exception {
    ingress.gateway.respondWith(message -> sum((Feed.Add) message));

    WebSocketClient client = WebSocketClient.open(ingress, "/sums/a");
    client.send("{\"value\":1}");
    client.socket.sendText("{\"val", false).get(20, SECONDS);
    client.socket.sendText("ue\":2}", true).get(20, SECONDS);
    client.send("");

    assertThat(client.next()).isEqualTo("{\"name\":\"a\",\"sum\":3}");
    assertThat(client.awaitClose()).isEqualTo(1000);
    assertThat(ingress.observer.received).hasValue(2);
    awaitStreamClosed("POST /sums/{name} completed");
    assertThat(ingress.ingress.inFlight()).isZero();
  }

  @Test
  void supportsBidirectionalStreaming() throws Exception {
    ingress.gateway.respondWith(WebSocketTest::echo);

    WebSocketClient client = WebSocketClient.open(ingress, "/talks/a");
    for (int i = 1; i <= 3; i++) {
      client.send("{\"value\":" + i + "}");
      assertThat(client.next()).isEqualTo("{\"number\":" + i + ",\"text\":\"t" + i + "\"}");
    }
    client.send("");

    assertThat(client.awaitClose()).isEqualTo(1000);
    awaitStreamClosed("POST /talks/{room} completed");
  }

  @Test
  void reportsNumberAndJsonPathOfInvalidMessage() throws Exception {
    ingress.gateway.respondWith(WebSocketTest::echo);

    WebSocketClient client = WebSocketClient.open(ingress, "/talks/a");
    client.send("{\"value\":1}");
    assertThat(client.next()).contains("\"number\":1");
    client.send("{\"value\":\"x\"}");

    assertThat(client.next())
        .startsWith("{\"mesh:problem\":{")
        .contains("\"detail\":\"Message 2: $.value: expected ")
        .contains("\"path\":\"$.value\"")
        .contains("\"requestId\":\"r1\"");
    assertThat(client.awaitClose()).isEqualTo(1007);
    awaitStreamClosed("POST /talks/{room} invalid");
  }

  @Test
  void rejectsOversizedMessageInSingleOrMultipleFrames() throws Exception {
    ingress.gateway.respondWith(message -> sum((Feed.Add) message));

    WebSocketClient singleFrame = WebSocketClient.open(ingress, "/sums/a");
    singleFrame.send(" ".repeat(1001));
    assertThat(singleFrame.next())
        .contains("MESH-BODY-TOO-LARGE")
        .contains("Message 1 exceeds the limit");
    assertThat(singleFrame.awaitClose()).isEqualTo(1009);

    WebSocketClient fragmented = WebSocketClient.open(ingress, "/sums/a");
    fragmented.send("{\"value\":1}");
    for (int i = 0; i < 3; i++) {
      fragmented.socket.sendText(" ".repeat(500), false).get(20, SECONDS);
    }
    assertThat(fragmented.next())
        .contains("Message 2 exceeds the limit of 1000 bytes", "\"started\":\"maybe\"");
    assertThat(fragmented.awaitClose()).isEqualTo(1009);
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(
            () ->
                assertThat(ingress.observer.closedStreams)
                    .containsExactly("POST /sums/{name} invalid", "POST /sums/{name} invalid"));
  }

  @Test
  void rejectsBinaryMessages() throws Exception {
    ingress.gateway.respondWith(message -> sum((Feed.Add) message));

    WebSocketClient client = WebSocketClient.open(ingress, "/sums/a");
    client.socket.sendBinary(ByteBuffer.wrap(new byte[] {1}), true).get(20, SECONDS);

    assertThat(client.next()).contains("Message 1 is binary");
    assertThat(client.awaitClose()).isEqualTo(1003);
  }

  @Test
  void rejectsMessagesIfOperationHasNoRequestStream() throws Exception {
    ingress.gateway.replyWith(Source.maybe());

    WebSocketClient client = WebSocketClient.open(ingress, "/feeds/a");
    client.send("");
    client.send("{}");

    assertThat(client.next()).contains("Message 2 is not allowed");
    assertThat(client.awaitClose()).isEqualTo(1003);
  }

  @Test
  void rejectsCrossOriginHandshakeWithoutCallingService() throws Exception {
    assertThat(rejectionStatus("/feeds/a", "Origin", "https://evil.example")).isEqualTo(403);
    assertThat(rejectionStatus("/sums/a", "Origin", "https://evil.example")).isEqualTo(403);
    assertThat(ingress.gateway.messages).isEmpty();
    assertThat(ingress.ingress.openStreams()).isZero();

    ingress.gateway.replyWith(ticks(1, 1));
    String sameOrigin = "http://127.0.0.1:" + ingress.ingress.port();
    assertThat(WebSocketClient.open(ingress, "/feeds/a", "Origin", sameOrigin).awaitClose())
        .isEqualTo(1000);
  }

  @Test
  void failedCallIsReportedBeforeUpgrade() throws Exception {
    ingress.gateway.failWith(
        MeshFailure.of(FailureDetail.of(FailureCode.NO_ROUTE, "feed", "watch", "No endpoints.")));

    assertThat(rejectionStatus("/feeds/a", "X", "y")).isEqualTo(503);
    assertThat(ingress.ingress.openStreams()).isZero();
    assertThat(ingress.observer.closedStreams).containsExactly("GET /feeds/{id} refused");
  }

  @Test
  void failedCallWithRequestStreamIsReportedAfterUpgrade() throws Exception {
    ingress.gateway.failWith(
        MeshFailure.of(FailureDetail.of(FailureCode.NO_ROUTE, "feed", "add", "No endpoints.")));

    WebSocketClient client = WebSocketClient.open(ingress, "/sums/a");

    assertThat(client.next()).contains("{\"mesh:problem\":").contains("MESH-NO-ROUTE");
    assertThat(client.awaitClose()).isEqualTo(1011);
    awaitStreamClosed("POST /sums/{name} failed");
  }

  @Test
  void failedStreamSendsProblemAsLastMessage() throws Exception {
    ingress.gateway.replyWith(
        ticks(1, 3)
            .map(
                tick -> {
                  if (((Feed.Tick) tick).number() == 3) {
                    throw new IllegalStateException("password is 123");
                  }
                  return tick;
                }));

    try (CapturedLogs errors = CapturedLogs.errors().start()) {
      WebSocketClient client = WebSocketClient.open(ingress, "/feeds/a");

      assertThat(client.awaitClose()).isEqualTo(1011);
      assertThat(client.texts).hasSize(3).last().asString().contains("MESH-SERVICE-FAILED");
      assertThat(client.texts.toString()).doesNotContain("123");
      awaitStreamClosed("GET /feeds/{id} failed");
      assertThat(errors.messages(Level.ERROR)).isEmpty();
    }
  }

  @Test
  void clientCloseOrAbortCancelsProducer() throws Exception {
    for (boolean graceful : new boolean[] {true, false}) {
      CompletableFuture<Object> stopped = new CompletableFuture<>();
      ingress.gateway.replyWith(
          Source.maybe()
              .watchTermination(
                  (value, end) -> {
                    end.whenComplete((done, failure) -> stopped.complete(true));
                    return NotUsed.getInstance();
                  }));
      WebSocketClient client = WebSocketClient.open(ingress, "/feeds/a");
      if (graceful) {
        client.socket.sendClose(1000, "").get(20, SECONDS);
      } else {
        client.socket.abort();
      }
      assertThat(stopped.get(20, SECONDS)).isEqualTo(true);
    }
    await().atMost(Duration.ofSeconds(20)).until(() -> ingress.ingress.openStreams() == 0);
    assertThat(ingress.observer.closedStreams)
        .containsExactly("GET /feeds/{id} cancelled", "GET /feeds/{id} cancelled");
  }

  @Test
  void closeBeforeEmptyMessageFailsRequestStream() throws Exception {
    CompletableFuture<Object> read = new CompletableFuture<>();
    CompletableFuture<Object> reply = new CompletableFuture<>();
    ingress.gateway.respondWith(
        message -> {
          ((Feed.Add) message)
              .items()
              .runWith(Sink.ignore(), ingress.system)
              .whenComplete((done, failure) -> read.complete(failure == null ? "whole" : "broken"));
          return reply;
        });

    WebSocketClient client = WebSocketClient.open(ingress, "/sums/a");
    client.send("{\"value\":1}");
    client.socket.sendClose(1000, "").get(20, SECONDS);

    assertThat(read.get(20, SECONDS)).isEqualTo("broken");
    await().atMost(Duration.ofSeconds(20)).until(reply::isCancelled);
    awaitStreamClosed("POST /sums/{name} cancelled");
  }

  @Test
  void rejectsStreamOverOpenStreamLimit() throws Exception {
    ingress.gateway.replyWith(Source.maybe());
    var unusedOne = WebSocketClient.open(ingress, "/feeds/a");
    var unusedTwo = WebSocketClient.open(ingress, "/feeds/a");

    assertThat(rejectionStatus("/feeds/a", "X", "y")).isEqualTo(503);
  }

  @Test
  void drainingNodeClosesWebSocketWithDrainingError() throws Exception {
    ingress.gateway.replyWith(Source.maybe());
    WebSocketClient client = WebSocketClient.open(ingress, "/feeds/a");

    CompletableFuture<?> stopped = ingress.ingress.stop().toCompletableFuture();

    assertThat(client.next()).contains("MESH-DRAINING", "\"started\":\"maybe\"");
    assertThat(client.awaitClose()).isEqualTo(1011);
    stopped.get(20, SECONDS);
    assertThat(ingress.observer.closedStreams).containsExactly("GET /feeds/{id} drained");
  }

  @Test
  void pausedReaderBackpressuresProducerWithoutLosingElements() throws Exception {
    AtomicLong produced = new AtomicLong();
    // Large elements fill the socket buffers with few frames, each of which costs CPU time.
    String text = "x".repeat(900);
    int count = 15_000;
    ingress.gateway.replyWith(
        Source.range(1, count)
            .<Object>map(
                number -> {
                  produced.set(number);
                  return new Feed.Tick(number, text, Optional.empty());
                })
            .mapMaterializedValue(value -> NotUsed.getInstance()));
    WebSocketClient client = WebSocketClient.openPaused(ingress, "/feeds/a");
    long[] seen = {-1};
    await()
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(300))
        .until(() -> produced.get() > 0 && seen[0] == (seen[0] = produced.get()));
    assertThat(produced.get()).isLessThan(count);

    client.read(Long.MAX_VALUE);

    await().atMost(Duration.ofSeconds(60)).until(() -> client.texts.size() == count);
    assertThat(client.awaitClose()).isEqualTo(1000);
    assertThat(client.texts.stream().skip(count - 1).findFirst().orElseThrow())
        .contains("\"number\":" + count + ",");
  }

  @Test
  void slowServiceBackpressuresClient() throws Exception {
    CompletableFuture<Object> gate = new CompletableFuture<>();
    AtomicLong read = new AtomicLong();
    ingress.gateway.respondWith(
        message ->
            ((Feed.Add) message)
                .items()
                .mapAsync(1, item -> gate.thenApply(done -> item))
                .runWith(Sink.foreach(item -> read.incrementAndGet()), ingress.system)
                .thenApply(done -> new Feed.Sum("a", read.get())));
    WebSocketClient client = WebSocketClient.open(ingress, "/sums/a");
    for (int i = 0; i < 200; i++) {
      client.send("{\"value\":1}");
    }
    client.send("");
    await().atMost(Duration.ofSeconds(20)).until(() -> ingress.observer.received.get() > 0);
    assertThat(ingress.observer.received.get()).isLessThan(20);

    gate.complete(true);

    assertThat(client.next()).isEqualTo("{\"name\":\"a\",\"sum\":200}");
  }

  @Test
  void pingsIdleWebSocket() throws Exception {
    ingress.gateway.replyWith(Source.maybe());
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(handshake("/feeds/a", "13"));
      assertThat(connection.head()).startsWith("HTTP/1.1 101 ");
      assertThat(connection.bytes(2)).containsExactly((byte) 0x89, (byte) 0);
    }
  }

  @Test
  void invalidFrameClosesStream() throws Exception {
    ingress.gateway.replyWith(Source.maybe());
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(handshake("/feeds/a", "13")).head();
      // This text frame is invalid, because frames from a client must be masked.
      connection.send(new byte[] {(byte) 0x81, 0x01, 'x'});
      assertThat(connection.readUntilClosed()).isNotEmpty();
    }
    await().atMost(Duration.ofSeconds(20)).until(() -> ingress.ingress.openStreams() == 0);
  }

  @Test
  void rejectsInvalidHandshake() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      String response = connection.send(handshake("/feeds/a", "12")).response();
      assertThat(response).startsWith("HTTP/1.1 400 ").contains("Invalid WebSocket handshake");
    }
    assertThat(ingress.gateway.messages).isEmpty();
  }

  private static String handshake(String path, String version) {
    return RawHttp.head(
        "GET " + path + " HTTP/1.1",
        "Host: a",
        "Upgrade: websocket",
        "Connection: Upgrade",
        "Sec-WebSocket-Version: " + version,
        "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==");
  }

  private int rejectionStatus(String path, String header, String value) {
    int[] status = {0};
    assertThatThrownBy(() -> WebSocketClient.open(ingress, path, header, value))
        .cause()
        .asInstanceOf(InstanceOfAssertFactories.type(WebSocketHandshakeException.class))
        .satisfies(e -> status[0] = e.getResponse().statusCode());
    return status[0];
  }

  private void awaitStreamClosed(String expected) {
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(ingress.observer.closedStreams).contains(expected));
  }

  private CompletionStage<Object> sum(Feed.Add add) {
    return add.items()
        .runFold(0L, (sum, item) -> sum + item.value(), ingress.system)
        .thenApply(sum -> new Feed.Sum(add.name(), sum));
  }

  private static CompletionStage<Object> echo(Object message) {
    Source<Feed.Tick, NotUsed> ticks =
        ((Feed.Talk) message).items().map(item -> Feed.Tick.of(item.value()));
    return CompletableFuture.completedFuture(ticks);
  }

  private static Source<Object, NotUsed> ticks(long first, long last) {
    return Source.from(
        LongStream.rangeClosed(first, last).<Object>mapToObj(Feed.Tick::of).toList());
  }
}
