package io.actormesh.demo;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Restarts all nodes one at a time, as a rolling update does. No request may be lost. */
final class RollingRestartScenario implements Scenario {

  @Override
  public String title() {
    return "Restart every node";
  }

  @Override
  public String description() {
    return "The nodes are drained and restarted one at a time, under load.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    mesh.traffic().resume();
    long start = System.nanoTime();
    for (Node node : mesh.alive()) {
      Optional<String> problem = mesh.replace(node, Map.of());
      if (problem.isPresent()) {
        return Result.aborted(problem.get());
      }
    }
    Window window = mesh.traffic().pause();
    String nodes = Text.count(mesh.alive().size(), "node", "nodes");
    return new Result(
        window.failed(),
        List.of(
            "Restarted "
                + nodes
                + " in "
                + Text.secondsSince(start)
                + "; "
                + window.failed()
                + "."),
        window.lostRequests());
  }
}
