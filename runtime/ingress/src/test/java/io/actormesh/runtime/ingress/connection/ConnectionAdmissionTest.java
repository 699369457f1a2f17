package io.actormesh.runtime.ingress.connection;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.actormesh.runtime.ingress.IngressFixture;
import io.actormesh.runtime.ingress.RawHttp;
import io.actormesh.runtime.ingress.Shop;
import io.actormesh.runtime.ingress.SlowClientsTest;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.test.Prerequisites;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests how the ingress handles a client that exceeds {@code max-new-connections}. With a limit of
 * 10, the ingress admits only one connection per second from a client that already has 10 new,
 * mostly unused connections.
 */
@Tag("full")
class ConnectionAdmissionTest {

  private static final String GET = RawHttp.head("GET /orders/1 HTTP/1.1", "Host: a");
  private static final String LIMIT_OF_TEN = "max-new-connections = 10";
  private static final int CONNECTION_COUNT = 40;

  @Test
  @Timeout(CONNECTION_COUNT / 2) // The test times out if each connection is delayed by one second.
  void connectionFloodDoesNotDelayOtherClients() throws Exception {
    try (IngressFixture ingress = ingress(IngressFixture.withConfig(LIMIT_OF_TEN));
        ConnectionGroup group = new ConnectionGroup(ingress)) {
      group.sendRequests();

      for (int i = 0; i < CONNECTION_COUNT; i++) {
        try (RawHttp other = connectFrom("127.0.0.1", ingress)) {
          assertThat(other.send(GET).response()).startsWith("HTTP/1.1 200 ");
        }
      }
    }
  }

  @Test
  @Timeout(CONNECTION_COUNT / 2)
  void activeConnectionsAreNotDelayed() throws Exception {
    ExecutorService clients = Executors.newFixedThreadPool(CONNECTION_COUNT);
    try (IngressFixture ingress = ingress(IngressFixture.withConfig(LIMIT_OF_TEN));
        ConnectionGroup group = new ConnectionGroup(ingress)) {
      List<CompletableFuture<Void>> served = new ArrayList<>();
      for (RawHttp connection : group.connections) {
        served.add(CompletableFuture.runAsync(() -> sendTwoRequests(connection), clients));
      }
      served.forEach(CompletableFuture::join);
    } finally {
      clients.shutdownNow();
    }
  }

  @Test
  @Timeout(CONNECTION_COUNT / 2) // The test times out if each connection is delayed by 100 ms.
  void clientWithConnectionPerRequestIsNotDelayed() throws Exception {
    try (IngressFixture ingress = ingress(IngressFixture.withConfig(LIMIT_OF_TEN))) {
      for (int i = 0; i < 10 * CONNECTION_COUNT; i++) {
        try (RawHttp connection = connectFrom("127.0.0.2", ingress)) {
          assertThat(connection.send(GET).response()).startsWith("HTTP/1.1 200 ");
        }
      }
    }
  }

  @Test
  @Timeout(CONNECTION_COUNT / 2)
  void trustedProxyIsNotDelayed() throws Exception {
    String trusted = LIMIT_OF_TEN + "\ntrusted-proxies = [127.0.0.2]";
    try (IngressFixture ingress = ingress(IngressFixture.withConfig(trusted));
        ConnectionGroup group = new ConnectionGroup(ingress)) {
      group.sendRequests();
      for (RawHttp connection : group.connections) {
        assertThat(connection.response()).startsWith("HTTP/1.1 200 ");
      }
    }
  }

  @Test
  void connectionQueuedPastHeaderTimeoutIsClosedAndCounted() throws Exception {
    IngressSettings settings =
        SlowClientsTest.withShortTimeouts(IngressFixture.withConfig(LIMIT_OF_TEN));
    try (IngressFixture ingress = ingress(settings);
        ConnectionGroup group = new ConnectionGroup(ingress)) {
      group.sendRequests();

      await().atMost(20, SECONDS).until(() -> ingress.observer.abortReasons.contains("waited"));
      await().atMost(20, SECONDS).until(() -> ingress.ingress.connections() <= 1);
      assertThat(ingress.gateway.messages).hasSizeLessThan(CONNECTION_COUNT);
    }
  }

  @Test
  void drainingIngressServesQueuedConnections() throws Exception {
    try (IngressFixture ingress = ingress(IngressFixture.withConfig(LIMIT_OF_TEN));
        ConnectionGroup group = new ConnectionGroup(ingress)) {
      group.sendRequests();

      // Drain the ingress without stopping it. Stopping would also close the connections, possibly
      // before a busy machine has served all of them.
      var drained = ingress.ingress.drain();

      for (RawHttp connection : group.connections) {
        assertThat(connection.response()).startsWith("HTTP/1.1 200 ");
      }
      assertThat(drained).succeedsWithin(Duration.ofSeconds(20));
    }
  }

  private static IngressFixture ingress(IngressSettings settings) throws Exception {
    IngressFixture ingress = new IngressFixture(settings);
    ingress.gateway.replyWith(new Shop.Order(1, List.of()));
    return ingress;
  }

  private static void sendTwoRequests(RawHttp connection) {
    try {
      for (int i = 0; i < 2; i++) {
        assertThat(connection.send(GET).response()).startsWith("HTTP/1.1 200 ");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static RawHttp connectFrom(String address, IngressFixture ingress) throws IOException {
    Prerequisites.requireLoopbackRange();
    try {
      return new RawHttp(
          new Socket(
              InetAddress.getLoopbackAddress(),
              ingress.ingress.port(),
              InetAddress.getByName(address),
              0));
    } catch (BindException e) {
      return abort("Cannot bind to the local address " + address);
    }
  }

  /** A group of connections from 127.0.0.2 that exceeds the limit for new connections. */
  private static final class ConnectionGroup implements AutoCloseable {

    final List<RawHttp> connections = new ArrayList<>();

    ConnectionGroup(IngressFixture ingress) throws IOException {
      for (int i = 0; i < CONNECTION_COUNT; i++) {
        connections.add(connectFrom("127.0.0.2", ingress));
      }
    }

    void sendRequests() throws IOException {
      for (RawHttp connection : connections) {
        connection.send(GET);
      }
    }

    @Override
    public void close() throws IOException {
      for (RawHttp connection : connections) {
        connection.close();
      }
    }
  }
}
