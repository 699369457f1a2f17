package io.actormesh.runtime.ingress;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.server.Ingress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class IngressDrainTest {

  private static final String GET = "GET /orders/1 HTTP/1.1\r\nHost: a\r\n\r\n";

  private static final String UPGRADE =
      RawHttp.head(
          "GET /orders/1 HTTP/1.1",
          "Host: a",
          "Connection: Upgrade, HTTP2-Settings",
          "Upgrade: h2c",
          "HTTP2-Settings: AAMAAABkAAQAAP__");

  private static final int REFUSED_STREAM = 7;

  private IngressFixture ingress;

  @BeforeEach
  void open() throws Exception {
    ingress = new IngressFixture(IngressFixture.settings(true));
    ingress.gateway.replyWith(new Shop.Order(1, List.of()));
  }

  @AfterEach
  void close() {
    ingress.close();
  }

  @Test
  void drainClosesKeepAliveConnectionsWithoutFailingRequests() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      String before = connection.send(GET).response();
      CompletionStage<Done> drained = ingress.ingress.drain();
      String during = connection.send(GET).response();

      assertThat(before).startsWith("HTTP/1.1 200 ").doesNotContain("Connection:");
      assertThat(during).startsWith("HTTP/1.1 200 ").contains("\r\nConnection: close\r\n");
      assertThat(connection.isClosed()).isTrue();
      drained.toCompletableFuture().get(20, SECONDS);
      // The port stays open until the ingress terminates, to serve clients that are unaware of the
      // drain.
      assertThat(ingress.send(ingress.request("GET", "/orders/1")).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void inFlightRequestCompletesWhileIngressStops() throws Exception {
    CompletableFuture<Object> reply = new CompletableFuture<>();
    ingress.gateway.respondWith(message -> reply);
    CompletableFuture<HttpResponse<String>> inFlight =
        ingress.client.sendAsync(
            ingress.request("GET", "/orders/1").build(), BodyHandlers.ofString());
    await().atMost(Duration.ofSeconds(20)).until(() -> ingress.ingress.inFlight() == 1);

    CompletionStage<Done> stopped = ingress.ingress.stop();
    awaitNotListening();
    reply.complete(new Shop.Order(1, List.of()));

    assertThat(inFlight.get(20, SECONDS).statusCode()).isEqualTo(200);
    stopped.toCompletableFuture().get(20, SECONDS);
  }

  @Test
  void http2ClientReceivesGoAwayAndLosesNoRequests() throws Exception {
    try (RawHttp2 connection = new RawHttp2(ingress.ingress.port())) {
      connection.get("/orders/1");
      boolean before = connection.read(RawHttp2.HEADERS).isOk();
      assertThat(ingress.ingress.drain()).isNotNull();
      RawHttp2.Frame goAway = connection.read(RawHttp2.GO_AWAY);
      // Simulate a request that was already in transit when the GOAWAY was sent.
      int late = connection.get("/orders/1");
      RawHttp2.Frame during = connection.read(RawHttp2.HEADERS);
      var closed = ingress.ingress.terminate(Duration.ofSeconds(5)).toCompletableFuture();
      RawHttp2.Frame finalGoAway = connection.read(RawHttp2.GO_AWAY);

      assertThat(before).isTrue();
      assertThat(goAway.lastStream()).isEqualTo(Integer.MAX_VALUE);
      assertThat(during.isOk()).isTrue();
      assertThat(during.stream()).isEqualTo(late);
      assertThat(finalGoAway.lastStream()).isEqualTo(late);
      closed.get(20, SECONDS);
    }
  }

  @Test
  void connectionOpenedDuringTheDrainIsWarnedBeforeTheFinalGoAway() throws Exception {
    assertThat(ingress.ingress.drain()).isNotNull();
    try (RawHttp2 connection = new RawHttp2(ingress.ingress.port())) {
      int served = connection.get("/orders/1");
      assertThat(connection.read(RawHttp2.HEADERS).isOk()).isTrue();

      var closed = ingress.ingress.terminate(Duration.ofSeconds(20)).toCompletableFuture();

      assertThat(connection.read(RawHttp2.GO_AWAY).lastStream()).isEqualTo(Integer.MAX_VALUE);
      assertThat(connection.read(RawHttp2.GO_AWAY).lastStream()).isEqualTo(served);
      closed.get(20, SECONDS);
    }
  }

  @Test
  void requestThatCrossesTheFinalGoAwayIsRefusedWithoutAffectingOthers() throws Exception {
    CompletableFuture<Object> reply = new CompletableFuture<>();
    ingress.gateway.respondWith(message -> reply);
    try (RawHttp2 connection = new RawHttp2(ingress.ingress.port())) {
      int inFlight = connection.get("/orders/1");
      await().atMost(Duration.ofSeconds(20)).until(() -> ingress.ingress.inFlight() == 1);
      var closed = ingress.ingress.terminate(Duration.ofSeconds(20)).toCompletableFuture();
      assertThat(connection.read(RawHttp2.GO_AWAY).lastStream()).isEqualTo(Integer.MAX_VALUE);
      assertThat(connection.read(RawHttp2.GO_AWAY).lastStream()).isEqualTo(inFlight);

      int late = connection.open(RawHttp2.END_HEADERS, RawHttp2.head("POST", "/orders"));
      connection.frame(RawHttp2.DATA, RawHttp2.END_STREAM, late, new byte[] {'{', '}'});
      RawHttp2.Frame refusal = connection.read();
      connection.frame(RawHttp2.RESET, 0, late, new byte[] {0, 0, 0, 8});
      reply.complete(new Shop.Order(1, List.of()));
      RawHttp2.Frame response = connection.read(RawHttp2.HEADERS);

      assertThat(refusal.type()).isEqualTo(RawHttp2.RESET);
      assertThat(refusal.stream()).isEqualTo(late);
      assertThat(refusal.payload().toByteBuffer().getInt()).isEqualTo(REFUSED_STREAM);
      assertThat(response.isOk()).isTrue();
      assertThat(response.stream()).isEqualTo(inFlight);
      closed.get(20, SECONDS);
    }
  }

  @Test
  void upgradedClientReceivesGoAwayAndItsInFlightResponse() throws Exception {
    CompletableFuture<Object> reply = new CompletableFuture<>();
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), ingress.ingress.port());
    try (RawHttp http1 = new RawHttp(socket);
        RawHttp2 connection = new RawHttp2(socket)) {
      ingress.gateway.respondWith(message -> reply);
      String switched = http1.send(UPGRADE).head();
      connection.write(RawHttp2.PREFACE);
      connection.frame(RawHttp2.SETTINGS, 0, 0, new byte[0]);
      var stopped = ingress.ingress.stop().toCompletableFuture();
      int goAway = connection.read(RawHttp2.GO_AWAY).lastStream();
      int finalGoAway = connection.read(RawHttp2.GO_AWAY).lastStream();
      reply.complete(new Shop.Order(1, List.of()));
      boolean succeeded = connection.read(RawHttp2.HEADERS).isOk();

      assertThat(switched).startsWith("HTTP/1.1 101 ");
      assertThat(succeeded).isTrue();
      assertThat(List.of(goAway, finalGoAway)).containsExactly(Integer.MAX_VALUE, 1);
      stopped.get(20, SECONDS);
    }
  }

  @Test
  void drainingIngressDoesNotUpgradeConnections() throws Exception {
    assertThat(ingress.ingress.drain()).isNotNull();
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      assertThat(connection.send(UPGRADE).response())
          .startsWith("HTTP/1.1 200 ")
          .contains("\r\nConnection: close\r\n");
    }
  }

  @Test
  void bindFailureReportsAddress() {
    IngressSettings settings = IngressFixture.settings();
    assertThatThrownBy(
            () ->
                Ingress.start(
                        ingress.system,
                        withPort(settings, ingress.ingress.port()),
                        List.of(Shop.EXPOSED),
                        ingress.wiring)
                    .toCompletableFuture()
                    .get(20, SECONDS))
        .isInstanceOf(ExecutionException.class)
        .cause()
        .hasMessageContaining(
            "127.0.0.1:" + ingress.ingress.port() + ". The port may already be in use");
  }

  private void awaitNotListening() {
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> new RawHttp(ingress.ingress.port()).close())
                    .isInstanceOf(IOException.class));
  }

  private static IngressSettings withPort(IngressSettings s, int port) {
    return new IngressSettings(
        new IngressSettings.Listener(
            s.listener().host(), port, s.listener().http2(), s.listener().tls()),
        s.requests(),
        s.connections(),
        s.drain(),
        s.stream(),
        s.security(),
        s.api(),
        IngressFixture.HTTP);
  }
}
