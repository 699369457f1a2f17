package io.actormesh.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies a rate limit to a crawler on all nodes with a single policy change, and then removes the
 * limit.
 */
final class PolicyScenario implements Scenario {

  private static final String SERVICE = "catalog";
  private static final int RATE = 1;
  private static final String LIMIT =
      "throttle.limits = [{ name = crawler, when { \"header:user-agent\" = "
          + Crawler.NAME
          + " }, rate = "
          + RATE
          + " }]";

  private static final Duration LIMITED_FOR = Duration.ofSeconds(1);

  @Override
  public String title() {
    return "Change a policy";
  }

  @Override
  public String description() {
    return "A rate limit is applied to a crawler that reads the catalog through every node.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    List<String> nodes = mesh.alive().stream().map(Node::name).toList();
    Policies policies = new Policies(mesh, mesh.alive().get(0));
    mesh.progress().print("   ./meshctl policies put " + SERVICE + " --merge -s '" + LIMIT + "'");
    mesh.traffic().resume();
    try (Crawler crawler = new Crawler(mesh.alive())) {
      long added = System.nanoTime();
      Optional<String> problem = policies.put(SERVICE, LIMIT);
      if (problem.isPresent()) {
        return violation(problem.get());
      }
      Optional<Duration> untilLimited =
          mesh.awaitResult(() -> crawler.visits().untilLimited(nodes, added));
      if (untilLimited.isEmpty()) {
        return violation("The rate limit did not take effect on all nodes.");
      }
      mesh.pause(LIMITED_FOR);

      long removed = System.nanoTime();
      problem = policies.delete(SERVICE);
      if (problem.isPresent()) {
        return violation(problem.get());
      }
      Optional<Duration> untilUnlimited =
          mesh.awaitResult(() -> crawler.visits().untilUnlimited(nodes, removed));
      if (untilUnlimited.isEmpty()) {
        return violation("The rate limit was not removed from all nodes.");
      }
      Visits visits = crawler.visits();
      String summary =
          "in effect on "
              + nodes.size()
              + " nodes after "
              + Text.millis(untilLimited.get())
              + ", removed after "
              + Text.millis(untilUnlimited.get());
      List<String> violations = new ArrayList<>();
      for (String node : nodes) {
        visits.exceeded(node, RATE, added, removed).ifPresent(violations::add);
      }
      return new Result(summary, List.of("The limit was " + summary + "."), violations);
    }
  }

  private static Result violation(String problem) {
    return new Result("", List.of(), List.of(problem));
  }
}
