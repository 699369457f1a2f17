package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.consul.ConsulClient;
import io.actormesh.membership.consul.ConsulEntry;
import io.actormesh.membership.consul.ConsulException;
import io.actormesh.membership.consul.ConsulException.Kind;
import io.actormesh.membership.consul.ConsulSettings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import org.apache.pekko.discovery.Discovery;
import org.apache.pekko.discovery.ServiceDiscovery;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a Consul agent that uses TLS and denies all requests without an ACL token. */
@Tag("extended")
class ConsulSecurityTest {

  private static final String RULES =
      "service_prefix \"\" { policy = \"write\" }\nnode_prefix \"\" { policy = \"read\" }";

  @TempDir Path folder;

  @Test
  void distinguishesForbiddenEmptyAndUnavailable() throws Exception {
    try (ConsulAgent agent = ConsulAgent.startSecured(folder)) {
      String restrictedToken = agent.createToken("blind", "node_prefix \"\" { policy = \"read\" }");

      assertThat(lookupFailure(agent, restrictedToken))
          .satisfies(forbidden("service:read of \"probe\""));
      assertThat(lookupFailure(agent, "none")).satisfies(forbidden("service:read", "node:read"));
      assertThat(lookupFailure(agent, "nobody-s")).satisfies(forbidden("ACL not found"));
      assertThat(lookUp(agent, agent.createToken("sees", RULES))).isEmpty();

      assertStartFailureNamesMissingPermission(agent, restrictedToken);

      ConsulClient untrusting = client(agent, "root", "none");
      assertThat(lookupFailure(untrusting).kind()).isEqualTo(Kind.UNAVAILABLE);
      agent.kill();
      ConsulException unavailable = lookupFailure(agent, "root");
      assertThat(unavailable.kind()).isEqualTo(Kind.UNAVAILABLE);
      assertThat(unavailable)
          .hasMessageContaining("No response from Consul at " + agent.secureAddress());
    }
  }

  @Test
  void reloadsTokenAndKeepsLastInstancesWhileConsulIsDown() throws Exception {
    try (ConsulAgent agent = ConsulAgent.startSecured(folder)) {
      Path file = folder.resolve("token");
      Files.writeString(file, agent.createToken("blind", "node_prefix \"\" { policy = \"read\" }"));
      MeshNode node = ConsulNodes.builder("ingress", agent, settings(agent, file)).start();
      try {
        assertThat(agent.instances("probe")).isEmpty();
        String first = agent.createToken("first", RULES);
        Files.writeString(file, first);
        eventually().until(() -> agent.passingInstances("probe").size() == 1);

        Files.writeString(file, agent.createToken("second", RULES));
        agent.revoke(first);
        node.withdraw("probe").toCompletableFuture().orTimeout(30, SECONDS).join();
        eventually().until(() -> agent.passingInstances("probe").isEmpty());

        assertThat(resolvedPorts(node)).containsExactly(node.httpPort().orElseThrow());
        agent.kill();
        assertThat(resolvedPorts(node)).containsExactly(node.httpPort().orElseThrow());
      } finally {
        node.kill().toCompletableFuture().orTimeout(30, SECONDS).join();
      }
    }
  }

  private static void assertStartFailureNamesMissingPermission(ConsulAgent agent, String token) {
    String settings =
        "discovery { method = consul, name = shop, join-timeout = 1500ms }\nconsul.token = \""
            + token
            + '"';
    assertThatThrownBy(() -> ConsulNodes.builder("blind", agent, settings).start())
        .isInstanceOf(StartException.class)
        .hasMessageContaining("no instances of 'shop' because the ACL token lacks service:read of");
  }

  private static String settings(ConsulAgent agent, Path token) {
    return "consul { publish = on, address = \""
        + agent.secureAddress()
        + "\", authority-file = \""
        + agent.caCertificate()
        + "\", token-file = \""
        + token
        + "\" }";
  }

  private static List<Integer> resolvedPorts(MeshNode node) {
    ServiceDiscovery consul = Discovery.get(node.system()).loadServiceDiscovery("actormesh-consul");
    return consul
        .lookup("relay", Duration.ofSeconds(10))
        .toCompletableFuture()
        .orTimeout(30, SECONDS)
        .join()
        .getAddresses()
        .stream()
        .map(target -> (Integer) target.getPort().orElseThrow())
        .toList();
  }

  private static Consumer<ConsulException> forbidden(String... fragments) {
    return problem -> {
      assertThat(problem.kind()).isEqualTo(Kind.FORBIDDEN);
      assertThat(problem.problem()).contains(fragments);
    };
  }

  private static List<ConsulEntry> lookUp(ConsulAgent agent, String token) {
    return client(agent, token, agent.caCertificate().toString())
        .passingInstances("probe")
        .toCompletableFuture()
        .orTimeout(30, SECONDS)
        .join();
  }

  private static ConsulException lookupFailure(ConsulAgent agent, String token) {
    return lookupFailure(client(agent, token, agent.caCertificate().toString()));
  }

  private static ConsulException lookupFailure(ConsulClient client) {
    return (ConsulException)
        client
            .passingInstances("probe")
            .handle((found, failure) -> failure)
            .toCompletableFuture()
            .orTimeout(30, SECONDS)
            .thenApply(failure -> failure instanceof ConsulException ? failure : failure.getCause())
            .join();
  }

  private static ConsulClient client(ConsulAgent agent, String token, String caFile) {
    String consul =
        "actormesh.consul { address = \""
            + agent.secureAddress()
            + "\", token = \""
            + token
            + "\", authority-file = \""
            + caFile
            + "\" }";
    ConsulSettings settings =
        NodeSettings.load(
                ConfigFactory.parseString(consul).withFallback(ConfigFactory.load()), Map.of())
            .consul();
    return new ConsulClient(settings, ForkJoinPool.commonPool());
  }

  private static ConditionFactory eventually() {
    return await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(50));
  }
}
