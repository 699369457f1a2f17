package io.actormesh.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Kills a node, restarts it, and checks that the carts that it hosted have not lost their contents.
 */
final class KillScenario implements Scenario {

  private static final Duration DOWNTIME = Duration.ofSeconds(1);

  private final Node victim;

  KillScenario(Node victim) {
    this.victim = victim;
  }

  @Override
  public String title() {
    return "Kill a node (kill -9)";
  }

  @Override
  public String description() {
    return victim.name()
        + " is killed under load and restarted "
        + Text.seconds(DOWNTIME)
        + " later.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    mesh.traffic().resume();
    Carts carts = new Carts(mesh, mesh.alive().get(0));
    List<String> onVictim = carts.fillOn(victim);
    if (onVictim.isEmpty()) {
      return Result.aborted("Failed to create a cart on " + victim.name() + ".");
    }
    long killed = System.nanoTime();
    victim.kill();
    mesh.pause(DOWNTIME);
    mesh.start(victim);
    List<String> damaged = carts.findDamaged(onVictim);
    String recovered = Text.secondsSince(killed);
    Optional<String> problem = mesh.awaitReady();
    if (problem.isPresent()) {
      return Result.aborted(problem.get());
    }
    String rejoined = Text.secondsSince(killed);
    Window window = mesh.traffic().pause();

    List<String> details = new ArrayList<>(describeFailures(window, killed));
    List<String> violations = new ArrayList<>(damaged);
    String state = damaged.isEmpty() ? "no state lost" : "state lost";
    if (damaged.isEmpty()) {
      details.add(
          "The "
              + Text.count(onVictim.size(), "cart", "carts")
              + " on "
              + victim.name()
              + " recovered from the database "
              + recovered
              + " after the kill.");
    }
    details.add(victim.name() + " was ready again " + rejoined + " after the kill.");
    Window lost =
        window.filter(o -> o.kind() == Outcome.Kind.LOST && !o.ingress().equals(victim.name()));
    if (lost.requests() > 0) {
      violations.add("Connections to the surviving nodes were lost: " + lost.failureCodes() + ".");
    }
    return new Result(window.failed() + "; " + state, details, violations);
  }

  private static List<String> describeFailures(Window window, long killedNanos) {
    List<Outcome> failures = window.failures();
    if (failures.isEmpty()) {
      return List.of(window.failed() + ".");
    }
    long last = failures.stream().mapToLong(o -> o.endNanos() - killedNanos).max().orElseThrow();
    return List.of(
        window.failed() + ": " + window.failureCodes() + ".",
        "The last failure occurred " + Text.seconds(Duration.ofNanos(last)) + " after the kill.");
  }
}
