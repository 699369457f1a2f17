package io.actormesh.runtime.ingress;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.ingress.connection.ConnectionLimits;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.test.CapturedLogs;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the ingress disconnects slow or idle clients while it continues to serve other
 * clients.
 */
@Tag("full")
public class SlowClientsTest {

  private static final String GET = "GET /orders/1 HTTP/1.1\r\nHost: a\r\n\r\n";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static IngressFixture ingress;

  @RegisterExtension final CapturedLogs errors = CapturedLogs.errors();

  @BeforeAll
  static void open() throws Exception {
    ingress = new IngressFixture(withShortTimeouts(IngressFixture.settings(true)));
  }

  @AfterAll
  static void close() {
    ingress.close();
  }

  @BeforeEach
  void setUp() {
    ingress.gateway.replyWith(new Shop.Order(1, List.of()));
  }

  @AfterEach
  void assertNoLeaksOrErrors() {
    await().atMost(TIMEOUT).until(() -> ingress.ingress.connections() == 0);
    await().atMost(TIMEOUT).until(() -> ingress.ingress.inFlight() == 0);
    assertThat(errors.events()).isEmpty();
  }

  @Test
  void disconnectsClientThatSendsHeadersSlowly() throws Exception {
    try (RawHttp slow = new RawHttp(ingress.ingress.port())) {
      slow.send("GET /orders/1 HTTP/1.1\r\nHost: a\r\n");

      assertThat(sendUntilClosed(slow, "X-A: b\r\n".getBytes(US_ASCII))).isTrue();
    }
  }

  @Test
  void disconnectsClientThatSendsHeadersOfSecondRequestSlowly() throws Exception {
    try (RawHttp slow = new RawHttp(ingress.ingress.port())) {
      assertThat(slow.send(GET).response()).startsWith("HTTP/1.1 200 ");
      slow.send("GET /orders/1 HTTP/1.1\r\nHost: a\r\n");

      assertThat(sendUntilClosed(slow, "X-A: b\r\n".getBytes(US_ASCII))).isTrue();
    }
  }

  @Test
  void closesConnectionThatSendsNoData() throws Exception {
    try (RawHttp silent = new RawHttp(ingress.ingress.port())) {
      assertThat(silent.readRemaining()).isEmpty();
    }
  }

  @Test
  void closesHttp2ConnectionThatOnlySendsPings() throws Exception {
    byte[] ping = new byte[17];
    ping[2] = 8;
    ping[3] = 6;
    try (RawHttp idle = new RawHttp(ingress.ingress.port())) {
      idle.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").send(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0});

      assertThat(sendUntilClosed(idle, ping)).isTrue();
    }
  }

  @Test
  void connectionWithRequestInFlightIsNotIdle() throws Exception {
    CompletableFuture<Object> reply = new CompletableFuture<>();
    ingress.gateway.respondWith(message -> reply);
    try (RawHttp waiting = new RawHttp(ingress.ingress.port());
        RawHttp silent = new RawHttp(ingress.ingress.port())) {
      waiting.send(GET);
      await().atMost(TIMEOUT).until(() -> ingress.ingress.inFlight() == 1);
      // Wait until the ingress has closed the idle connection, which shows that the timeout has
      // elapsed.
      assertThat(silent.readRemaining()).isEmpty();
      reply.complete(new Shop.Order(1, List.of()));

      assertThat(waiting.response()).startsWith("HTTP/1.1 200 ");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void disconnectsClientThatNeverReads(boolean halfCloses) throws Exception {
    ingress.gateway.replyWith(new Shop.Greeting("x".repeat(8 << 20)));
    try (RawHttp client = new RawHttp(ingress.ingress.port())) {
      client.send(
          "GET /orders?customer=a&tags=b HTTP/1.1\r\nHost: a\r\n\r\n".repeat(halfCloses ? 1 : 50));
      if (halfCloses) {
        client.halfClose();
      }
      await().atMost(TIMEOUT).until(() -> ingress.ingress.connections() == 0);

      assertThat(client.readRemaining().length()).isLessThan(8 << 20);
    }
  }

  @Test
  void slowClientsDoNotBlockOtherClients() throws Exception {
    List<RawHttp> slow = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      slow.add(new RawHttp(ingress.ingress.port()).send("GET /orders/1 HTTP/1.1\r\nHost"));
    }
    for (int i = 0; i < 100; i++) {
      assertThat(ingress.send(ingress.request("GET", "/orders/1")).statusCode()).isEqualTo(200);
    }
    for (RawHttp connection : slow) {
      assertThat(connection.readRemaining()).isEmpty();
      connection.close();
    }
  }

  /** Sends the bytes repeatedly until the server closes the connection. */
  private static boolean sendUntilClosed(RawHttp slow, byte[] bytes) {
    CompletableFuture<String> closed = CompletableFuture.supplyAsync(() -> readRemaining(slow));
    slow.sendUntil(closed::isDone, bytes);
    return closed.orTimeout(20, SECONDS).join() != null;
  }

  private static String readRemaining(RawHttp connection) {
    try {
      return connection.readRemaining();
    } catch (IOException timeout) {
      throw new java.io.UncheckedIOException(timeout);
    }
  }

  /** Returns a copy of the settings with short timeouts and a high minimum read rate. */
  public static IngressSettings withShortTimeouts(IngressSettings s) {
    return new IngressSettings(
        s.listener(),
        new IngressSettings.Requests(
            s.requests().maxInFlight(),
            s.requests().maxBody(),
            s.requests().bodyTimeout(),
            Duration.ofMillis(900),
            s.requests().maxDeadline(),
            s.requests().acceptPriority()),
        new ConnectionLimits(
            s.connections().max(), Duration.ofMillis(400), Duration.ofMillis(1000), 32 << 20),
        s.drain(),
        s.stream(),
        s.security(),
        s.api(),
        IngressFixture.HTTP);
  }
}
