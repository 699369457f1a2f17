package io.actormesh.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A canary release in which one node runs a new version of the pricing service. The new version
 * first receives mirrored calls, so that its replies can be compared with those of the old version.
 * It then receives a share of the real calls, and is finally rolled back. Each stage is a policy
 * change.
 */
final class VersionScenario implements Scenario {

  private static final String SERVICE = "pricing";
  private static final Duration MEASURED = Duration.ofSeconds(4);
  private static final String OLD = "version:1.0.0";
  private static final String NEW = "version:2.0.0";

  private final Node node;
  private final List<String> details = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();

  VersionScenario(Node node) {
    this.node = node;
  }

  @Override
  public String title() {
    return "Release a canary";
  }

  @Override
  public String description() {
    return node.name()
        + " runs a new version of "
        + SERVICE
        + "; routing policies control its share of the calls.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    mesh.traffic().resume();
    Policies policies = new Policies(mesh, mesh.nodes().get(0));
    put(policies, "routes = [{ to = \"" + OLD + "\" }]");
    Optional<String> problem =
        mesh.replace(node, Map.of("MESH_VERSION", "2.0.0", "SHOP_SALE", "10"));
    if (problem.isPresent()) {
      return Result.aborted(problem.get());
    }
    compare(mesh, policies);
    split(mesh, policies, 10);
    split(mesh, policies, 50);
    put(policies, "routes = [{ to = \"" + OLD + "\" }], mirror = []");
    if (!mesh.await(() -> Shares.during(mesh, SERVICE, MEASURED.dividedBy(2)).of(node) == 0)) {
      violations.add("Version 2 kept receiving calls after it was removed from the routes.");
    }
    policies.delete(SERVICE).ifPresent(violations::add);
    return result(mesh.traffic().pause());
  }

  private Result result(Window window) {
    violations.addAll(window.lostRequests());
    details.add("All calls were then routed back to version 1; " + window.failed() + ".");
    return new Result(window.failed(), details, violations);
  }

  /** Mirrors half of the calls to the new version, whose replies are compared and discarded. */
  private void compare(DemoMesh mesh, Policies policies) {
    put(
        policies,
        "routes = [{ to = \"" + OLD + "\" }], mirror = [{ share = 0.5, to = \"" + NEW + "\" }]");
    if (mesh.await(() -> difference(mesh).isPresent())) {
      details.add(
          "Mirrored calls show how the replies of version 2 differ: "
              + difference(mesh).orElse(""));
    } else {
      violations.add(
          "Mirroring reported no difference between the replies, although the prices differ.");
    }
  }

  private static Optional<String> difference(DemoMesh mesh) {
    return mesh.admin()
        .get(mesh.nodes().get(0).admin().resolve("/mesh/v1/services/" + SERVICE + "/mirrored"))
        .map(VersionScenario::firstDifference)
        .filter(text -> !text.isEmpty());
  }

  private static String firstDifference(JsonNode page) {
    return page.findPath("differences").path(0).asText();
  }

  private void split(DemoMesh mesh, Policies policies, int percent) {
    String weights = "\"" + NEW + "\" = " + percent + ", \"" + OLD + "\" = " + (100 - percent);
    put(policies, "routes = [{ split { " + weights + " } }], mirror = []");
    Shares shares = Shares.during(mesh, SERVICE, MEASURED);
    double share = shares.of(node);
    details.add(
        "With a weight of "
            + percent
            + " %, version 2 received "
            + Math.round(100 * share)
            + " % of the calls.");
    if (share == 0 || share == 1) {
      violations.add("The traffic split of " + percent + " % did not take effect: " + shares + ".");
    }
  }

  private void put(Policies policies, String settings) {
    policies.put(SERVICE, settings).ifPresent(violations::add);
  }
}
