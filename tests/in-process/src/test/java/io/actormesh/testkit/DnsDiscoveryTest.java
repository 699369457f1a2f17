package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the discovery of external services against real name servers. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
@Needs("dnsmasq")
class DnsDiscoveryTest {

  private static final String RECORD = "--host-record=billing.shop.test,127.0.0.1";
  private static final String AUTHORITATIVE = "--local=/test/";

  private final Map<Integer, RunningProgram> servers = new HashMap<>();
  private final int first = UnusedPorts.next();
  private final int second = UnusedPorts.next();
  private ProxiedServer backend;

  @BeforeEach
  void start() throws IOException {
    backend = new ProxiedServer();
  }

  @AfterEach
  void stop() {
    servers.values().forEach(RunningProgram::kill);
    backend.close();
  }

  /**
   * Starts or replaces a dnsmasq without upstream servers, which refuses every name that its
   * options do not cover.
   */
  private void serve(int port, String... options) {
    Optional<Path> program = InstalledServers.findExecutable("dnsmasq", "dnsmasq/usr/sbin");
    Prerequisites.require(program.isPresent(), "dnsmasq");
    if (servers.containsKey(port)) {
      servers.get(port).kill();
    }
    Program dnsmasq =
        InstalledServers.withLibraries(program.orElseThrow())
            .arguments("--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts")
            .arguments("--bind-interfaces", "--listen-address=127.0.0.1", "--port=" + port)
            .arguments(options);
    servers.put(port, dnsmasq.start());
    await()
        .ignoreExceptions()
        .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
  }

  private MeshCluster node(String service) {
    return MeshCluster.builder()
        .nodes(1)
        .config(
            """
            pekko.io.dns.async-dns { nameservers = ["127.0.0.1:%d", "127.0.0.1:%d"], search-domains = [refused.example, shop.test], ndots = 1 }
            actormesh.services.billing.balance.algorithm = weighted-round-robin
            actormesh.external.billing { discovery = dns, lookup-interval = 50 ms, deadline = 20 s, %s }
            """
                .formatted(first, second, service))
        .start();
  }

  private static String call(MeshCluster mesh) {
    return mesh.node(0)
        .asService()
        .external("billing")
        .send("/a", HttpRequest.Builder::GET)
        .handle((reply, failure) -> failure == null ? "OK" : failure.toString())
        .join();
  }

  private static String health(MeshCluster mesh) throws Exception {
    return TwoClusters.admin(mesh, "/health/ready");
  }

  @Test
  void errorKeepsTheLastAnswerButAnEmptyAnswerReplacesIt() throws Exception {
    serve(first, RECORD);
    serve(second);
    try (MeshCluster mesh = node("port = " + backend.port())) {
      assertThat(call(mesh)).isEqualTo("OK");

      serve(first);
      await()
          .untilAsserted(
              () ->
                  assertThat(health(mesh))
                      .contains("last known instances", first + " responded with Refused"));
      assertThat(call(mesh)).isEqualTo("OK");

      serve(second, RECORD);
      await().untilAsserted(() -> assertThat(health(mesh)).doesNotContain("last known instances"));

      serve(second, AUTHORITATIVE);
      await().untilAsserted(() -> assertThat(call(mesh)).contains("returned no addresses"));
    }
  }

  @Tag("full")
  @Test
  void silentServerIsSkippedAndAliasesAreFollowed() throws Exception {
    // Nothing listens on the first port.
    serve(second, AUTHORITATIVE, RECORD, "--cname=pay.shop.test,billing.shop.test");
    try (MeshCluster mesh = node("name = pay.shop.test, port = " + backend.port())) {
      assertThat(call(mesh)).isEqualTo("OK");
    }
  }

  @Test
  void switchedAliasAppliesAfterItsOwnTtl() throws Exception {
    String blue = "--host-record=blue.shop.test,127.0.0.1,3600";
    String green = "--host-record=green.shop.test,127.0.0.2,3600";
    String outer = "--cname=pay.shop.test,live.shop.test,3600";
    serve(first, AUTHORITATIVE, blue, green, outer, "--cname=live.shop.test,blue.shop.test,1");
    serve(second);
    try (MeshCluster mesh = node("name = pay.shop.test, port = " + backend.port())) {
      assertThat(call(mesh)).isEqualTo("OK");

      serve(first, AUTHORITATIVE, blue, green, outer, "--cname=live.shop.test,green.shop.test,1");

      await()
          .untilAsserted(
              () ->
                  assertThat(TwoClusters.admin(mesh, "/mesh/v1/services/billing"))
                      .contains("127.0.0.2:" + backend.port())
                      .doesNotContain("127.0.0.1:" + backend.port()));
    }
  }

  @Tag("full")
  @Test
  void serviceTargetThatIsAnAliasIntoAnotherZoneIsResolved() throws Exception {
    // The first server returns the CNAME without an address, and forwards queries for its target.
    serve(
        first,
        "--local=/shop.test/",
        "--srv-host=_api._tcp.shop.test,pay.shop.test," + backend.port(),
        "--cname=pay.shop.test,billing.bank.test",
        "--server=/bank.test/127.0.0.1#" + second);
    serve(second, AUTHORITATIVE, "--host-record=billing.bank.test,127.0.0.1");
    try (MeshCluster mesh = node("name = shop.test, port-name = api")) {
      await()
          .untilAsserted(
              () ->
                  assertThat(TwoClusters.admin(mesh, "/mesh/v1/services/billing"))
                      .contains("127.0.0.1:" + backend.port()));
      assertThat(call(mesh)).isEqualTo("OK");
    }
  }

