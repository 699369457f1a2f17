package io.actormesh.manual;

import io.actormesh.manual.ExposeAServiceSnippets.Greeter;
import io.actormesh.testkit.FaultKind;
import io.actormesh.testkit.FaultPlan;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.SeededFaults;

/** The code of docs/how-to/test-a-service.md that runs without JUnit. */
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

  void selectFaults(MeshCluster mesh) {
    mesh.injectFaults(FaultPlan.random().withKinds(FaultKind.LOST_REPLY).withServices("visits"));
  }

  void reportFaults(MeshCluster mesh) {
    SeededFaults faults = mesh.injectFaults();
    try (faults) {
      // Call the services and check the results here.
    } catch (AssertionError | RuntimeException failure) {
      System.err.println(faults.report());
      throw failure;
    }
  }
}
