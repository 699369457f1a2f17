package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how long a proxied request may last, at any size. */
@Execution(ExecutionMode.CONCURRENT)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
class ProxyLifetimeTest {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final String CONFIG =
      """
      actormesh.external.app.endpoints = [{ address = "127.0.0.1:%d" }]
      actormesh.ingress.proxy = [
        { prefix = "/", service = app }
        { prefix = "/short", service = app, strip-prefix = on, timeout = 300 ms }
        { prefix = "/quiet", service = app, strip-prefix = on, idle-timeout = off }
      ]
      """;

  private WebApplication application;

  @BeforeEach
  void start() throws IOException {
    application = new WebApplication();
  }

  @AfterEach
  void stop() throws IOException {
    application.close();
  }

  private MeshCluster proxy(String config) {
    return MeshCluster.builder()
        .nodes(1)
        .config(CONFIG.formatted(application.port()) + config)
        .start();
  }

  private static CompletableFuture<String> post(MeshCluster mesh, String target, int bytes) {
    return HTTP.sendAsync(
            HttpRequest.newBuilder(mesh.uri(target))
                .POST(BodyPublishers.ofByteArray(new byte[bytes]))
                .build(),
            BodyHandlers.ofString())
        .thenApply(HttpResponse::body);
  }

  @Test
  void drainCompletesFiniteRequestsAndEndsSubscriptions() {
    try (MeshCluster mesh =
        proxy("actormesh.drain { patience = 20 s, stream-patience = 100 ms }")) {
      var small = post(mesh, "/wait?5000", 1);
      var large = post(mesh, "/wait?5000", 500_000);
      var download = post(mesh, "/watch?5000", 0);
      var events = post(mesh, "/events?15000", 0);
      await().until(() -> application.waiting.get() == 4);

      mesh.drain(mesh.node(0));

      assertThat(small).succeedsWithin(TIMEOUT).isEqualTo("1 bytes");
      assertThat(large).succeedsWithin(TIMEOUT).isEqualTo("500000 bytes");
      assertThat(download).succeedsWithin(TIMEOUT).isEqualTo("firstlast");
      assertThat(events).failsWithin(TIMEOUT);
    }
  }

  @Test
  void requestThatOutlastsTheDrainIsNotToldToRetry() {
    try (MeshCluster mesh = proxy("actormesh.drain.patience = 6 s")) {
      var large = post(mesh, "/wait?60000", 500_000);
      await().until(() -> application.waiting.get() == 1);

      mesh.drain(mesh.node(0));

      assertThat(large)
          .succeedsWithin(TIMEOUT)
          .asString()
          .contains("\"status\":520", "may have taken effect")
          .doesNotContainIgnoringCase("retry");
    }
  }

  @Test
  void routeTimeoutsApplyAtAnySize() {
    try (MeshCluster mesh =
        proxy("actormesh.ingress { request-timeout = 1 s, idle-timeout = 2 s }")) {
      var large = post(mesh, "/wait?5000", 500_000);
      var quiet = post(mesh, "/quiet/watch?5000", 0);
      var idle = post(mesh, "/watch?30000", 0);

      for (int bytes : List.of(1, 500_000)) {
        assertThat(post(mesh, "/short/wait?30000", bytes))
            .succeedsWithin(TIMEOUT)
            .asString()
            .contains("MESH-DEADLINE");
      }
      assertThat(large).succeedsWithin(TIMEOUT).isEqualTo("500000 bytes");
      assertThat(quiet).succeedsWithin(TIMEOUT).isEqualTo("firstlast");
      assertThat(idle).failsWithin(TIMEOUT);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"external.default", "services.app"})
  void configuredDeadlineAppliesEvenIfItEqualsTheDefault(String section) {
    try (MeshCluster mesh = proxy("actormesh." + section + ".deadline = 5 s")) {
      assertThat(post(mesh, "/wait?30000", 1))
          .succeedsWithin(TIMEOUT)
          .asString()
          .contains("MESH-DEADLINE");
    }
  }

  @Test
  void largeRequestIsAdmittedAtTheStreamLimit() {
    try (MeshCluster mesh = proxy("actormesh.ingress.stream.max-open = 1")) {
      var first = post(mesh, "/wait?60000", 500_000);
      await().until(() -> application.waiting.get() == 1);

      assertThat(post(mesh, "/wait?0", 500_000)).succeedsWithin(TIMEOUT).isEqualTo("500000 bytes");
      first.cancel(true);
    }
  }

  @Test
  @Order(1) // The longest test starts first.
  void steadyReaderReceivesTheWholeFileAlthoughWritesBlock() throws Exception {
    try (MeshCluster mesh = proxy("");
        InputStream file = mesh.uri("/file").toURL().openStream()) {
      long received = 0;
      for (int second = 0; second < 34; second++) {
        received += file.readNBytes(20_000).length;
        Thread.sleep(1000);
      }

      assertThat(received + file.transferTo(OutputStream.nullOutputStream()))
          .isEqualTo(WebApplication.FILE_BYTES);
    }
  }

  @Test
  void frozenEndpointIsAvoidedAlthoughItsClientsTimeOutFirst() throws IOException {
    try (ServerSocket frozen = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
        MeshCluster mesh =
            proxy(
                "actormesh.external.app.endpoints = [{ address = \"127.0.0.1:%d\" }, { address = \"127.0.0.1:%d\" }]"
                    .formatted(application.port(), frozen.getLocalPort()))) {
      HttpClient http2 = HttpClient.newHttpClient();
      // The first response upgrades the connection, so that each timeout resets its stream
      // immediately. The ingress rejects this request itself, so it cannot reach the frozen server.
      http2
          .sendAsync(
              HttpRequest.newBuilder(mesh.uri("/a/%2e%2e")).build(), BodyHandlers.discarding())
          .join();
      HttpRequest request =
          HttpRequest.newBuilder(mesh.uri("/a")).timeout(Duration.ofSeconds(1)).build();

      await()
          .atMost(TIMEOUT)
          .until(
              () ->
                  IntStream.range(0, 30)
                      .allMatch(
                          i ->
                              http2
                                  .sendAsync(request, BodyHandlers.discarding())
                                  .handle((response, failure) -> failure == null)
                                  .join()));
    }
  }
}
