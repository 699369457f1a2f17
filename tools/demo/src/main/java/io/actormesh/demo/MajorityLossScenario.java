package io.actormesh.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Kills two of the three nodes and restarts them. The survivor must serve stateless requests and
 * reject stateful ones, and the mesh must heal without losing state.
 */
record MajorityLossScenario(Node survivor, List<Node> victims) implements Scenario {

  @Override
  public String title() {
    return "Kill two of three nodes";
  }

  @Override
  public String description() {
    return "The customers keep browsing on "
        + survivor.name()
        + ", which has no majority until the others restart.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    mesh.traffic().resumeBrowsing();
    Carts carts = new Carts(mesh, survivor);
    Node host = victims.get(victims.size() - 1);
    List<String> filled = carts.fillOn(host);
    if (filled.isEmpty()) {
      return Result.aborted("Failed to create a cart on " + host.name() + ".");
    }
    victims.forEach(Node::kill);
    long killed = System.nanoTime();
    Optional<String> problem = awaitMajorityLoss(mesh);
    if (problem.isPresent()) {
      return Result.aborted(problem.get());
    }
    Window writes = carts.tryToFill();

    long restarted = System.nanoTime();
    victims.forEach(mesh::start);
    problem = mesh.awaitReady();
    if (problem.isPresent()) {
      return Result.aborted(problem.get());
    }
    List<String> damaged = carts.findDamaged(filled);
    String healed = Text.secondsSince(restarted);
    Window browsing = mesh.traffic().pause();

    List<String> violations = new ArrayList<>(damaged);
    violations.addAll(violations(browsing, killed, writes));
    return new Result(
        browsing.failed() + (damaged.isEmpty() ? "; no state lost" : "; state lost"),
        List.of(
            "In flight during the kill: "
                + browsing.filter(outcome -> outcome.startNanos() - killed <= 0).failures().size()
                + " requests failed.",
            "Browsing after the kill: " + sentAfter(browsing, killed).failed() + ".",
            "Carts need a majority, so " + writes.failed() + ": " + writes.failureCodes() + ".",
            "The mesh healed " + healed + " after the restart."),
        violations);
  }

  /** Returns an error message if the survivor exits or does not report the loss. */
  private Optional<String> awaitMajorityLoss(DemoMesh mesh) {
    return mesh.await(
            () -> mesh.crash().isPresent() || mesh.admin().isReadyWithoutMajority(survivor))
        ? mesh.crash()
        : Optional.of(
            survivor.name()
                + " did not report that it is ready without a majority within "
                + Text.seconds(DemoMesh.TIMEOUT)
                + ".");
  }

  /**
   * Returns the violated guarantees. Requests that were in flight during the kill may fail.
   *
   * @param writes the requests to carts that were sent while the survivor had no majority
   */
  static List<String> violations(Window browsing, long killedNanos, Window writes) {
    Window afterKill = sentAfter(browsing, killedNanos);
    List<String> violations = new ArrayList<>(afterKill.lostRequests());
    if (afterKill.failures().size() == afterKill.requests()) {
      violations.add("No request was served after the kill.");
    }
    if (writes.failures().size() < writes.requests()) {
      violations.add("A cart was changed without a majority.");
    }
    Window uncertain =
        writes.filter(
            write -> write.kind() != Outcome.Kind.FAILED || !write.started().equals("no"));
    if (!uncertain.failures().isEmpty()) {
      violations.add(
          "Requests to carts did not fail as not started: " + uncertain.failureCodes() + ".");
    }
    return violations;
  }

  private static Window sentAfter(Window window, long nanos) {
    return window.filter(outcome -> outcome.startNanos() - nanos > 0);
  }
}
