package io.actormesh.durable.views;

import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@MeshTest(nodes = 3)
@Tag("full")
class H2ViewTest extends ViewContract {

  private static MeshCluster mesh;

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    declare(node, index);
  }

  @BeforeAll
  static void keep(MeshCluster started) {
    mesh = started;
  }

  @Override
  MeshCluster mesh() {
    return mesh;
  }
}
