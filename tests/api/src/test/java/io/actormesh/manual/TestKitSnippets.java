package io.actormesh.manual;

import io.actormesh.manual.ExposeAServiceSnippets.Greeter;
import io.actormesh.testkit.MeshCluster;

/** The code of docs/reference/test-kit.md. */
@SuppressWarnings({"try", "UnusedVariable"})
final class TestKitSnippets {

  void start() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(3)
            .each((node, index) -> node.host(Greeter.CONTRACT, Greeter::create))
            .start()) {
      // Call the services here.
    }
  }
}
