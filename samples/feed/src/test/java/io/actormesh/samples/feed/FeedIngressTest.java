package io.actormesh.samples.feed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.node.MeshNode;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests reading the feed as server-sent events through the ingress of a node that does not host the
 * feed.
 */
@Tag("full")
class FeedIngressTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Pattern NUMBER = Pattern.compile("\"number\":(\\d+)");
  private static final Pattern MISSED = Pattern.compile("\"missed\":(\\d+)");

  private static final Pattern READERS = Pattern.compile("\"readers\":(\\d+)");

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static MeshNode host;
  private static MeshNode ingress;

  @BeforeAll
  static void open() {
    host = node("host", "feed", "");
    ingress = node("ingress", "none", "127.0.0.1:" + host.clusterPort());
  }

  @AfterAll
  static void close() {
    ingress.kill().toCompletableFuture().join();
    host.kill().toCompletableFuture().join();
  }

  @Test
  void hundredsOfReadersReceiveEveryPost() throws Exception {
    int posts = 50;
    List<EventSubscriber> readers = new ArrayList<>();
    // Readers connect in batches of 50, because a node that has just started rejects larger bursts.
    for (int total = 50; total <= 300; total += 50) {
      IntStream.range(0, 50).forEach(i -> readers.add(read("")));
      awaitReaders(total);
    }
    int before = readers.get(0).received.get();

    for (int i = 0; i < posts; i++) {
      publish("post " + i);
    }

    await()
        .atMost(TIMEOUT)
        .until(() -> readers.stream().allMatch(reader -> reader.last.endsWith("post 49\"}")));
    assertThat(readers).allSatisfy(reader -> assertThat(reader.missed).hasValue(0));
    assertThat(readers.get(0).received).hasValueGreaterThanOrEqualTo(before + posts);
    readers.forEach(EventSubscriber::cancel);
    awaitReaders(0);
  }

  @Test
  void reconnectingReaderResumesAfterLastEvent() throws Exception {
    long first = publish("one");
    publish("two");
    EventSubscriber resumed = read(Long.toString(first));

    await().atMost(TIMEOUT).until(() -> resumed.last.endsWith("\"two\"}"));
    publish("three");
    await().atMost(TIMEOUT).until(() -> resumed.last.endsWith("\"three\"}"));

    assertThat(resumed.received).hasValue(2);
    resumed.cancel();
    awaitReaders(0);
  }

  @Test
  void stalledReaderReceivesMissedCountAndDoesNotDelayOthers() throws Exception {
    String text = "x".repeat(20_000);
    try (Socket stalled = new Socket()) {
      stalled.setReceiveBufferSize(8_192);
      stalled.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port()));
      stalled
          .getOutputStream()
          .write(
              "GET /feed HTTP/1.1\r\nHost: a\r\nAccept: text/event-stream\r\n\r\n".getBytes(UTF_8));
      EventSubscriber active = read("");
      awaitReaders(2);
      int before = awaitCaughtUp(active);
      int posts = 1_000;
      for (int i = 1; i <= posts; i++) {
        publish(text);
        if (i % 100 == 0) {
          int expected = before + i;
          await().atMost(TIMEOUT).until(() -> active.received.get() == expected);
        }
      }
      long last = publish("the last");

      await().atMost(TIMEOUT).until(() -> active.last.endsWith("\"the last\"}"));
      assertThat(active.missed).hasValue(0);
      assertThat(active.received).hasValue(before + posts + 1);
      assertReceivedOrMissed(stalled, last);
      active.cancel();
    }
    awaitReaders(0);
  }

  /**
   * Publishes a post, waits until the reader has received it, and returns the reader's total number
   * of received posts.
   */
  private static int awaitCaughtUp(EventSubscriber reader) throws Exception {
    String latest = "\"number\":" + publish("now") + ",";
    await().atMost(TIMEOUT).until(() -> reader.last.contains(latest));
    return reader.received.get();
  }

  /**
   * Asserts that the reader missed at least one post, and that every post was either received or
   * reported as missed.
   */
  private static void assertReceivedOrMissed(Socket stalled, long last) throws Exception {
    stalled.setSoTimeout((int) TIMEOUT.toMillis());
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(stalled.getInputStream(), UTF_8));
    long first = 0;
    long received = 0;
    long missed = 0;
    for (long number = 0; number < last; ) {
      String line = lines.readLine();
      if (line.startsWith("data: ")) {
        number = value(NUMBER, line);
        first = first == 0 ? number : first;
        missed += value(MISSED, line);
        received++;
      }
    }
    assertThat(received + missed).isEqualTo(last - first + 1);
    assertThat(missed).isPositive();
  }

  private static EventSubscriber read(String lastEventId) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(http()).header("Accept", "text/event-stream");
    if (!lastEventId.isEmpty()) {
      request.header("Last-Event-ID", lastEventId);
    }
    EventSubscriber events = new EventSubscriber();
    CompletableFuture<HttpResponse<Void>> response =
        HTTP.sendAsync(request.build(), BodyHandlers.fromLineSubscriber(events));
    assertThat(response).isNotCompletedExceptionally();
    return events;
  }

  /** Publishes posts until the feed reports the given number of readers. */
  private static void awaitReaders(int readers) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(200))
        .until(() -> value(READERS, post("count the readers")) == readers);
  }

  private static long publish(String text) throws Exception {
    return value(NUMBER, post(text));
  }

  /** Publishes a post and returns the response body. Retries on status 503, as a client would. */
  private static String post(String text) throws Exception {
    HttpResponse<String> response = send(text);
    if (response.statusCode() == 503) {
      response =
          await().atMost(TIMEOUT).until(() -> send(text), retried -> retried.statusCode() != 503);
    }
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  private static HttpResponse<String> send(String text) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(http())
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"text\":\"" + text + "\"}"))
            .build();
    return HTTP.send(request, BodyHandlers.ofString());
  }

  private static long value(Pattern pattern, String json) {
    Matcher matcher = pattern.matcher(json);
    assertThat(matcher.find()).as(json).isTrue();
    return Long.parseLong(matcher.group(1));
  }

  private static URI http() {
    return URI.create("http://127.0.0.1:" + port() + "/feed");
  }

  private static int port() {
    return ingress.httpPort().orElseThrow();
  }

  private static MeshNode node(String name, String services, String seeds) {
    return FeedApp.feed()
        .environment(
            Map.of(
                "MESH_NODE",
                name,
                "MESH_PORT",
                "0",
                "MESH_HTTP_PORT",
                "0",
                "MESH_ADMIN_PORT",
                "0",
                "MESH_SEEDS",
                seeds,
                "MESH_SERVICES",
                services))
        .start();
  }

  /** A subscriber that counts the events of one reader, line by line. */
  private static final class EventSubscriber implements Flow.Subscriber<String> {

    private final AtomicInteger received = new AtomicInteger();
    private final AtomicLong missed = new AtomicLong();
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private volatile String last = "";

    void cancel() {
      subscription.join().cancel();
    }

    @Override
    public void onSubscribe(Flow.Subscription newSubscription) {
      newSubscription.request(Long.MAX_VALUE);
      subscription.complete(newSubscription);
    }

    @Override
    public void onNext(String line) {
      if (line.startsWith("data: ")) {
        missed.addAndGet(value(MISSED, line));
        last = line;
        received.incrementAndGet();
      }
    }

    @Override
    public void onError(Throwable failure) {
      last = failure.toString();
    }

    @Override
    public void onComplete() {
      last = "completed";
    }
  }
}
