package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import io.actormesh.runtime.ingress.connection.ConnectionCapacity;
import io.actormesh.runtime.ingress.connection.ConnectionLimits;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Tests the limit on idle connections, their memory footprint, and the order in which they are
 * evicted.
 */
@Tag("full")
class IdleConnectionsTest {

  private static final String GET = "GET /orders/1 HTTP/1.1\r\nHost: a\r\n\r\n";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int CONNECTION_COUNT = 10_000;

  @Test
  void tenThousandIdleConnectionsDoNotBlockOtherClients(TestReporter reporter) throws Exception {
    Prerequisites.require(
        fileDescriptors() >= CONNECTION_COUNT + 1500, "ulimit -n " + (CONNECTION_COUNT + 1500));
    try (IngressFixture ingress = new IngressFixture(withMaxConnections(16_384))) {
      ingress.gateway.replyWith(new Shop.Order(1, List.of()));
      assertThat(ingress.send(ingress.request("GET", "/orders/1")).statusCode()).isEqualTo(200);
      long before = usedHeap();
      try (RunningProgram clients = startIdleClients(ingress.ingress.port())) {
        assertThat(clients.awaitOutput("(.*)\n").group(1)).isEqualTo(IdleClientsProcess.READY);
        long bytesPerConnection = (usedHeap() - before) / CONNECTION_COUNT;
        reporter.publishEntry(
            "bytes of heap per idle connection", Long.toString(bytesPerConnection));

        assertThat(bytesPerConnection).isLessThan(64 * 1024);
        assertThat(ingress.ingress.connections()).isGreaterThanOrEqualTo(CONNECTION_COUNT);
        for (int i = 0; i < 200; i++) {
          assertThat(ingress.send(ingress.request("GET", "/orders/1")).statusCode()).isEqualTo(200);
        }
        assertThat(ingress.ingress.connections()).isGreaterThanOrEqualTo(CONNECTION_COUNT);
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

  private static RunningProgram startIdleClients(int port) throws Exception {
    Class<?> main = IdleClientsProcess.class;
    Path classes = Path.of(main.getProtectionDomain().getCodeSource().getLocation().toURI());
    return Program.java("-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", classes.toString())
        .arguments(main.getName(), Integer.toString(port), Integer.toString(CONNECTION_COUNT))
        .separateErrors()
        .timeout(Duration.ofMinutes(4))
        .start();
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
