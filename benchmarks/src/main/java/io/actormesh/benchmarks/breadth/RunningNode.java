package io.actormesh.benchmarks.breadth;

import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.BenchConfig;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.util.Map;

/** A node on free ports. Closing it skips the drain, which would only lengthen the run. */
record RunningNode(MeshNode mesh) implements AutoCloseable {

  /** Starts a node with the defaults and {@code settings}, which are relative to actormesh. */
  static RunningNode start(String settings, MeshNodeBuilder builder) {
    return new RunningNode(
        builder
            .config(
                ConfigFactory.parseString(settings)
                    .atKey("actormesh")
                    .withFallback(BenchConfig.mesh()))
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
            .start());
  }

  int httpPort() {
    return mesh.httpPort().orElseThrow();
  }

  @Override
  public void close() {
    mesh.kill().toCompletableFuture().join();
  }
}
