package io.actormesh.demo;

import io.actormesh.demo.Follower.Failure;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Kills a node that streams an order's status updates to customers as server-sent events. The
 * clients must receive an error event, reconnect, and receive every update exactly once. No update
 * is lost, because the order's entity recovers its persisted events on another node.
 */
final class StreamScenario implements Scenario {

  private static final String LOST = "MESH-ENDPOINT-LOST";

  /** The error of a stream whose entity moves, as in the rebalancing after a node's restart. */
  private static final String MOVED = "MESH-DRAINING";

  private static final int FOLLOWERS = 9;

  private static final Duration STEADY = Duration.ofSeconds(2);

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(10))
          .build();
  private final List<Follower> followers = new ArrayList<>();
  private String order = "";
  private int candidates;

  @Override
  public String title() {
    return "Kill a streaming node";
  }

  @Override
  public String description() {
    return "A node is killed while it streams server-sent events to customers.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    mesh.traffic().resume();
    Node ingress = mesh.nodes().get(0);
    mesh.await(
        () -> {
          order = "followed-" + ++candidates;
          String host = mesh.admin().hostOf(ingress, "orders", order);
          return !host.isEmpty() && !host.equals(ingress.name());
        });
    URI address = ingress.http().resolve("/orders/" + order + "/status");
    if (!place(mesh)) {
      return Result.aborted("Failed to place the order for the streaming test.");
    }
    for (int i = 0; i < FOLLOWERS; i++) {
      followers.add(new Follower(http, address));
    }
    followers.forEach(Follower::start);
    var unused = awaitHost(mesh);
    Carrier carrier = new Carrier(http, address);
    carrier.start();
    mesh.pause(STEADY);
    // The order may have moved meanwhile.
    return awaitHost(mesh)
        .map(victim -> kill(mesh, victim, carrier, address))
        .orElseGet(
            () -> Result.aborted("No stream was served by a node other than the ingress node."));
  }

  private boolean place(DemoMesh mesh) {
    try (Customer customer = new Customer(0, mesh.alive(), mesh.outcomes())) {
      customer.run(ShopRequest.order("mug", 1, order));
    }
    return mesh.outcomes().all().outcomes().stream()
        .filter(outcome -> outcome.kind() == Outcome.Kind.SUCCEEDED)
        .anyMatch(outcome -> outcome.order() != null && outcome.order().id().equals(order));
  }

  /** Waits until a node other than the ingress node serves all streams, and returns it. */
  private static Optional<Node> awaitHost(DemoMesh mesh) {
    return mesh.awaitResult(
        () -> {
          Map<String, Long> open = mesh.admin().openStreams(mesh.nodes().get(0), "orders");
          return mesh.nodes().stream()
              .skip(1)
              .filter(node -> open.getOrDefault(node.name(), 0L) == FOLLOWERS)
              .findFirst();
        });
  }

  private Result kill(DemoMesh mesh, Node victim, Carrier carrier, URI address) {
    long killed = System.nanoTime();
    victim.kill();
    mesh.pause(STEADY);
    mesh.start(victim);
    mesh.await(carrier::delivered);
    mesh.await(() -> followers.stream().allMatch(Follower::finished));
    List<String> violations = new ArrayList<>();
    mesh.awaitReady().ifPresent(violations::add);
    List<Status> stored = mesh.admin().statuses(address);
    checkErrors(violations);
    checkEvents(carrier, stored, violations);
    return result(victim, killed, stored, violations);
  }

  private void checkErrors(List<String> violations) {
    List<Failure> failures = failures();
    if (failures.size() != FOLLOWERS || failures.stream().anyMatch(f -> !f.code().equals(LOST))) {
      violations.add(
          FOLLOWERS
              + " streams were lost, but the clients received these errors: "
              + codes(failures)
              + ".");
    }
    followers.stream()
        .flatMap(follower -> follower.unexplainedDisconnects().stream())
        .distinct()
        .forEach(end -> violations.add("A stream ended without an error event: " + end + "."));
  }

  private void checkEvents(Carrier carrier, List<Status> stored, List<String> violations) {
    if (!carrier.delivered() || !stored.containsAll(carrier.confirmed())) {
      violations.add("Some acknowledged events are missing from the order's history.");
    }
    Set<String> problems = new HashSet<>();
    followers.forEach(
        follower -> problems.addAll(ExactlyOnce.violations(follower.received(), stored)));
    problems.forEach(sentence -> violations.add("Order status stream: " + sentence));
  }

  private Result result(Node victim, long killed, List<Status> stored, List<String> violations) {
    List<Failure> failures = failures();
    int seen = followers.stream().mapToInt(follower -> follower.received().size()).sum();
    String summary =
        failures.size()
            + " of "
            + followers.size()
            + " streams were interrupted; detected within "
            + Text.millis(slowest(failures, killed))
            + ", no events lost";
    return new Result(
        violations.isEmpty() ? summary : "",
        List.of(
            Text.count(followers.size(), "customer subscribed to", "customers subscribed to")
                + " an order; "
                + victim.name()
                + ", which served "
                + failures.size()
                + " of the streams, was killed.",
            "The affected clients received "
                + LOST
                + " within "
                + Text.millis(slowest(failures, killed))
                + " and reconnected with Last-Event-ID.",
            "In total, the clients received "
                + Text.count(seen, "event", "events")
                + " of "
                + Text.count((long) followers.size() * stored.size(), "event", "events")
                + ", with no duplicates."),
        violations);
  }

  private List<Failure> failures() {
    return followers.stream()
        .flatMap(follower -> follower.failures().stream())
        .filter(failure -> !failure.code().equals(MOVED))
        .toList();
  }

  private static List<String> codes(List<Failure> failures) {
    return failures.stream().map(Failure::code).toList();
  }

  private static Duration slowest(List<Failure> failures, long killed) {
    return Duration.ofNanos(
        failures.stream().mapToLong(failure -> failure.nanos() - killed).max().orElse(0));
  }
}