  @Tag("full")
  @Test
  void callsGoToTheLowestReachablePriorityByWeight() throws Exception {
    int lightPort = UnusedPorts.next();
    int heavyPort = UnusedPorts.next();
    int sparePort = UnusedPorts.next();
    String srv = "--srv-host=_api._tcp.shop.test,billing.shop.test,";
    serve(
        first,
        RECORD,
        srv + heavyPort + ",10,95",
        srv + lightPort + ",10,5",
        srv + sparePort + ",10,0",
        srv + backend.port() + ",20,100");
    try (MeshCluster mesh = node("name = shop.test, port-name = api, max-attempts = 4")) {
      try (ProxiedServer spare = new ProxiedServer(sparePort)) {
        try (ProxiedServer heavy = new ProxiedServer(heavyPort);
            ProxiedServer light = new ProxiedServer(lightPort)) {
          awaitDistribution(mesh, List.of(38, 2, 0, 0), heavy, light, spare, backend);
        }
        awaitDistribution(mesh, List.of(40, 0), spare, backend);
      }
      awaitDistribution(mesh, List.of(40), backend);
      try (ProxiedServer light = new ProxiedServer(lightPort)) {
        awaitDistribution(mesh, List.of(40, 0), light, backend);
      }
    }
  }

  private static void awaitDistribution(
      MeshCluster mesh, List<Integer> expected, ProxiedServer... backends) {
    await()
        .atMost(60, TimeUnit.SECONDS)
        .untilAsserted(() -> assertThat(distribute(mesh, backends)).isEqualTo(expected));
  }

  /** Makes 40 calls, and returns how many of them each server has received. */
  private static List<Integer> distribute(MeshCluster mesh, ProxiedServer... backends) {
    Stream.of(backends).forEach(each -> each.requests.clear());
    for (int i = 0; i < 40; i++) {
      assertThat(call(mesh)).isEqualTo("OK");
    }
    return Stream.of(backends).map(each -> each.requests.size()).toList();
  }

  @Tag("full")
  @Test
  void referralIsSkippedInTheDiscoveryOfNodesAndOfServices(@TempDir Path folder) throws Exception {
    int adminPort = UnusedPorts.next();
    serve(
        second, AUTHORITATIVE, RECORD, "--srv-host=_contact._tcp.shop.test,localhost," + adminPort);
    String settings =
        """
        pekko.io.dns.async-dns.search-domains = []
        actormesh.discovery {
          method = dns, name = shop.test, port-name = contact, required-nodes = 1
          stable-margin = 100 ms, dns.nameservers = ["127.0.0.1:%d", "127.0.0.1:%d"]
        }
        actormesh.external.billing { discovery = dns, name = billing.shop.test, port = %d, deadline = 20 s }
        """
            .formatted(first, second, backend.port());
    try (DatagramSocket referrer = new DatagramSocket(first, InetAddress.getLoopbackAddress())) {
      new Thread(() -> sendReferrals(referrer)).start();
      MeshNode node =
          MeshNode.builder()
              .environment(
                  Map.of(
                      "MESH_HOST", "localhost",
                      "MESH_PORT", "0",
                      "MESH_HTTP_PORT", "",
                      "MESH_POLICIES_DIR", folder.toString(),
                      "MESH_ADMIN_PORT", Integer.toString(adminPort)))
              .config(ConfigFactory.load(ConfigFactory.parseString(settings)))
              .start();
      try {
        assertThat(
                node.asService()
                    .external("billing")
                    .send("/a", HttpRequest.Builder::GET)
                    .join()
                    .status())
            .isEqualTo(200);
      } finally {
        node.kill().toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
      }
    }
  }

  /** Responds with NOERROR, no answer, and neither AA nor RA, until the socket is closed. */
  private static void sendReferrals(DatagramSocket socket) {
    try {
      while (true) {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        socket.receive(packet);
        packet.getData()[2] |= (byte) 0x80;
        socket.send(packet);
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  @Tag("full")
  @Test
  void serviceRecordsThatExceedADatagramAreComplete() throws Exception {
    serve(
        first,
        Stream.concat(
                Stream.of(RECORD),
                IntStream.range(1, 151)
                    .mapToObj(port -> "--srv-host=_api._tcp.shop.test,billing.shop.test," + port))
            .toArray(String[]::new));
    try (MeshCluster mesh = node("name = shop.test, port-name = api")) {
      await()
          .untilAsserted(
              () ->
                  assertThat(TwoClusters.admin(mesh, "/mesh/v1/services"))
                      .contains("\"instances\" : 150"));
      assertThat(TwoClusters.admin(mesh, "/mesh/v1/services/billing")).contains("127.0.0.1:150");
    }
  }
}
