package io.actormesh.demo;

import io.actormesh.demo.LoadRun.Response;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends a service five times the load that it can handle. The service must keep serving requests,
 * prefer high-priority requests, and reject the excess with a {@code Retry-After} header.
 */
final class OverloadScenario implements Scenario {

  private static final int FACTOR = 5;

  /** The capacity of one node in requests per second: two concurrent requests of 200 ms each. */
  private static final int NODE_CAPACITY = 10;

  /** The gold members, whose requests have a high priority in the shop's configuration. */
  static final CustomerGroup MEMBERS = new CustomerGroup("member", "gold", 10, 10);

  private static final Duration MEASURED = Duration.ofSeconds(3);

  @Override
  public String title() {
    return "Overload a service";
  }

  @Override
  public String description() {
    return "The gift wrapping service receives " + FACTOR + " times the load that it can handle.";
  }

  /**
   * Overloads the service. The background traffic stays paused, so that the bottleneck is the
   * service rather than the CPU.
   */
  @Override
  public Result run(DemoMesh mesh) {
    List<Node> nodes = mesh.alive();
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    int capacity = NODE_CAPACITY * nodes.size();
    // The reseller is a single customer who exceeds the quota of 10 requests per second.
    CustomerGroup reseller = new CustomerGroup("reseller", "none", 1, capacity * 3 / 2);
    int rest = FACTOR * capacity - MEMBERS.perSecond() - reseller.perSecond();
    CustomerGroup guests = new CustomerGroup("guest", "none", 300, rest);
    try {
      LoadRun.prepare(http, nodes, guests);
      return result(LoadRun.of(http, nodes, MEASURED, MEMBERS, guests, reseller), capacity);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Result.aborted("The demo was interrupted.");
    }
  }

  /**
   * Returns the guarantees that a run violated. None of them depends on the speed of the machine.
   */
  static List<String> violations(LoadRun run) {
    List<String> violations = new ArrayList<>();
    if (run.count(Response::served) == 0) {
      violations.add("No request was served during the overload.");
    }
    if (run.count(response -> response.status() == 503) <= run.count(OverloadScenario::failed)) {
      violations.add("The excess load was not shed: requests failed instead of being rejected.");
    }
    if (run.count(response -> response.status() == 429) == 0) {
      violations.add("The per-customer quota never took effect.");
    }
    if (run.count(response -> response.rejected() && !response.hasRetryAfter()) > 0) {
      violations.add("Some requests were rejected without a Retry-After header.");
    }
    if (run.count(response -> response.status() == 0) > 0) {
      violations.add("Some requests received no response.");
    }
    if (servedPercent(run, true) < servedPercent(run, false)) {
      violations.add("High-priority requests were rejected more often than other requests.");
    }
    return violations;
  }

  private static boolean failed(Response response) {
    return !response.served() && !response.rejected();
  }

  private static long servedPercent(LoadRun run, boolean members) {
    long served =
        run.count(response -> response.group().equals(MEMBERS) == members && response.served());
    long sent = run.count(response -> response.group().equals(MEMBERS) == members);
    return Math.round(100.0 * served / sent);
  }

  private static Result result(LoadRun run, int capacity) {
    long served = run.perSecond(Response::served);
    long priority = servedPercent(run, true);
    return new Result(
        "%d requests per second served, capacity %d; %d %% of high-priority requests served"
            .formatted(served, capacity, priority),
        List.of(
            "Of %d requests per second, %d were served (the capacity is %d), %d were shed with 503,"
                .formatted(
                    run.perSecond(response -> true),
                    served,
                    capacity,
                    run.perSecond(response -> response.status() == 503)),
            "%d exceeded a customer's quota (429) and %d failed. A rejection took %s (median)."
                .formatted(
                    run.perSecond(response -> response.status() == 429),
                    run.perSecond(OverloadScenario::failed),
                    Text.millis(run.percentile(Response::rejected, 0.5))),
            "%d %% of the high-priority requests were served. The demo's totals exclude this step."
                .formatted(priority)),
        violations(run));
  }
}
