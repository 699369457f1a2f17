package io.actormesh.demo;

import java.util.List;
import java.util.Optional;

/** Starts the initial nodes and waits until they have formed a cluster. */
final class JoinScenario implements Scenario {

  private final List<Node> nodes;

  JoinScenario(List<Node> nodes) {
    this.nodes = nodes;
  }

  @Override
  public String title() {
    return "Start " + nodes.size() + " nodes";
  }

  @Override
  public String description() {
    return "Each node is a JVM that hosts all " + ShopRequest.SERVICES + " services of a shop.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    long start = System.nanoTime();
    nodes.forEach(mesh::start);
    Optional<String> problem = mesh.awaitReady();
    if (problem.isPresent()) {
      return Result.aborted(problem.get());
    }
    String summary = "ready after " + Text.secondsSince(start);
    return new Result(summary, List.of("The cluster was " + summary + "."), List.of());
  }
}
