package io.actormesh.runtime.ingress;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.actormesh.test.CapturedLogs;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ReplyStreamTest {

  private IngressFixture ingress;

  @BeforeEach
  void open() throws Exception {
    StreamSettings streams =
        new StreamSettings(
            2,
            Duration.ofMillis(150),
            Duration.ofSeconds(2),
            1000,
            Duration.ofSeconds(30),
            Duration.ofSeconds(20),
            Duration.ofMillis(300));
    ingress = new IngressFixture(IngressFixture.settings(streams, true), Feed.EXPOSED);
  }

  @AfterEach
  void close() {
    ingress.close();
  }

  @Test
  void streamsElementsAsNdjson() throws Exception {
    ingress.gateway.replyWith(ticks(1, 3));

    HttpResponse<String> response = get("/feeds/a", null);

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("content-type")).contains("application/x-ndjson");
    assertThat(response.headers().firstValue("cache-control")).contains("no-cache");
    assertThat(response.body())
        .isEqualTo(
            """
            {"number":1,"text":"t1"}
            {"number":2,"text":"t2"}
            {"number":3,"text":"t3"}
            """);
    assertThat(ingress.observer.sent).hasValue(3);
    assertThat(ingress.observer.completedRequests).containsExactly("GET /feeds/{id} 200");
    awaitStreamClosed("GET /feeds/{id} completed");
    assertThat(ingress.gateway.messages)
        .containsExactly(new Feed.Watch("a", Optional.empty(), null));
  }

  @Test
  void sseEventUsesTypeAndIdDeclaredByRoute() throws Exception {
    ingress.gateway.replyWith(
        Source.from(List.of(new Feed.Tick(7, "x", Optional.of("low")), Feed.Tick.of(8))));

    HttpResponse<String> response = get("/feeds/a", "text/event-stream");

    assertThat(response.headers().firstValue("content-type")).contains("text/event-stream");
    assertThat(response.headers().firstValue("x-accel-buffering")).contains("no");
    assertThat(response.body())
        .isEqualTo(
            """
            retry: 2000

            event: low
            id: 7
            data: {"number":7,"text":"x","kind":"low"}

            id: 8
            data: {"number":8,"text":"t8"}

            """);
  }

  @Test
  void bindsLastEventIdHeaderToMessage() throws Exception {
    ingress.gateway.replyWith(ticks(1, 1));

    HttpResponse<String> get =
        ingress.send(ingress.request("GET", "/feeds/a?after=3").header("Last-Event-ID", "41"));
    HttpResponse<String> post =
        ingress.send(ingress.post("/feed/watch", "{\"id\":\"b\"}").header("Last-Event-ID", "42"));
    HttpResponse<String> invalid =
        ingress.send(ingress.request("GET", "/feeds/a").header("Last-Event-ID", "x"));

    assertThat(ingress.gateway.messages)
        .containsExactly(
            new Feed.Watch("a", Optional.of(41L), null),
            new Feed.Watch("b", Optional.of(42L), null));
    assertThat(List.of(get.statusCode(), post.statusCode())).containsExactly(200, 200);
    assertThat(invalid.statusCode()).isEqualTo(400);
    assertThat(invalid.body()).contains("\"path\":\"$.after\"");
  }

  @Test
  void streamsElementsAsJsonArray() throws Exception {
    ingress.gateway.replyWith(ticks(1, 2));
    HttpResponse<String> two = get("/feeds/a", "application/json");
    ingress.gateway.replyWith(Source.empty());
    HttpResponse<String> none = get("/feeds/a", "application/json");

    assertThat(two.headers().firstValue("content-type")).contains("application/json");
    assertThat(two.body())
        .isEqualTo("[{\"number\":1,\"text\":\"t1\"},{\"number\":2,\"text\":\"t2\"}]");
    assertThat(none.body()).isEqualTo("[]");
  }

  @Test
  void throttlesStreamThatExceedsByteRate() throws Exception {
    ingress.gateway.limitByteRate(40_000, Ticker.system());
    ingress.gateway.replyWith(
        Source.range(1, 200)
            .map(i -> (Object) new Feed.Tick(i, "x".repeat(400), Optional.empty())));
    long before = System.nanoTime();

    HttpResponse<String> response = get("/feeds/a", null);

    assertThat(response.body().lines().filter(line -> !line.isEmpty())).hasSize(200);
    // The stream is 84 kB long, and only the burst allowance of 40 kB plus one chunk is sent
    // without delay. The rest is throttled to 40 kB per second.
    assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThan(Duration.ofMillis(600));
  }

  @Test
  void rejectsUnsupportedAcceptHeaderWithoutCallingService() throws Exception {
    HttpResponse<String> response = get("/feeds/a", "image/png");

    assertThat(response.statusCode()).isEqualTo(406);
    assertThat(response.body()).contains("MESH-NOT-ACCEPTABLE");
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @Test
  void headReturnsGetHeadersWithoutCallingService() throws Exception {
    HttpResponse<String> response =
        ingress.send(ingress.request("HEAD", "/feeds/a").header("Accept", "text/event-stream"));

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("content-type")).contains("text/event-stream");
    assertThat(ingress.gateway.messages).isEmpty();
    assertThat(ingress.ingress.openStreams()).isZero();
  }

  @Test
  void failedCallReturnsProblemDocument() throws Exception {
    ingress.gateway.failWith(
        MeshFailure.of(FailureDetail.of(FailureCode.NO_ROUTE, "feed", "watch", "No endpoints.")));

    HttpResponse<String> response = get("/feeds/a", "text/event-stream");

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.headers().firstValue("content-type")).contains("application/problem+json");
    assertThat(ingress.ingress.openStreams()).isZero();
    assertThat(ingress.observer.closedStreams).containsExactly("GET /feeds/{id} refused");
  }

  @Test
  void sendsHeadersBeforeFirstElement() throws Exception {
    ingress.gateway.replyWith(Source.maybe());
    for (String accept : List.of("application/x-ndjson", "text/event-stream")) {
      try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
        String head =
            connection
                .send(RawHttp.head("GET /feeds/a HTTP/1.1", "Host: a", "Accept: " + accept))
                .head();
        assertThat(head).startsWith("HTTP/1.1 200 ").contains("Content-Type: " + accept);
      }
    }
  }

  @Test
  void idleSseStreamSendsKeepAliveComments() throws Exception {
    CompletableFuture<Object> tick = new CompletableFuture<>();
    ingress.gateway.replyWith(Source.completionStage(tick));
    List<String> lines = new CopyOnWriteArrayList<>();
    CompletableFuture<?> read =
        ingress
            .client
            .sendAsync(events("/feeds/a"), BodyHandlers.ofLines())
            .thenAccept(response -> response.body().forEach(lines::add));

    await()
        .atMost(Duration.ofSeconds(20))
        .until(() -> lines.stream().filter(":"::equals).count() >= 3);
    tick.complete(Feed.Tick.of(1));
    read.get(20, SECONDS);

    assertThat(lines).contains("data: {\"number\":1,\"text\":\"t1\"}");
  }

  @Test
  void idleNdjsonStreamSendsEmptyLines() throws Exception {
    CompletableFuture<Object> tick = new CompletableFuture<>();
    ingress.gateway.replyWith(Source.completionStage(tick));
    List<String> lines = new CopyOnWriteArrayList<>();
    CompletableFuture<?> read =
        ingress
            .client
            .sendAsync(ingress.request("GET", "/feeds/a").build(), BodyHandlers.ofLines())
            .thenAccept(response -> response.body().forEach(lines::add));

    await().atMost(Duration.ofSeconds(20)).until(() -> lines.size() >= 3);
    tick.complete(Feed.Tick.of(1));
    read.get(20, SECONDS);

    assertThat(lines.stream().filter(line -> !line.isEmpty()))
        .containsExactly("{\"number\":1,\"text\":\"t1\"}");
  }

  @Test
  void failedNdjsonStreamSendsProblemAndIsAborted() throws Exception {
    ingress.gateway.replyWith(failingAfter(2));
    try (CapturedLogs errors = CapturedLogs.errors().start();
        RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(RawHttp.head("GET /feeds/a HTTP/1.1", "Host: a", "X-Request-Id: r1"));

      String all = connection.readUntilClosed();

      assertThat(errors.messages(Level.ERROR)).isEmpty();

      assertThat(all)
          .contains("{\"number\":2,\"text\":\"t2\"}\n{\"mesh:problem\":{\"type\":")
          .contains("\"code\":\"MESH-ENDPOINT-LOST\"")
          .contains("\"requestId\":\"r1\"}}\n")
          .doesNotContain("\r\n0\r\n");
    }
    awaitStreamClosed("GET /feeds/{id} failed");
  }

  @Test
  void http1AndHttp2ClientsDetectAbortedNdjsonStream() {
    ingress.gateway.replyWith(failingAfter(2));
    java.net.http.HttpClient http2Client =
        java.net.http.HttpClient.newBuilder()
            .version(java.net.http.HttpClient.Version.HTTP_2)
            .build();
    try (CapturedLogs errors = CapturedLogs.errors().start()) {
      for (java.net.http.HttpClient client : List.of(ingress.client, http2Client)) {
        assertThatThrownBy(
                () ->
                    client.send(
                        ingress.request("GET", "/feeds/a").build(), BodyHandlers.ofString()))
            .isInstanceOf(IOException.class);
      }
      // Pekko logs asynchronously but in order, so any earlier error appears before this marker.
      ingress.system.classicSystem().log().error("end marker");
      await().atMost(Duration.ofSeconds(20)).until(() -> !errors.messages().isEmpty());
      assertThat(errors.messages()).singleElement().asString().endsWith("end marker");
    }
  }

  @Test
  void failedJsonArrayHasNoClosingBracket() throws Exception {
    ingress.gateway.replyWith(failingAfter(1));
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(RawHttp.head("GET /feeds/a HTTP/1.1", "Host: a", "Accept: application/json"));

      assertThat(connection.readUntilClosed())
          .contains("{\"number\":1,\"text\":\"t1\"}")
          .doesNotContain("]")
          .doesNotContain("\r\n0\r\n");
    }
  }

  @Test
  void failedSseStreamEndsWithErrorEvent() throws Exception {
    ingress.gateway.replyWith(failingAfter(1));

    HttpResponse<String> response = get("/feeds/a", "text/event-stream");

    assertThat(response.body())
        .contains("event: error\nretry: 2000\ndata: {\"type\":")
        .contains("\"code\":\"MESH-ENDPOINT-LOST\"")
        .endsWith("}\n\n");
  }

  @Test
  void doesNotExposeServiceExceptionMessage() throws Exception {
    ingress.gateway.replyWith(Source.failed(new IllegalStateException("password is 123")));

    HttpResponse<String> response = get("/feeds/a", "text/event-stream");

    assertThat(response.body()).contains("MESH-SERVICE-FAILED").doesNotContain("123");
  }

  @Test
  void clientDisconnectCancelsProducer() throws Exception {
    CompletableFuture<Object> stopped = new CompletableFuture<>();
    ingress.gateway.replyWith(
        Source.range(1, Integer.MAX_VALUE)
            .throttle(100, Duration.ofSeconds(1))
            .map(Feed.Tick::of)
            .mapMaterializedValue(value -> NotUsed.getInstance())
            .watchTermination(
                (value, end) -> {
                  end.whenComplete((done, failure) -> stopped.complete(true));
                  return NotUsed.getInstance();
                }));
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(RawHttp.head("GET /feeds/a HTTP/1.1", "Host: a")).head();
    }

    assertThat(stopped.get(20, SECONDS)).isEqualTo(true);
    awaitStreamClosed("GET /feeds/{id} cancelled");
    assertThat(ingress.ingress.openStreams()).isZero();
  }

  @Test
  void clientDisconnectCancelsIdleProducer() throws Exception {
    CompletableFuture<Object> stopped = new CompletableFuture<>();
    ingress.gateway.replyWith(
        Source.maybe()
            .watchTermination(
                (value, end) -> {
                  end.whenComplete((done, failure) -> stopped.complete(true));
                  return NotUsed.getInstance();
                }));
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(RawHttp.head("GET /feeds/a HTTP/1.1", "Host: a")).head();
    }

    assertThat(stopped.get(20, SECONDS)).isEqualTo(true);
  }

  @Test
  void rejectsStreamOverOpenStreamLimit() throws Exception {
    ingress.gateway.replyWith(Source.maybe());
    try (RawHttp one = new RawHttp(ingress.ingress.port());
        RawHttp two = new RawHttp(ingress.ingress.port())) {
      one.send(RawHttp.head("GET /feeds/a HTTP/1.1", "Host: a")).head();
      two.send(RawHttp.head("GET /feeds/a HTTP/1.1", "Host: a")).head();

      HttpResponse<String> third = get("/feeds/a", null);

      assertThat(third.statusCode()).isEqualTo(503);
      assertThat(third.headers().firstValue("retry-after")).contains("1");
      assertThat(third.body())
          .contains("MESH-STREAM-LIMIT", "\"name\":\"ingress.stream.max-open\"");
      assertThat(ingress.ingress.inFlight()).isZero();
    }
    await().atMost(Duration.ofSeconds(20)).until(() -> ingress.ingress.openStreams() == 0);
    ingress.gateway.replyWith(ticks(1, 1));
    assertThat(get("/feeds/a", null).statusCode()).isEqualTo(200);
  }

  @Test
  void drainingNodeEndsStreamsWithDrainingError() throws Exception {
    ingress.gateway.replyWith(Source.single(Feed.Tick.of(1)).concat(Source.maybe()));
    CompletableFuture<HttpResponse<String>> events =
        ingress.client.sendAsync(events("/feeds/a"), BodyHandlers.ofString());
    try (RawHttp lines = new RawHttp(ingress.ingress.port())) {
      lines.send(RawHttp.head("GET /feeds/a HTTP/1.1", "Host: a")).head();
      await().atMost(Duration.ofSeconds(20)).until(() -> ingress.ingress.openStreams() == 2);

      CompletableFuture<?> stopped = ingress.ingress.stop().toCompletableFuture();

      assertThat(events.get(20, SECONDS).body())
          .contains("event: error\nretry: 1000\ndata: {")
          .contains("\"code\":\"MESH-DRAINING\"");
      assertThat(lines.readUntilClosed()).contains("{\"mesh:problem\":{").contains("MESH-DRAINING");
      stopped.get(20, SECONDS);
    }
    assertThat(ingress.observer.closedStreams)
        .containsExactly("GET /feeds/{id} drained", "GET /feeds/{id} drained");
  }

  @Test
  void pausedReaderBackpressuresProducerWithoutLosingElements() throws Exception {
    java.util.concurrent.atomic.AtomicLong produced = new java.util.concurrent.atomic.AtomicLong();
    int count = 400_000;
    ingress.gateway.replyWith(
        Source.range(1, count)
            .map(
                number -> {
                  produced.set(number);
                  return Feed.Tick.of(number);
                })
            .mapMaterializedValue(value -> NotUsed.getInstance()));
    try (RawHttp reader = new RawHttp(ingress.ingress.port(), 4096)) {
      reader.send(RawHttp.head("GET /feeds/a HTTP/1.0", "Host: a", "Accept: application/x-ndjson"));
      long[] seen = {-1};
      await()
          .atMost(Duration.ofSeconds(30))
          .pollInterval(Duration.ofMillis(300))
          .until(() -> produced.get() > 0 && seen[0] == (seen[0] = produced.get()));
      assertThat(produced.get()).isLessThan(count);

      String[] lines = reader.readUntilClosed().split("\r\n\r\n", 2)[1].split("\n");

      assertThat(java.util.Arrays.stream(lines).filter(line -> !line.isEmpty()))
          .hasSize(count)
          .satisfies(all -> assertThat(all.get(count - 1)).contains("\"number\":" + count + ","));
    }
  }

  private HttpRequest events(String path) {
    return ingress.request("GET", path).header("Accept", "text/event-stream").build();
  }

  private HttpResponse<String> get(String path, @org.jspecify.annotations.Nullable String accept)
      throws Exception {
    HttpRequest.Builder request = ingress.request("GET", path);
    return ingress.send(accept == null ? request : request.header("Accept", accept));
  }

  private void awaitStreamClosed(String expected) {
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(ingress.observer.closedStreams).contains(expected));
  }

  private static MeshFailure endpointLost() {
    return MeshFailure.of(
        FailureDetail.of(FailureCode.ENDPOINT_LOST, "feed", "watch", "The node is unreachable."));
  }

  private static Source<Object, NotUsed> failingAfter(int after) {
    return ticks(1, after + 1)
        .map(
            tick -> {
              if (((Feed.Tick) tick).number() > after) {
                throw endpointLost();
              }
              return tick;
            });
  }

  private static Source<Object, NotUsed> ticks(long first, long last) {
    return Source.from(
        LongStream.rangeClosed(first, last).<Object>mapToObj(Feed.Tick::of).toList());
  }
}
