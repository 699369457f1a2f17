package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.it.ClosedLoopLoad.Sample;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UnusedPorts;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces the certificates and the CA of three nodes, including the test JVM, without a restart
 * and while the nodes call each other continuously.
 */
@JvmMeshTest(value = ProbeNode.class, seeds = 1)
@Tag("full")
@StartsJvms
class RenewedCertificatesTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int ROUNDS = 10;
  private static final List<String> FORKED = List.of("one", "two");

  /**
   * Settings that spread calls over all nodes and prevent a node that is starved of CPU from being
   * considered dead.
   */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "actormesh.services.default.balance.algorithm", "round-robin",
          "actormesh.services.default.balance.slow-start.window", "0 s",
          "actormesh.services.default.deadline", "60 s",
          "actormesh.cluster.failure-detector.acceptable-pause", "30 s");

  /** The cluster port, link port and admin URI of a node. */
  private record Ports(int cluster, int link, URI admin) {}

  @TempDir private Path folder;
  private final Map<String, Ports> nodes = new LinkedHashMap<>();
  private final AtomicInteger callCount = new AtomicInteger();
  private NodeCertificates certificates;
  private MeshNode driver;

  @AfterEach
  void stop() throws Exception {
    if (driver != null) {
      Driver.kill(driver);
    }
  }

  @Test
  void certificatesAndAuthorityAreReplacedWithoutLosingCalls(JvmMesh mesh) throws Exception {
    rotateAndAddNode(mesh, 1);
  }

  @Tag("soak")
  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void tenRotationsLoseNoCallsAndNewNodeCanJoin(JvmMesh mesh) throws Exception {
    rotateAndAddNode(mesh, ROUNDS);
  }

  private void rotateAndAddNode(JvmMesh mesh, int rounds) throws Exception {
    start(mesh);
    ClosedLoopLoad load = startLoad();
    for (int i = 0; i < rounds; i++) {
      replaceAll(load, i);
    }

    long since = System.nanoTime();
    certificates.renew("late", authority(rounds));
    certificates.trust("late", authority(rounds));
    mesh.start(List.of(nodeBuilder(mesh, "late")));
    await().atMost(TIMEOUT).until(() -> load.servers(since).contains("late"));
    assertNoneLost(load, rounds);
  }

  private ClosedLoopLoad startLoad() {
    ClosedLoopLoad load = ClosedLoopLoad.start(8, this::call);
    await().atMost(TIMEOUT).until(() -> load.count() > 20);
    return load;
  }

  private void replaceAll(ClosedLoopLoad load, int round) throws Exception {
    long startNanos = System.nanoTime();
    String old = authority(round);
    String next = authority(round + 1);
    renewAll(old);
    corruptCertificate(load);
    certificates.createAuthority(next);
    trustAll(old, next);
    renewAll(next);
    trustAll(next);
    assertOnlyAuthority(next, old);
    assertThat(load.servers(startNanos)).containsAll(nodes.keySet());
  }

  private static void assertNoneLost(ClosedLoopLoad load, int rounds) throws Exception {
    List<Sample> calls = load.stop();
    System.out.printf(
        "RESULT certificates and CA replaced %d times in 3 JVMs: %d calls, %d lost%n",
        rounds, calls.size(), calls.stream().filter(call -> !call.ok()).count());
    assertThat(calls).allMatch(Sample::ok);
  }

  private static String authority(int number) {
    return "authority-" + number;
  }

  private void start(JvmMesh mesh) throws Exception {
    certificates = new NodeCertificates(folder);
    certificates.createAuthority(authority(0));
    for (String node : List.of("one", "two", Driver.NAME)) {
      certificates.renew(node, authority(0));
      certificates.trust(node, authority(0));
    }
    mesh.start(FORKED.stream().map(node -> nodeBuilder(mesh, node)).toList());
    driver =
        Driver.start(
            mesh,
            ProbeNode.builder(Driver.NAME),
            "probe,relay",
            ConfigFactory.parseMap(certificates.settings(Driver.NAME))
                .withFallback(ConfigFactory.parseMap(SETTINGS))
                .withFallback(ConfigFactory.load("it")));
    URI admin = URI.create("http://127.0.0.1:" + driver.adminPort() + "/");
    nodes.put(Driver.NAME, new Ports(driver.clusterPort(), driver.linkPort(), admin));
  }

  private JvmNodeBuilder nodeBuilder(JvmMesh mesh, String name) {
    int cluster = name.equals("one") ? seedPort(mesh) : UnusedPorts.next();
    int link = UnusedPorts.next();
    JvmNodeBuilder node =
        mesh.node(name)
            .env("MESH_SERVICES", "probe,relay")
            .env("MESH_PORT", "" + cluster)
            .env("MESH_LINK_PORT", "" + link)
            .jvm("-Dconfig.resource=it.conf");
    Stream.of(SETTINGS, certificates.settings(name))
        .forEach(
            settings ->
                settings.forEach((key, value) -> node.jvm("-D%s=%s".formatted(key, value))));
    nodes.put(
        name, new Ports(cluster, link, URI.create("http://127.0.0.1:" + node.adminPort() + "/")));
    return node;
  }

  /** Alternates between direct and relayed calls, so that every node calls every other node. */
  private CompletionStage<String> call() {
    if (callCount.getAndIncrement() % 2 == 0) {
      ServiceClient<Probe.Command> probe = driver.asService().client(Probe.CONTRACT);
      return probe.<Probe.Served>ask(r -> new Probe.Work(50, r)).thenApply(Probe.Served::by);
    }
    return driver
        .asService()
        .client(Relay.CONTRACT)
        .<Relay.Passed>ask(r -> new Relay.Pass(50, r))
        .thenCompose(
            passed ->
                passed.failure().isEmpty()
                    ? CompletableFuture.completedFuture(passed.by())
                    : CompletableFuture.failedFuture(new IllegalStateException(passed.failure())));
  }

  /** Renews the certificate of each node in turn and waits for the node to reload it. */
  private void renewAll(String authority) throws Exception {
    for (String node : nodes.keySet()) {
      long before = reloads(node);
      certificates.renew(node, authority);
      await().atMost(TIMEOUT).until(() -> reloads(node) > before);
    }
  }

  /** Replaces the trusted CAs on all nodes and waits until every node has reloaded them. */
  private void trustAll(String... authorities) throws Exception {
    Map<String, Long> before = new LinkedHashMap<>();
    for (String node : nodes.keySet()) {
      before.put(node, reloads(node));
    }
    for (String node : nodes.keySet()) {
      certificates.trust(node, authorities);
    }
    for (String node : nodes.keySet()) {
      await().atMost(TIMEOUT).until(() -> reloads(node) > before.get(node));
    }
  }

  /**
   * Corrupts a certificate file and checks that the node reports the file and continues to serve
   * calls.
   */
  private void corruptCertificate(ClosedLoopLoad load) throws Exception {
    String file = "two.pem";
    String before = Files.readString(certificates.file(file));
    URI ready = nodes.get("two").admin().resolve("/health/ready");
    certificates.replace(file, "-----BEGIN CERTIFICATE-----\ntruncated");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(Http.get(ready))
                    .contains(
                        "previous credentials remain in use", certificates.file(file).toString()));
    long broken = System.nanoTime();
    await().atMost(TIMEOUT).until(() -> load.servers(broken).contains("two"));
    certificates.replace(file, before);
    await()
        .atMost(TIMEOUT)
        .until(() -> !Http.get(ready).contains("previous credentials remain in use"));
  }

  /**
   * Asserts that the cluster and link ports of all nodes present a certificate issued by {@code
   * authority} and reject certificates issued by {@code old}.
   */
  private void assertOnlyAuthority(String authority, String old) throws Exception {
    certificates.renew("stranger", old);
    certificates.trust("stranger", old, authority);
    for (Map.Entry<String, Ports> node : nodes.entrySet()) {
      for (int port : List.of(node.getValue().cluster(), node.getValue().link())) {
        assertThat(certificates.issuerAt(port, Driver.NAME)).isEqualTo("CN=" + authority);
        assertThat(certificates.isRejectedAt(port, "stranger")).isTrue();
      }
      await()
          .atMost(TIMEOUT)
          .until(
              () ->
                  !Http.get(node.getValue().admin().resolve("/health/ready"))
                      .contains("cluster-tls"));
    }
  }

  private long reloads(String node) throws IOException {
    return Stream.of(Http.get(nodes.get(node).admin().resolve("/metrics")).split("\n", -1))
        .filter(line -> line.startsWith("mesh_cluster_certificate_reloads_total "))
        .mapToLong(line -> Math.round(Double.parseDouble(line.substring(line.indexOf(' ')))))
        .sum();
  }

  private static int seedPort(JvmMesh mesh) {
    return Integer.parseInt(mesh.seeds().substring(mesh.seeds().indexOf(':') + 1));
  }
}
