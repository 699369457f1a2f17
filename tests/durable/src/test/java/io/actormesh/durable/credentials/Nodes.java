package io.actormesh.durable.credentials;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Counter;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.util.HashMap;
import java.util.Map;

/** A node with an exposed durable service, which uses every kind of credential. */
final class Nodes {

  private Nodes() {}

  static MeshNodeBuilder builder(Config settings, Map<String, String> variables) {
    Map<String, String> environment =
        new HashMap<>(Map.of("MESH_PORT", "0", "MESH_ADMIN_PORT", "0", "MESH_HTTP_PORT", "0"));
    environment.putAll(variables);
    return MeshNode.builder()
        .config(settings)
        .environment(environment)
        .host(Counter.CONTRACT, Placement.keyed("name").storing(Counter.Count.class), Counter::new)
        .expose(Counter.CONTRACT);
  }

  /** Parses settings that are relative to {@code actormesh}. */
  static Config settings(String text) {
    return ConfigFactory.parseString("actormesh {\n" + text + "\n}");
  }
}
