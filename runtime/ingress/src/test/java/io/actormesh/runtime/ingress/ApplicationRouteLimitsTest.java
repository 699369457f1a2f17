package io.actormesh.runtime.ingress;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.ingress.connection.ConnectionLimits;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the timeouts, the concurrency limit and the drain of the application's Pekko HTTP routes.
 */
@Tag("extended")
class ApplicationRouteLimitsTest {

  @TempDir static Path files;
  private static SampleRoutes routes;
  private static IngressFixture ingress;

  @BeforeAll
  static void start() throws Exception {
    routes = new SampleRoutes(files);
    ingress = new IngressFixture(settings(), Shop.EXPOSED, null, routes.all());
    // Load the classes of the routes, so that later requests stay within the short timeouts.
    await()
        .until(
            () -> ingress.send(ingress.post("/upload", "x".repeat(100_000))).statusCode() == 200);
  }

  private static IngressSettings settings() {
    IngressSettings s = IngressFixture.settings(true);
    StreamSettings streams = s.stream();
    return new IngressSettings(
        s.listener(),
        new IngressSettings.Requests(
            2,
            100_000,
            Duration.ofSeconds(1),
            Duration.ofSeconds(2),
            Duration.ofSeconds(30),
            false),
        new ConnectionLimits(1000, Duration.ofSeconds(15), Duration.ofMillis(2500), 1 << 30),
        s.drain(),
        new StreamSettings(
            100,
            streams.heartbeat(),
            streams.retry(),
            1000,
            streams.writeTimeout(),
            streams.pingInterval(),
            Duration.ofMillis(100)),
        s.security(),
        s.api(),
        s.http());
  }

  @AfterAll
  static void stop() {
    ingress.close();
  }

  @Test
  void requestTimeoutAppliesUnlessRouteRemovesIt() throws Exception {
    // A request of the previous test can keep its permit for a moment after its response.
    await().until(() -> ingress.ingress.inFlight() == 0);
    routes.gate = new CompletableFuture<>();
    var patient =
        ingress.client.sendAsync(
            ingress.request("GET", "/patient").build(), BodyHandlers.ofString());
    await().until(() -> ingress.ingress.inFlight() == 1);
    var never =
        ingress.client.sendAsync(
            ingress.request("POST", "/never").build(), BodyHandlers.ofString());
    await().until(() -> ingress.ingress.inFlight() == 2);

    assertThat(ingress.send(ingress.request("GET", "/unread")).body())
        .contains("ingress.max-in-flight");
    assertThat(never.get(20, SECONDS).statusCode()).isEqualTo(520);
    assertThat(never.join().body()).contains("MESH-DEADLINE", "ingress.request-timeout");
    routes.gate.complete("open");
    assertThat(patient.get(20, SECONDS).body()).isEqualTo("open");
  }

  @Tag("full")
  @Test
  void stalledUploadTimesOut() throws Exception {
    try (RawHttp raw = new RawHttp(ingress.ingress.port())) {
      raw.send(RawHttp.head("POST /text HTTP/1.1", "Host: a", "Content-Length: 100") + "part");
      assertThat(raw.response()).contains("MESH-BODY-TIMEOUT");
    }
    await().until(() -> ingress.reservedForBodies() == 0);
  }

  @Test
  void stalledDownloadIsAborted() throws Exception {
    try (RawHttp raw = new RawHttp(ingress.ingress.port())) {
      raw.send(RawHttp.head("GET /download?chunks=10000 HTTP/1.1", "Host: a"));
      await().until(() -> ingress.observer.closedStreams.contains("(application) stalled"));
      await().until(() -> ingress.ingress.openStreams() == 0);
    }
  }

  @Tag("full")
  @Test
  void http2ConnectionBecomesIdleAfterDownloadIsReset() throws Exception {
    HttpClient client = HttpClient.newHttpClient();
    client.send(ingress.request("GET", "/unread").build(), BodyHandlers.discarding());
    HttpResponse<InputStream> download =
        client.send(ingress.request("GET", "/events").build(), BodyHandlers.ofInputStream());
    assertThat(download.version()).isEqualTo(HttpClient.Version.HTTP_2);
    download.body().close();

    await().atMost(Duration.ofSeconds(20)).until(() -> ingress.ingress.connections() == 0);
    // Keeps the client reachable, because a collected client closes its connections.
    assertThat(client.version()).isEqualTo(HttpClient.Version.HTTP_2);
  }

  @Tag("full")
  @Test
  void drainFinishesRequestsAndDownloadsAndEndsEventStreams() throws Exception {
    SampleRoutes gated = new SampleRoutes(files);
    gated.gate = new CompletableFuture<>();
    try (IngressFixture draining =
        new IngressFixture(settings(), Shop.EXPOSED, null, gated.all())) {
      var csv =
          draining.client.sendAsync(
              draining.request("GET", "/export/1.csv").build(), BodyHandlers.ofString());
      var events =
          draining.client.sendAsync(
              draining.request("GET", "/events").build(), BodyHandlers.ofString());
      await().until(() -> draining.ingress.openStreams() == 2);
      var request =
          draining.client.sendAsync(
              draining.request("GET", "/patient").build(), BodyHandlers.ofString());
      await().until(() -> draining.observer.startedRequests.size() == 3);

      draining.ingress.drain().toCompletableFuture().get(20, SECONDS);
      var stopped = draining.ingress.terminate(Duration.ofSeconds(30)).toCompletableFuture();
      assertThat(events.get(20, SECONDS).body()).isEqualTo("data: 1\n\n");
      assertThat(stopped).isNotDone();
      gated.gate.complete("open");

      assertThat(csv.get(20, SECONDS).body()).isEqualTo("id\n1\n");
      assertThat(request.get(20, SECONDS).body()).isEqualTo("open");
      stopped.get(20, SECONDS);
    }
  }
}
