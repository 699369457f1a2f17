package io.actormesh.runtime.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.node.Greeter.Greet;
import io.actormesh.runtime.node.Greeter.Greeting;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the example in {@code runtime/README.md}. */
class ReadmeExampleTest {

  @Test
  void nodeCallsAServiceOnAnotherNode() throws Exception {
    try (MeshNode server = builder("").host(Greeter.CONTRACT, Greeter::create).start();
        MeshNode caller = builder("127.0.0.1:" + server.clusterPort()).start()) {
      var greeter = caller.client(Greeter.CONTRACT).asService();
      Greeting greeting = greeter.ask(Greet::new, "Ann").get(20, SECONDS);

      assertThat(greeting.text()).isEqualTo("Hello, Ann!");
    }
  }

  private static MeshNodeBuilder builder(String seeds) {
    return MeshNode.builder()
        .environment(
            Map.of(
                "MESH_SEEDS", seeds,
                "MESH_PORT", "0",
                "MESH_HTTP_PORT", "",
                "MESH_ADMIN_PORT", "0"));
  }
}
