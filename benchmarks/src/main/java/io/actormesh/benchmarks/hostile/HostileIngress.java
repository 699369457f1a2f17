package io.actormesh.benchmarks.hostile;

import io.actormesh.benchmarks.calls.BenchConfig;
import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.benchmarks.streams.StreamingService;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.util.Map;

/**
 * The main class of the server JVM: an ingress with default settings and the service instances
 * behind it. It prints {@code ready <HTTP port>} and exits when its parent process exits.
 */
public final class HostileIngress {

  static final String ECHO = "/echo";
  static final String FLOW = "/flow?characters=1000";
  static final String WEIGH = "/weigh";

  private HostileIngress() {}

  public static void main(String[] arguments) throws IOException {
    MeshNode node =
        MeshNode.builder()
            .config(BenchConfig.mesh())
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
            .host(Echo.CONTRACT, Echo::create)
            .host(StreamingService.CONTRACT, StreamingService::create)
            .expose(Echo.CONTRACT, http -> http.post(ECHO, Echo.Say.class))
            .expose(
                StreamingService.CONTRACT,
                http ->
                    http.get("/flow", StreamingService.Flow.class)
                        .get(WEIGH, StreamingService.Weigh.class))
            .start();
    System.out.println("ready " + node.httpPort().getAsInt());
    while (System.in.read() >= 0) {}
    System.exit(0);
  }
}
