package io.actormesh.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes a service slow on one node, and reports how the load balancer avoids that node. */
final class SlowNodeScenario implements Scenario {

  private static final Duration ADAPTATION_TIME = Duration.ofSeconds(2);
  private static final Duration MEASURED = Duration.ofSeconds(5);
  private static final String MILLIS = "400";

  private final Node node;

  SlowNodeScenario(Node node) {
    this.node = node;
  }

  @Override
  public String title() {
    return "Slow down a node";
  }

  @Override
  public String description() {
    return "On " + node.name() + ", each call to the pricing service takes " + MILLIS + " ms.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    mesh.traffic().resume();
    Optional<String> problem = mesh.replace(node, Map.of("SHOP_PRICING_MILLIS", MILLIS));
    if (problem.isPresent()) {
      return Result.aborted(problem.get());
    }
    mesh.pause(ADAPTATION_TIME);
    List<String> violations = new ArrayList<>(mesh.traffic().pause().lostRequests());
    mesh.traffic().resume();
    Shares shares = Shares.during(mesh, "pricing", MEASURED);
    Window window = mesh.traffic().pause();
    violations.addAll(window.lostRequests());
    return new Result(
        "the slow node received "
            + Math.round(100 * shares.of(node))
            + " % of the calls; "
            + window.latency(),
        List.of("Distribution of the calls to pricing: " + shares + "."),
        violations);
  }
}
