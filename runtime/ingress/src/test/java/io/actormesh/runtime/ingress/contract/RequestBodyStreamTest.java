package io.actormesh.runtime.ingress.contract;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.ingress.Feed;
import io.actormesh.runtime.ingress.IngressFixture;
import io.actormesh.runtime.ingress.RawHttp;
import io.actormesh.runtime.ingress.stream.ClientStreamException;
import java.io.ByteArrayInputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests request streams that clients send as NDJSON bodies. */
class RequestBodyStreamTest {

  private IngressFixture ingress;

  @BeforeEach
  void open() throws Exception {
    ingress =
        new IngressFixture(IngressFixture.settings(IngressFixture.streams(), true), Feed.EXPOSED);
    ingress.gateway.respondWith(message -> sum((Feed.Add) message));
  }

  @AfterEach
  void close() {
    ingress.close();
  }

  @Test
  void bindsLinesToElementsAndParametersToOtherComponents() throws Exception {
    HttpResponse<String> declared =
        ingress.send(lines("/sums/a", "{\"value\":1}\r\n\n{\"value\":2}\n \n{\"value\":3}"));
    HttpResponse<String> conventional = ingress.send(lines("/feed/add?name=b", "{\"value\":4}\n"));

    assertThat(declared.body()).isEqualTo("{\"name\":\"a\",\"sum\":6}");
    assertThat(conventional.body()).isEqualTo("{\"name\":\"b\",\"sum\":4}");
    assertThat(ingress.observer.received).hasValue(4);
    assertThat(ingress.observer.closedStreams)
        .containsExactly("POST /sums/{name} completed", "POST /feed/add completed");
    assertThat(ingress.ingress.inFlight()).isZero();
  }

  @Test
  void missingBodyIsEmptyStream() throws Exception {
    HttpResponse<String> response = ingress.send(ingress.request("POST", "/sums/a"));

    assertThat(response.body()).isEqualTo("{\"name\":\"a\",\"sum\":0}");
  }

  @Test
  void abortedUploadIsReportedAsPossiblyStarted() throws Exception {
    HttpResponse<String> invalid =
        ingress.send(lines("/sums/a", "{\"value\":1}\n{\"value\":\"x\"}\n"));
    HttpResponse<String> notStarted = ingress.send(lines("/sums/a?other=1", "{\"value\":1}\n"));

    assertThat(invalid.body()).contains("MESH-BAD-REQUEST", "\"started\":\"maybe\"");
    assertThat(notStarted.body()).contains("MESH-BAD-REQUEST", "\"started\":\"no\"");
  }

  @Test
  void reportsNumberAndJsonPathOfInvalidLine() throws Exception {
    HttpResponse<String> invalid =
        ingress.send(lines("/sums/a", "{\"value\":1}\n\n{\"value\":\"x\"}\n{\"value\":2}\n"));
    HttpResponse<String> unknown = ingress.send(lines("/sums/a", "{\"value\":1,\"more\":1}\n"));
    HttpResponse<String> tooLong =
        ingress.send(lines("/sums/a", "{\"value\":1}\n" + " ".repeat(1001) + "\n"));

    assertThat(invalid.statusCode()).isEqualTo(400);
    assertThat(invalid.body())
        .contains("\"detail\":\"Line 3: $.value: expected ")
        .contains("\"path\":\"$.value\"");
    assertThat(unknown.statusCode()).isEqualTo(400);
    assertThat(unknown.body()).contains("Line 1: $.more");
    assertThat(tooLong.statusCode()).isEqualTo(413);
    assertThat(tooLong.body()).contains("Line 2 exceeds the limit of 1000 bytes");
    assertThat(ingress.observer.closedStreams)
        .containsExactly(
            "POST /sums/{name} invalid", "POST /sums/{name} invalid", "POST /sums/{name} invalid");
  }

  @Test
  void rejectsNonNdjsonBodyWithoutCallingService() throws Exception {
    HttpResponse<String> json =
        ingress.send(lines("/sums/a", "{}").setHeader("Content-Type", "application/json"));

    assertThat(json.statusCode()).isEqualTo(415);
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @Test
  void streamMayExceedBodySizeLimit() throws Exception {
    int count = 20_000;
    byte[] all = "{\"value\":1}\n".repeat(count).getBytes(StandardCharsets.UTF_8);
    HttpClient http2Client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();
    for (HttpClient client : List.of(ingress.client, http2Client)) {
      HttpResponse<String> response =
          client.send(
              post("/sums/a", BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(all)))
                  .build(),
              BodyHandlers.ofString());
      assertThat(response.body()).isEqualTo("{\"name\":\"a\",\"sum\":" + count + "}");
    }
  }

  @Test
  @Tag("extended")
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
    AtomicLong offered = new AtomicLong();
    // Long lines fill the socket buffers with few chunks, each of which costs CPU time.
    byte[] line = ("{\"value\":1}" + " ".repeat(900) + "\n").getBytes(StandardCharsets.UTF_8);
    int count = 26_000;
    BodyPublisher endless =
        BodyPublishers.ofByteArrays(
            () ->
                java.util.stream.LongStream.range(0, count)
                    .mapToObj(
                        number -> {
                          offered.set(number);
                          return line;
                        })
                    .iterator());

    CompletableFuture<HttpResponse<String>> response =
        ingress.client.sendAsync(post("/sums/a", endless).build(), BodyHandlers.ofString());

