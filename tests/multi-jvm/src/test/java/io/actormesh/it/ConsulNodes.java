package io.actormesh.it;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.IOException;
import java.net.URI;
import java.util.Map;

/** Creates nodes in this JVM that are configured to use a Consul agent. */
final class ConsulNodes {

  private static final String COMMON =
      """
      actormesh {
        cluster { host = "127.0.0.1", port = 0 }
        link.port = 0
        ingress.port = 0
        admin.port = 0
        drain { quiet-period = 100 ms, patience = 10 s }
        consul { check-ttl = 1 s, timeout = 5 s }
      }
      pekko.coordinated-shutdown { run-by-jvm-shutdown-hook = off, exit-jvm = off }
      """;

  private ConsulNodes() {}

  /**
   * Returns a builder for a node that uses the agent.
   *
   * @param settings additional settings, relative to {@code actormesh}
   */
  static MeshNodeBuilder builder(String name, ConsulAgent agent, String settings) {
    return builder(name, agent, settings, "");
  }

  /** Returns a builder for a node that uses the agent, with additional Pekko settings. */
  static MeshNodeBuilder builder(
      String name, ConsulAgent agent, String settings, String pekkoSettings) {
    Config config =
        ConfigFactory.parseString("actormesh {\n" + settings + "\n}\n" + pekkoSettings)
            .withFallback(
                ConfigFactory.parseString(
                    "actormesh { node.name = "
                        + name
                        + "\nconsul.address = \""
                        + agent.address()
                        + "\" }"))
            .withFallback(ConfigFactory.parseString(COMMON))
            .withFallback(ConfigFactory.parseResources("it.conf"))
            .withFallback(ConfigFactory.load())
            .resolve();
    return ProbeNode.builder(name).config(config).environment(Map.of());
  }

  /** Returns the members of the mesh as reported by the node's admin API. */
  static JsonNode members(MeshNode node) throws IOException {
    return Http.json(URI.create("http://127.0.0.1:" + node.adminPort() + "/mesh/v1/nodes"))
        .path("nodes");
  }
}
