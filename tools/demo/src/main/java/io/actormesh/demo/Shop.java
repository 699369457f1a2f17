package io.actormesh.demo;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The nodes, database and customers of one run of the demo. The nodes are killed when this JVM
 * exits.
 *
 * @param logs the working directory of the nodes, which contains their log files
 */
record Shop(DemoMesh mesh, Path logs) {

  /**
   * The values of the nodes' {@code warehouse} label. The shop's configuration has a routing rule
   * for each value.
   */
  private static final List<String> WAREHOUSES = List.of("north", "east", "south", "west");

  /**
   * Starts the database and allocates ports, but starts no node.
   *
   * @param ingressNodes how many of the nodes receive the customers' requests
   */
  static Shop create(Path jar, int ingressNodes, PrintStream out, boolean terminal)
      throws IOException {
    FreePorts ports = new FreePorts(new SplittableRandom());
    Path logs = createLogDirectory();
    ShopDatabase database = ShopDatabase.start(jar);
    List<Node> nodes = new ArrayList<>();
    for (String warehouse : WAREHOUSES) {
      nodes.add(new Node("n" + (nodes.size() + 1), warehouse, jar, logs, database.url(), ports));
    }
    Outcomes outcomes = new Outcomes();
    Progress progress = new Progress(outcomes, out, terminal, System::nanoTime);
    Traffic traffic = Traffic.create(nodes.subList(0, ingressNodes), outcomes);
    Shop shop = new Shop(new DemoMesh(nodes, new Admin(), outcomes, traffic, progress), logs);
    Runtime.getRuntime().addShutdownHook(new Thread(shop::close, "stop-nodes"));
    return shop;
  }

  private static Path createLogDirectory() throws IOException {
    try {
      return Files.createTempDirectory("actormesh-demo-");
    } catch (IOException e) {
      throw new IOException("Failed to create the log directory: " + e, e);
    }
  }

  /** Kills the nodes and deletes their working directory. */
  void deleteLogs() throws IOException {
    close();
    try (Stream<Path> files = Files.walk(logs)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private void close() {
    mesh.progress().close();
    mesh.nodes().forEach(Node::close);
  }
}
