package io.actormesh.manual;

import io.actormesh.testkit.FaultKind;
import io.actormesh.testkit.FaultPlan;
import io.actormesh.testkit.MeshCluster;

/** The code of docs/how-to/test-a-service.md that runs without JUnit. */
final class TestKitSnippets {

  void selectFaults(MeshCluster mesh) {
    mesh.injectFaults(FaultPlan.random().withKinds(FaultKind.LOST_REPLY).withServices("visits"));
  }
}
