package io.actormesh.benchmarks.calls;

import io.actormesh.benchmarks.streams.RawStreams;
import io.actormesh.benchmarks.streams.StreamingService;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.util.Map;

/**
 * The main class of a backend JVM, which exits when its parent process exits. Arguments: {@code
 * mesh <seed port>} or {@code pekko-streams <seed port>}.
 */
public final class Backend {

  private Backend() {}

  public static void main(String[] arguments) throws IOException {
    int seed = Integer.parseInt(arguments[1]);
    Runnable stop =
        switch (arguments[0]) {
          case "mesh" -> mesh(seed);
          case "pekko-streams" -> RawStreams.server(seed)::terminate;
          default -> throw new IllegalArgumentException(arguments[0]);
        };
    awaitParent();
    stop.run();
    System.exit(0);
  }

  /** Signals readiness to the parent process and blocks until the parent exits. */
  public static void awaitParent() throws IOException {
    System.out.println("ready");
    // Standard input is a pipe from the parent, so it reaches end of stream when the parent exits.
    while (System.in.read() >= 0) {}
  }

  private static Runnable mesh(int seed) {
    MeshNode node =
        MeshNode.builder()
            .config(BenchConfig.mesh())
            .environment(
                Map.of(
                    "MESH_PORT", "0",
                    "MESH_HTTP_PORT", "",
                    "MESH_ADMIN_PORT", "0",
                    "MESH_SEEDS", "127.0.0.1:" + seed))
            .host(Echo.CONTRACT, Echo::create)
            .host(StreamingService.CONTRACT, StreamingService::create)
            .start();
    return () -> node.kill();
  }
}
