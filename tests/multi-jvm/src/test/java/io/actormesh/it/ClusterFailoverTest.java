package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.OpenSsl;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests failover under load between two clusters of separate JVMs. East consists of the calling
 * node, which runs in the test's JVM, and one node that hosts the service. West has two ingresses,
 * each of which is a single-node cluster, so that one survives whatever happens to the other.
 */
@Tag("full")
@StartsJvms
class ClusterFailoverTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int CALLERS = 4;

  @TempDir private Path folder;

  private final Map<String, AtomicInteger> servedBy = new ConcurrentHashMap<>();
  private final Queue<MeshFailure> failures = new ConcurrentLinkedQueue<>();
  private final Queue<MeshFailure> idempotentFailures = new ConcurrentLinkedQueue<>();
  private volatile boolean running = true;

  @Test
  void callsSurviveKilledDrainedAndSuspendedNodesInBothClusters() throws Exception {
    prepareWest("IP:127.0.0.1");
    try (JvmMesh east = JvmMesh.of(ProbeNode.class, 1);
        JvmMesh westA = JvmMesh.of(ProbeNode.class, 1);
        JvmMesh westB = JvmMesh.of(ProbeNode.class, 1)) {
      JvmNode a = exporting(westA, "west-a");
      JvmNode b = exporting(westB, "west-b");
      JvmNode local = Driver.start(east, east.node("local")).get(0);
      a.awaitReady(JvmMesh.START_LIMIT);
      b.awaitReady(JvmMesh.START_LIMIT);
      MeshNode driver =
          Driver.start(east, ProbeNode.builder(Driver.NAME), "none", callerConfig(a, b));
      try {
        ServiceClient<Probe.Command> probe = driver.asService().client(Probe.CONTRACT);
        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .until(() -> look(probe).get().by(), "local"::equals);
        for (int i = 0; i < CALLERS; i++) {
          loop(() -> probe.ask(replyTo -> new Probe.Work(5, replyTo)), failures);
          loop(() -> look(probe), idempotentFailures);
        }
        awaitCalls("local");

        local.kill9();
        awaitCalls("west-a");
        awaitCalls("west-b");
        // Only the calls in flight on the killed node are lost, and they are not repeated.
        assertThat(failures)
            .hasSizeLessThanOrEqualTo(CALLERS)
            .allSatisfy(ClusterFailoverTest::assertMayHaveStarted);
        failures.clear();

        a.sigterm();
        a.awaitEnd(TIMEOUT);
        awaitCalls("west-b");
        assertThat(failures).isEmpty();
        assertThat(idempotentFailures).isEmpty();

        running = false;
        await().atMost(TIMEOUT).until(() -> workInFlight(b) == 0);
        CompletableFuture<Probe.Served> suspended = startLongWork(probe, b);
        b.sigstop();
        assertMayHaveStarted((MeshFailure) suspended.handle((reply, failure) -> failure).get());
        awaitFailure(probe, "no response to the health check", "timed out");
        b.sigcont();
        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .until(() -> look(probe).get().by(), "west-b"::equals);

        CompletableFuture<Probe.Served> inFlight = startLongWork(probe, b);
        b.kill9();
        assertMayHaveStarted((MeshFailure) inFlight.handle((reply, failure) -> failure).get());
        awaitFailure(probe, "refused");
      } finally {
        running = false;
        Driver.kill(driver);
      }
    }
  }

  @Test
  void hostNameOfRemoteIngressIsResolvedAgain() throws Exception {
    Prerequisites.requireLoopbackRange();
    prepareWest("DNS:west.test");
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 west.test\n");
    try (JvmMesh east = JvmMesh.of(ProbeNode.class, 1);
        JvmMesh west = JvmMesh.of(ProbeNode.class, 1)) {
      JvmNode ingress = exporting(west, "west-a");
      ingress.awaitReady(JvmMesh.START_LIMIT);
      int port = ingress.uri("/").getPort();
      Path config =
          Files.writeString(
              folder.resolve("east.conf"),
              """
              include classpath("it.conf")
              actormesh.services.probe.routes = [{ to = cluster/west, fallback = none }]
              actormesh.remote-clusters.west {
                addresses = ["west.test:PORT"], authority-file = "FOLDER/ca.pem"
                certificate-file = "FOLDER/east.pem", key-file = "FOLDER/east.key"
              }
              """
                  .replace("PORT", Integer.toString(port))
                  .replace("FOLDER", folder.toString()));
      try (ServerSocket oldAddress =
          new ServerSocket(port, 50, InetAddress.getByName("127.0.0.2"))) {
        JvmNode caller =
            east.node("caller")
                .jvm(
                    "-Dconfig.file=" + config,
                    "-Djdk.net.hosts.file=" + hosts,
                    "-Dsun.net.inetaddr.ttl=1")
                .launch();
        caller.awaitReady(JvmMesh.START_LIMIT);
        oldAddress.setSoTimeout((int) TIMEOUT.toMillis());
        oldAddress.accept().close();

        Files.writeString(hosts, "127.0.0.1 west.test\n");

        await()
            .atMost(TIMEOUT)
            .untilAsserted(
                () ->
                    assertThat(Http.post(caller.uri("/probe/look"), "{\"millis\":0}").body())
                        .contains("west-a"));
      }
    }
  }

  /** Creates the certificates of both clusters and the configuration of west. */
  private void prepareWest(String serverName) throws IOException, InterruptedException {
    OpenSsl certificates = OpenSsl.in(folder);
    certificates.authority("ca");
    certificates.signed("ca", "east", "/CN=east", "extendedKeyUsage=clientAuth");
    certificates.signed("ca", "west", "/CN=west", "subjectAltName=" + serverName);
    Files.writeString(
        folder.resolve("west.conf"),
        "include classpath(\"it.conf\")\nactormesh.remote-clusters.east.exports = [probe]");
  }

  private JvmNode exporting(JvmMesh mesh, String name) {
    return mesh.node(name)
        .jvm(
            "-Dconfig.file=" + folder.resolve("west.conf"),
            "-Dactormesh.ingress.tls.certificate-file=" + folder.resolve("west.pem"),
            "-Dactormesh.ingress.tls.key-file=" + folder.resolve("west.key"),
            "-Dactormesh.remote-clusters.east.client-name=east",
            "-Dactormesh.remote-clusters.east.client-authority-file=" + folder.resolve("ca.pem"))
        .launch();
  }

  private Config callerConfig(JvmNode a, JvmNode b) {
    String settings =
        """
        actormesh {
          # The driver must outlive the other half of its two-node cluster.
          cluster.split-brain.stable-after = 5 m
          services.probe { failover.clusters = [west], deadline = 20 s }
          remote-clusters.west {
            addresses = ["127.0.0.1:PORT_A", "127.0.0.1:PORT_B"], authority-file = "FOLDER/ca.pem"
            certificate-file = "FOLDER/east.pem", key-file = "FOLDER/east.key"
          }
        }
        """;
    return ConfigFactory.parseString(
            settings
                .replace("PORT_A", Integer.toString(a.uri("/").getPort()))
                .replace("PORT_B", Integer.toString(b.uri("/").getPort()))
                .replace("FOLDER", folder.toString()))
        .withFallback(ConfigFactory.load("it"));
  }

  private static CompletableFuture<Probe.Served> look(ServiceClient<Probe.Command> probe) {
    return probe.ask(replyTo -> new Probe.Look(5, replyTo));
  }

  /** Keeps one call in flight until the test stops the load. */
  private void loop(Supplier<CompletableFuture<Probe.Served>> call, Queue<MeshFailure> failed) {
    var unused =
        call.get()
            .whenCompleteAsync(
                (reply, failure) -> {
                  if (failure == null) {
                    servedBy
                        .computeIfAbsent(reply.by(), node -> new AtomicInteger())
                        .incrementAndGet();
                  } else {
                    failed.add((MeshFailure) failure);
                  }
                  if (running) {
                    loop(call, failed);
                  }
                });
  }

  private void awaitCalls(String node) {
    AtomicInteger count = servedBy.computeIfAbsent(node, key -> new AtomicInteger());
    count.set(0);
    await("calls served by " + node).atMost(TIMEOUT).until(() -> count.get() >= 100);
  }

  private static void awaitFailure(ServiceClient<Probe.Command> probe, String... reasons) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> {
              Throwable failure =
                  look(probe.withDeadline(Duration.ofSeconds(2)))
                      .handle((reply, thrown) -> thrown)
                      .get();
              assertThat(String.valueOf(failure))
                  .contains("MESH-NO-ROUTE", "No remote cluster is available")
                  .containsAnyOf(reasons);
            });
  }

  private static void assertMayHaveStarted(MeshFailure failure) {
    assertThat(failure.code()).isEqualTo(FailureCode.ENDPOINT_LOST);
    assertThat(failure.started()).isEqualTo(Started.MAYBE);
  }

  /** Sends a call that outlasts the test, and waits until the node has received it. */
  private static CompletableFuture<Probe.Served> startLongWork(
      ServiceClient<Probe.Command> probe, JvmNode node) throws IOException {
    int before = workInFlight(node);
    CompletableFuture<Probe.Served> call =
        probe.withDeadline(Duration.ofHours(1)).ask(replyTo -> new Probe.Work(600_000, replyTo));
    await().atMost(TIMEOUT).until(() -> workInFlight(node) > before);
    return call;
  }

  private static int workInFlight(JvmNode node) throws IOException {
    return Http.json(node.adminUri("/mesh/v1/graph")).findValues("work").stream()
        .mapToInt(calls -> calls.path("inFlight").asInt())
        .sum();
  }
}
