package io.actormesh.testkit;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.access.TestCallerSetup;
import io.actormesh.runtime.fault.FaultSetup;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.state.ApplicationClock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** A builder for a {@link MeshCluster}. Not thread-safe. */
public final class MeshClusterBuilder {

  private static final int MAX_NODES = 32;

  private int nodes = 1;
  private String config = "";
  private NodeSetup setup = (node, index) -> {};
  private IntFunction<Map<String, String>> environment = index -> Map.of();

  MeshClusterBuilder() {}

  /** Sets the initial number of nodes, from 1 to 32. The default is 1. */
  @CanIgnoreReturnValue
  public MeshClusterBuilder nodes(int count) {
    if (count < 1 || count > MAX_NODES) {
      throw new IllegalArgumentException("nodes: " + count + " (expected: 1 to " + MAX_NODES + ")");
    }
    nodes = count;
    return this;
  }

  /**
   * Sets the callback that configures the services that each node hosts and exposes. By default,
   * nodes host no services.
   */
  @CanIgnoreReturnValue
  public MeshClusterBuilder each(NodeSetup nodeSetup) {
    setup = nodeSetup;
    return this;
  }

  /**
   * Sets the HOCON configuration of all nodes. It overrides the test kit's defaults, which in turn
   * override {@code application.conf}.
   */
  @CanIgnoreReturnValue
  public MeshClusterBuilder config(String hocon) {
    config = hocon;
    return this;
  }

  /**
   * Sets a function that returns the {@code MESH_*} environment variables for a node index, such as
   * {@code MESH_ZONE} or {@code MESH_SERVICES}. The environment of the test process is ignored, and
   * the test kit sets the node names and seeds.
   */
  @CanIgnoreReturnValue
  public MeshClusterBuilder environment(IntFunction<Map<String, String>> variables) {
    environment = variables;
    return this;
  }

  /**
   * Starts the nodes and waits until every node sees all members. If a node fails to start,
   * terminates the other nodes and throws the failure.
   */
  public MeshCluster start() {
    String name = TestNodeConfig.newName();
    // The configuration is parsed first so that a syntax error is reported before any node starts.
    ConfigFactory.parseString(config);
    return MeshCluster.start(
        new Spec(
            name, TestNodeConfig.of(name, config), setup, environment, nodes, new MeshFaults()));
  }

  /**
   * The specification from which the nodes of a mesh are created.
   *
   * @param nodes the initial number of nodes
   */
  record Spec(
      String mesh,
      Config config,
      NodeSetup setup,
      IntFunction<Map<String, String>> environment,
      int nodes,
      MeshFaults faults) {

    CompletionStage<MeshNode> start(
        int index, List<String> seeds, ServiceStubs stubs, ApplicationClock clock) {
      try {
        MeshNodeBuilder node = MeshNode.builder();
        setup.describe(node, index);
        prepare(node, index, stubs, clock);
        return node.environment(variables(index, seeds)).startAsync();
      } catch (RuntimeException failure) {
        // Return a failed future instead of throwing, because the caller must still wait for other
        // nodes that may already be starting.
        return CompletableFuture.failedFuture(failure);
      }
    }

    /** Adds the configuration and the setups of the test kit to a node's declarations. */
    void prepare(MeshNodeBuilder node, int index, ServiceStubs stubs, ApplicationClock clock) {
      NodeThreads.remove(threadsName(index));
      node.setup(new FaultSetup(faults))
          .setup(clock)
          .setup(new TestCallerSetup())
          .setup(stubs.setup())
          .config(config.withValue(PausableDispatcher.NODE, threads(index)));
    }

    private ConfigValue threads(int index) {
      return ConfigValueFactory.fromAnyRef(threadsName(index));
    }

    /**
     * Returns the name under which the executors of the node with the given index are registered in
     * {@link NodeThreads}.
     */
    String threadsName(int index) {
      return mesh + "/" + index;
    }

    private Map<String, String> variables(int index, List<String> seeds) {
      Map<String, String> variables = new TreeMap<>(environment.apply(index));
      variables.put("MESH_NODE", "node-" + index);
      variables.put("MESH_SEEDS", String.join(",", seeds));
      return variables;
    }
  }
}
