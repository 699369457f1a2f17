package io.actormesh.demo;

import java.util.List;
import java.util.Optional;

/** Drains a node and restarts it, as a deployment does. No request may be lost. */
final class DrainScenario implements Scenario {

  private final Node node;

  DrainScenario(Node node) {
    this.node = node;
  }

  @Override
  public String title() {
    return "Drain a node (SIGTERM)";
  }

  @Override
  public String description() {
    return node.name() + " is stopped under load and restarted, as in a deployment.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    mesh.traffic().resume();
    long start = System.nanoTime();
    Optional<String> problem = mesh.drain(node);
    if (problem.isPresent()) {
      return Result.aborted(problem.get());
    }
    String drained = Text.secondsSince(start);
    long restart = System.nanoTime();
    mesh.start(node);
    problem = mesh.awaitReady();
    if (problem.isPresent()) {
      return Result.aborted(problem.get());
    }
    Window window = mesh.traffic().pause();
    return new Result(
        window.failed(),
        List.of(
            window.failed() + ".",
            node.name()
                + " exited "
                + drained
                + " after SIGTERM and was ready "
                + Text.secondsSince(restart)
                + " after its restart."),
        window.lostRequests());
  }
}
