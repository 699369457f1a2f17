package io.actormesh.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.external.ExternalReply;
import io.actormesh.runtime.failure.NoRoute;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the discovery of external services through the HTTP API and the DNS interface of a real
 * Consul agent.
 */
@Tag("full")
class ConsulExternalTest {

  private static final String SETTINGS =
      """
      external {
        billing { lookup-interval = 100 ms }
        billing-by-dns {
          discovery = dns, name = service.consul, port-name = billing
          lookup-interval = 100 ms
        }
      }
      """;

  @TempDir Path folder;

  @Test
  void callsInstancesDiscoveredThroughConsulApiOrDns() throws Exception {
    HttpServer one = server("one");
    HttpServer two = server("two");
    try (ConsulAgent agent = ConsulAgent.start(folder)) {
      agent.register("billing", one.getAddress().getPort());
      agent.register(
          "billing",
          two.getAddress().getPort(),
          body -> {
            body.putArray("Tags").add("canary").add("tier=gold");
            body.putObject("Meta").put("version", "v2");
          });
      // A TTL check is critical until it is first updated.
      agent.register(
          "billing", UnusedPorts.next(), body -> body.putObject("Check").put("TTL", "1h"));
      awaitCondition(() -> agent.passingInstances("billing").size() == 2);
      // The DNS lookup for this service returns only an IP address, so the port must be configured.
      String site =
          "external.site { discovery = dns, name = billing.service.consul, port = "
              + one.getAddress().getPort()
              + " }\n";
      MeshNode node =
          ConsulNodes.builder("caller", agent, SETTINGS + site, agent.nameserverSetting()).start();
      try {
        ExternalClient billing = node.asService().external("billing");
        awaitCondition(() -> respondingServers(billing).equals(Set.of("one", "two")));
        assertThat(admin(node, "/mesh/v1/services").toString()).contains("\"instances\":2");
        assertThat(admin(node, "/mesh/v1/services/billing").toString())
            .contains("\"canary\":\"true\"", "\"tier\":\"gold\"", "\"version\":\"v2\"");
        ExternalClient byDns = node.asService().external("billing-by-dns");
        awaitCondition(() -> respondingServers(byDns).equals(Set.of("one", "two")));
        assertThat(node.asService().external("site").send("/host", HttpRequest.Builder::GET))
            .succeedsWithin(Duration.ofSeconds(20))
            .extracting(ExternalReply::text)
            .isEqualTo("billing.service.consul:" + one.getAddress().getPort());
        assertThatThrownBy(() -> call(node.asService().external("nobody")))
            .hasCauseInstanceOf(NoRoute.class)
            .hasMessageContaining("(actormesh-consul) returned no addresses");

        agent.deregister("billing", one.getAddress().getPort());
        awaitCondition(() -> respondingServers(billing).equals(Set.of("two")));
        agent.kill();
        awaitCondition(
            () ->
                admin(node, "/mesh/v1/check")
                    .toString()
                    .contains("billing failed, so the last known instances are used"));
        assertThat(respondingServers(billing)).containsExactly("two");
      } finally {
        node.kill().toCompletableFuture().orTimeout(30, SECONDS).join();
      }
    } finally {
      one.stop(0);
      two.stop(0);
    }
  }

  @Test
  void followsWeightsAndWarningsWithoutPolling() throws Exception {
    HttpServer one = server("one");
    HttpServer two = server("two");
    try (ConsulAgent agent = ConsulAgent.start(folder)) {
      register(agent, one, 9, "passing");
      register(agent, two, 1, "passing");
      MeshNode node =
          ConsulNodes.builder(
                  "caller",
                  agent,
                  "external.billing.lookup-interval = 1 h, services.billing.balance.algorithm ="
                      + " weighted-round-robin",
                  "")
              .start();
      try {
        ExternalClient billing = node.asService().external("billing");
        awaitCondition(
            () -> {
              long heavy =
                  Stream.generate(() -> call(billing).text())
                      .limit(100)
                      .filter("one"::equals)
                      .count();
              return heavy >= 85 && heavy <= 95;
            });

        register(agent, one, 9, "warning");
        awaitCondition(() -> respondingServers(billing).equals(Set.of("two")));
        register(agent, two, 1, "critical");
        awaitCondition(() -> respondingServers(billing).equals(Set.of("one")));
      } finally {
        node.kill().toCompletableFuture().orTimeout(30, SECONDS).join();
      }
    } finally {
      one.stop(0);
      two.stop(0);
    }
  }

  private static void register(ConsulAgent agent, HttpServer server, int weight, String status)
      throws Exception {
    if (!status.equals("passing")) {
      agent.deregister("billing", server.getAddress().getPort());
    }
    agent.register(
        "billing",
        server.getAddress().getPort(),
        body -> {
          body.putObject("Weights").put("Passing", weight).put("Warning", 1);
          body.putObject("Check").put("TTL", "1h").put("Status", status);
        });
  }

  private static JsonNode admin(MeshNode node, String path) throws IOException {
    return Http.json(URI.create("http://127.0.0.1:" + node.adminPort() + path));
  }

  private static Set<String> respondingServers(ExternalClient client) {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < 20; i++) {
      names.add(call(client).text());
    }
    return names;
  }

  private static ExternalReply call(ExternalClient client) {
    return client.send("/invoices/7", HttpRequest.Builder::GET).orTimeout(30, SECONDS).join();
  }

  private static HttpServer server(String name) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/invoices",
        exchange -> {
          try (exchange) {
            byte[] body = name.getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.createContext(
        "/host",
        exchange -> {
          try (exchange) {
            byte[] body = exchange.getRequestHeaders().getFirst("Host").getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }

  private static void awaitCondition(Callable<Boolean> condition) {
    await()
        .atMost(Duration.ofSeconds(20))
        .pollInterval(Duration.ofMillis(50))
        .ignoreExceptions()
        .until(condition);
  }
}
