package io.actormesh.runtime.node.system;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.UnusedPorts;
import java.util.Map;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
@Tag("extended")
class IndexedPropertiesTest {

  @Test
  void seedNodesAndRolesCanBeSystemProperties() throws Exception {
    int port = UnusedPorts.next();
    Map<String, String> properties =
        Map.of(
            "pekko.remote.artery.canonical.port",
            String.valueOf(port),
            "pekko.cluster.seed-nodes.0",
            "pekko://Shop@127.0.0.1:" + port,
            "pekko.cluster.roles.0",
            "backend");
    properties.forEach(System::setProperty);
    ConfigFactory.invalidateCaches();
    try {
      MeshNode node =
          MeshNode.builder()
              .systemName("Shop")
              .environment(Map.of("MESH_ADMIN_PORT", "0", "MESH_HTTP_PORT", ""))
              .start();
      try {
        assertThat(node.clusterPort()).isEqualTo(port);
        assertThat(Cluster.get(node.system()).selfMember().getRoles()).contains("backend");
        assertThat(System.getProperties()).containsAllEntriesOf(properties);
      } finally {
        node.kill().toCompletableFuture().get(20, SECONDS);
      }
    } finally {
      properties.keySet().forEach(System::clearProperty);
      ConfigFactory.invalidateCaches();
    }
  }
}
