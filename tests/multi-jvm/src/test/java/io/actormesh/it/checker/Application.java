package io.actormesh.it.checker;

import io.actormesh.runtime.node.MeshNodeBuilder;

/** The part of a {@link Workload} that runs in each node. */
public interface Application {

  /**
   * The environment of a node.
   *
   * @param release the release of the application: 1 before the update, 2 after it, and 3 after the
   *     rollback of the libraries
   */
  record Context(String node, int release, SharedFiles files) {}

  /** Declares the services. Their names and routes must differ from those of other workloads. */
  void declare(MeshNodeBuilder node, Context context);
}
