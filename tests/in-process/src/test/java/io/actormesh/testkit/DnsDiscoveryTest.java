package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.InstalledServers;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.ArrayList;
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
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the discovery of external services against real name servers. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class DnsDiscoveryTest {

  private static final String RECORD = "--host-record=billing.shop.test,127.0.0.1";
  private static final String AUTHORITATIVE = "--local=/test/";

  private final Map<Integer, Process> servers = new HashMap<>();
  private final int first = UnusedPorts.next();
  private final int second = UnusedPorts.next();
  private ProxiedServer backend;

  @BeforeEach
  void start() throws IOException {
    backend = new ProxiedServer();
  }

  @AfterEach
  void stop() {
    servers.values().forEach(Process::destroyForcibly);
    backend.close();
  }

  /**
   * Starts or replaces a dnsmasq without upstream servers, which refuses every name that its
   * options do not cover.
   */
  private void serve(int port, String... options) throws IOException {
    Optional<Path> program = InstalledServers.findExecutable("dnsmasq", "dnsmasq/usr/sbin");
    Prerequisites.require(program.isPresent(), "dnsmasq");
    if (servers.containsKey(port)) {
      servers.get(port).destroyForcibly().onExit().orTimeout(10, TimeUnit.SECONDS).join();
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                program.orElseThrow().toString(),
                "--no-daemon",
                "--conf-file=/dev/null",
                "--no-resolv",
                "--no-hosts",
                "--bind-interfaces",
                "--listen-address=127.0.0.1",
                "--port=" + port));
    command.addAll(List.of(options));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    InstalledServers.addLibraries(builder, program.orElseThrow());
    servers.put(port, builder.start());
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
            actormesh.external.billing { discovery = dns, lookup-interval = 50 ms, deadline = 20 s, %s }
            """
                .formatted(first, second, service))
        .start();
  }

  private static String call(MeshCluster mesh) {
    return mesh.node(0)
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

  @Test
  void silentServerIsSkippedAndAliasesAreFollowed() throws Exception {
    // Nothing listens on the first port.
    serve(second, AUTHORITATIVE, RECORD, "--cname=pay.shop.test,billing.shop.test");
    try (MeshCluster mesh = node("name = pay.shop.test, port = " + backend.port())) {
      assertThat(call(mesh)).isEqualTo("OK");
    }
  }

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
