package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.UnusedPorts;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a node under {@code ulimit -n 1024}. */
@Tag("full")
class FileDescriptorLimitTest {

  @Test
  void idleConnectionsLeaveDescriptorsForNewClientsAndProbes() throws Exception {
    int http = UnusedPorts.next();
    URI live = URI.create("http://127.0.0.1:" + UnusedPorts.next() + "/health/live");
    URI probeUri = URI.create("http://127.0.0.1:" + http + "/probe/look");
    RunningProgram node =
        Program.java("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
            .arguments("-Dactormesh.ingress.trusted-proxies=127.0.0.1")
            .arguments("-cp", System.getProperty("java.class.path"), ProbeNode.class.getName())
            .prefix(List.of("sh", "-c", "ulimit -n 1024 && exec \"$@\"", "sh"))
            .env("MESH_NODE", "limited")
            .env("MESH_PORT", "0")
            .env("MESH_HTTP_PORT", String.valueOf(http))
            .env("MESH_ADMIN_PORT", String.valueOf(live.getPort()))
            .start();
    try {
      await()
          .atMost(90, SECONDS)
          .ignoreExceptions()
          .until(() -> Http.post(probeUri, "{\"millis\":0}").status() == 200);

      try (NonReadingClients idle = new NonReadingClients(http, 1500)) {
        idle.send("G");

        assertThat(Http.post(probeUri, "{\"millis\":0}").status()).isEqualTo(200);
        assertThat(Http.get(live)).contains("live");
        assertThat(node.output())
            .contains("576 connections", "raise ulimit -n")
            .doesNotContain("Too many open files");
      }
    } finally {
      node.kill();
    }
  }
}
