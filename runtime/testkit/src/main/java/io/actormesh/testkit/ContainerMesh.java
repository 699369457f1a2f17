package io.actormesh.testkit;

import com.typesafe.config.Config;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.MeshClusterBuilder.Spec;
import java.util.Map;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * A test mesh whose first node a container, such as a Spring context, starts and stops.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ContainerMesh {

  private final Spec spec;
  private final MeshCluster mesh;

  /**
   * Creates a mesh without nodes.
   *
   * @param config the complete configuration of the nodes
   * @param declarations declares the services of the nodes that a test adds
   */
  public ContainerMesh(Config config, Consumer<MeshNodeBuilder> declarations) {
    this.spec =
        new Spec(
            TestNodeConfig.newName(),
            TestNodeConfig.withFaultInjection(config),
            (node, index) -> declarations.accept(node),
            index -> Map.of(),
            1,
            new MeshFaults());
    this.mesh = new MeshCluster(spec);
  }

  /** Gives the container's node the configuration, the clock and the stubs of the mesh. */
  public void prepare(MeshNodeBuilder node) {
    mesh.prepare(node, 0);
  }

  /** Adds the container's node, and returns the mesh. */
  public MeshCluster attach(MeshNode node) {
    mesh.onStarted(0, node);
    return mesh;
  }

  /** Removes the stubs, the faults and the additional nodes of the previous test. */
  public void restore() {
    spec.faults().clear();
    // Without a running node, the mesh would start one outside of the container.
    if (!mesh.nodes().isEmpty()) {
      mesh.restore();
    }
  }

  /** Stops the nodes that are still running. */
  public void close() {
    mesh.close();
  }
}
