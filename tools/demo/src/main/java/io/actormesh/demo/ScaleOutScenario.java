package io.actormesh.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds a node under load. The new node must receive calls, and no request may be lost. */
final class ScaleOutScenario implements Scenario {

  private static final Duration MEASURED = Duration.ofSeconds(6);
  private static final String SERVICE = "pricing";

  private final Node added;

  ScaleOutScenario(Node added) {
    this.added = added;
  }

  @Override
  public String title() {
    return "Add a node";
  }

  @Override
  public String description() {
    return added.name() + " joins under load.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    mesh.traffic().resume();
    long start = System.nanoTime();
    mesh.start(added);
    Optional<String> problem = mesh.awaitReady();
    if (problem.isPresent()) {
      return Result.aborted(problem.get());
    }
    String took = Text.secondsSince(start);
    Shares shares = Shares.during(mesh, SERVICE, MEASURED);
    Window window = mesh.traffic().pause();
    List<String> violations = new ArrayList<>(window.lostRequests());
    Node adminNode = mesh.alive().get(0);
    if (!mesh.await(
        () -> mesh.admin().calls(adminNode, SERVICE).getOrDefault(added.name(), 0L) > 0)) {
      violations.add(added.name() + " never received a call.");
    }
    return new Result(
        window.failed(),
        List.of(
            added.name() + " was ready after " + took + "; " + window.failed() + ".",
            "Distribution of the calls to " + SERVICE + " since then: " + shares + ".",
            "The customers keep their connections, and a call leaves its node only if that node is busy."),
        violations);
  }
}