    long[] seen = {-1};
    await()
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(300))
        .until(() -> offered.get() > 0 && seen[0] == (seen[0] = offered.get()));
    assertThat(offered.get()).isLessThan(count - 1L);
    response.cancel(true);
    gate.complete(true);
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(
            () ->
                assertThat(ingress.observer.closedStreams)
                    .containsExactly("POST /sums/{name} cancelled"));
  }

  @Test
  void serviceMayReplyWithoutReadingEntireStream() throws Exception {
    ingress.gateway.respondWith(
        message ->
            ((Feed.Add) message)
                .items()
                .take(2)
                .runWith(Sink.seq(), ingress.system)
                .thenApply(items -> new Feed.Sum("a", items.size())));

    HttpResponse<String> response = ingress.send(lines("/sums/a", "{\"value\":1}\n".repeat(500)));
    ingress.gateway.replyWith(new Feed.Sum("b", 0));
    HttpResponse<String> unread = ingress.send(lines("/sums/a", "{\"value\":1}\n".repeat(500)));

    assertThat(response.body()).isEqualTo("{\"name\":\"a\",\"sum\":2}");
    assertThat(unread.body()).isEqualTo("{\"name\":\"b\",\"sum\":0}");
    await().atMost(Duration.ofSeconds(20)).until(() -> ingress.ingress.openStreams() == 0);
  }

  @Test
  void clientDisconnectFailsRequestStream() throws Exception {
    CompletableFuture<Throwable> streamFailure = new CompletableFuture<>();
    ingress.gateway.respondWith(
        message -> {
          ((Feed.Add) message)
              .items()
              .runWith(Sink.ignore(), ingress.system)
              .whenComplete((done, failure) -> streamFailure.complete(failure));
          return new CompletableFuture<>();
        });
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(
          RawHttp.head(
                  "POST /sums/a HTTP/1.1",
                  "Host: a",
                  "Content-Type: application/x-ndjson",
                  "Transfer-Encoding: chunked")
              + "c\r\n{\"value\":1}\n\r\n");
      await().atMost(Duration.ofSeconds(20)).until(() -> ingress.observer.received.get() == 1);
    }

    assertThat(streamFailure.get(20, SECONDS)).isInstanceOf(ClientStreamException.class);
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(
            () ->
                assertThat(ingress.observer.closedStreams)
                    .containsExactly("POST /sums/{name} cancelled"));
  }

  @Test
  void supportsBidirectionalStreaming() throws Exception {
    ingress.gateway.respondWith(
        message ->
            CompletableFuture.completedFuture(
                ((Feed.Talk) message).items().map(item -> Feed.Tick.of(item.value()))));
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      String head =
          connection
              .send(
                  RawHttp.head(
                      "POST /talks/a HTTP/1.1",
                      "Host: a",
                      "Content-Type: application/x-ndjson",
                      "Transfer-Encoding: chunked"))
              .head();
      assertThat(head).startsWith("HTTP/1.1 200 ");
      for (int i = 1; i <= 3; i++) {
        connection.send("c\r\n{\"value\":" + i + "}\n\r\n");
        assertThat(connection.chunk())
            .isEqualTo("{\"number\":" + i + ",\"text\":\"t" + i + "\"}\n");
      }
      connection.send("0\r\n\r\n");
      assertThat(connection.chunk()).isEmpty();
    }
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(
            () ->
                assertThat(ingress.observer.closedStreams)
                    .containsExactly("POST /talks/{room} completed"));
  }

  @Test
  void invalidLineEndsReplyStreamWithProblem() throws Exception {
    ingress.gateway.respondWith(
        message ->
            CompletableFuture.completedFuture(
                ((Feed.Talk) message)
                    .items()
                    .map(item -> Feed.Tick.of(item.value()))
                    .mapMaterializedValue(value -> NotUsed.getInstance())));

    HttpResponse<String> response =
        ingress.send(
            lines("/talks/a", "{\"value\":1}\n{\"value\":true}\n")
                .header("Accept", "text/event-stream"));

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body())
        .contains("event: error\n")
        .contains("\"detail\":\"Line 2: $.value:");
    assertThat(ingress.observer.closedStreams).containsExactly("POST /talks/{room} invalid");
  }

  @Test
  @Tag("extended")
  @Execution(ExecutionMode.CONCURRENT)
  void drainingNodeFailsOpenUploadsWithDrainingError() throws Exception {
    ingress.gateway.respondWith(message -> new CompletableFuture<>());
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(
          RawHttp.head(
              "POST /sums/a HTTP/1.1",
              "Host: a",
              "Content-Type: application/x-ndjson",
              "Transfer-Encoding: chunked"));
      await().atMost(Duration.ofSeconds(20)).until(() -> ingress.ingress.openStreams() == 1);

      CompletableFuture<?> stopped =
          ingress.ingress.terminate(Duration.ofSeconds(4)).toCompletableFuture();

      assertThat(connection.response())
          .startsWith("HTTP/1.1 520 ")
          .contains("MESH-DRAINING", "\"started\":\"maybe\"");
      stopped.get(20, SECONDS);
    }
    assertThat(ingress.observer.closedStreams).containsExactly("POST /sums/{name} drained");
  }

  private CompletionStage<Object> sum(Feed.Add add) {
    return add.items()
        .runWith(Sink.<Long, Feed.Item>fold(0L, (sum, item) -> sum + item.value()), ingress.system)
        .thenApply(sum -> new Feed.Sum(add.name(), sum));
  }

  private HttpRequest.Builder lines(String path, String text) {
    return post(path, BodyPublishers.ofString(text));
  }

  private HttpRequest.Builder post(String path, BodyPublisher body) {
    return HttpRequest.newBuilder(ingress.uri(path))
        .timeout(Duration.ofSeconds(30))
        .header("Content-Type", "application/x-ndjson")
        .POST(body);
  }
}
