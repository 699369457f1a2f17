package io.actormesh.runtime.ingress;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import io.actormesh.runtime.ingress.connection.ConnectionCapacity;
import io.actormesh.runtime.ingress.connection.ConnectionLimits;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.test.Prerequisites;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the limit on idle connections, their memory footprint, and the order in which they are
 * evicted.
 */
@Tag("extended")
class IdleConnectionsTest {

  private static final String GET = "GET /orders/1 HTTP/1.1\r\nHost: a\r\n\r\n";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int CONNECTION_COUNT = 10_000;

  @Test
  @Timeout(240) // Opening and closing 10,000 connections takes almost a minute on two idle CPUs.
  void tenThousandIdleConnectionsDoNotBlockOtherClients(TestReporter reporter) throws Exception {
    Prerequisites.require(
        fileDescriptors() >= CONNECTION_COUNT + 1500, "ulimit -n " + (CONNECTION_COUNT + 1500));
    try (IngressFixture ingress = new IngressFixture(withMaxConnections(16_384))) {
      ingress.gateway.replyWith(new Shop.Order(1, List.of()));
      assertThat(ingress.send(ingress.request("GET", "/orders/1")).statusCode()).isEqualTo(200);
      long before = usedHeap();
      Process clients = startIdleClients(ingress.ingress.port());
      try {
        awaitReady(clients);
        long bytesPerConnection = (usedHeap() - before) / CONNECTION_COUNT;
        reporter.publishEntry(
            "bytes of heap per idle connection", Long.toString(bytesPerConnection));

        assertThat(bytesPerConnection).isLessThan(64 * 1024);
        assertThat(ingress.ingress.connections()).isGreaterThanOrEqualTo(CONNECTION_COUNT);
        for (int i = 0; i < 200; i++) {
          assertThat(ingress.send(ingress.request("GET", "/orders/1")).statusCode()).isEqualTo(200);
        }
        assertThat(ingress.ingress.connections()).isGreaterThanOrEqualTo(CONNECTION_COUNT);
      } finally {
        clients.destroyForcibly().waitFor(20, SECONDS);
      }
      await().atMost(TIMEOUT.multipliedBy(4)).until(() -> ingress.ingress.connections() <= 1);
    }
  }

  @Test
  void evictsLongestIdleConnectionAtLimit() throws Exception {
    List<RawHttp> connections = new ArrayList<>();
    try (IngressFixture ingress = new IngressFixture(withMaxConnections(20))) {
      ingress.gateway.replyWith(new Shop.Order(1, List.of()));
      for (int i = 0; i < 20; i++) {
        connections.add(new RawHttp(ingress.ingress.port()));
        assertThat(connections.get(i).send(GET).response()).startsWith("HTTP/1.1 200 ");
      }
      // Reuse connection 0, so that connection 1 becomes the one that has been idle longest.
      assertThat(connections.get(0).send(GET).response()).startsWith("HTTP/1.1 200 ");

      try (RawHttp late = new RawHttp(ingress.ingress.port())) {
        assertThat(late.send(GET).response()).startsWith("HTTP/1.1 200 ");
      }
      assertThat(connections.get(1).readUntilClosed()).isIn("", "(reset)");
      for (int i : new int[] {0, 2, 19}) {
        assertThat(connections.get(i).send(GET).response()).startsWith("HTTP/1.1 200 ");
      }
    } finally {
      for (RawHttp connection : connections) {
        connection.close();
      }
    }
  }

  @Test
  void connectionLimitDependsOnFileDescriptorsAndHeap() {
    long gib = 1L << 30;

    assertThat(ConnectionCapacity.of(16_384, new ResourceLimits(gib, gib, 1 << 20), false))
        .isEqualTo(new ConnectionCapacity(16_384, "actormesh.ingress.max-connections"));
    assertThat(ConnectionCapacity.of(16_384, new ResourceLimits(gib, gib, 1024), false))
        .returns(576, ConnectionCapacity::max)
        .extracting(ConnectionCapacity::reason)
        .asString()
        .contains("1024 file descriptors", "ulimit -n");
    assertThat(ConnectionCapacity.of(16_384, new ResourceLimits(gib / 4, gib, 1 << 20), true))
        .returns(2048, ConnectionCapacity::max)
        .extracting(ConnectionCapacity::reason)
        .asString()
        .contains("heap", "256 MiB", "-Xmx");
  }

  private static long fileDescriptors() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getMaxFileDescriptorCount()
        : Long.MAX_VALUE;
  }

  private static long usedHeap() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private static Process startIdleClients(int port) throws Exception {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            Path.of(
                    IdleClientsProcess.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString(),
            IdleClientsProcess.class.getName(),
            Integer.toString(port),
            Integer.toString(CONNECTION_COUNT))
        .redirectError(Redirect.INHERIT)
        .start();
  }

  private static void awaitReady(Process clients) throws IOException {
    try (var out =
        new BufferedReader(
            new InputStreamReader(clients.getInputStream(), StandardCharsets.UTF_8))) {
      assertThat(out.readLine()).isEqualTo(IdleClientsProcess.READY);
    }
  }

  private static IngressSettings withMaxConnections(int maxConnections) {
    IngressSettings s = IngressFixture.settings(true);
    return new IngressSettings(
        s.listener(),
        s.requests(),
        new ConnectionLimits(
            maxConnections,
            Duration.ofMinutes(2),
            Duration.ofMinutes(2),
            s.connections().minReadRate()),
        s.drain(),
        s.stream(),
        s.security(),
        s.api(),
        IngressFixture.HTTP);
  }
}
