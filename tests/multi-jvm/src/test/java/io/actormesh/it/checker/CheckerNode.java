package io.actormesh.it.checker;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.nio.file.Path;

/** The main class of the nodes, which host the services of all workloads. */
public final class CheckerNode {

  /** The shared file with the settings of the workloads. */
  static final String SETTINGS = "workloads.conf";

  private CheckerNode() {}

  /**
   * Starts a node. The arguments are the release of the application, the directory of the shared
   * files, and the class name of each workload.
   */
  public static void main(String[] args) throws ReflectiveOperationException {
    Path directory = Path.of(args[1]);
    Application.Context context =
        new Application.Context(
            System.getenv("MESH_NODE"), Integer.parseInt(args[0]), new SharedFiles(directory));
    MeshNodeBuilder node =
        MeshNode.builder().config(ConfigFactory.parseFile(directory.resolve(SETTINGS).toFile()));
    for (int i = 2; i < args.length; i++) {
      Class.forName(args[i] + "$Services")
          .asSubclass(Application.class)
          .getConstructor()
          .newInstance()
          .declare(node, context);
    }
    node.start();
  }
}
