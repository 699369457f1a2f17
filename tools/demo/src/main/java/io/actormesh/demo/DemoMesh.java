package io.actormesh.demo;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The cluster on which the demo's scenarios run.
 *
 * @param nodes all nodes, including those that have not been started
 * @param admin the client for the nodes' admin API
 * @param outcomes the outcomes of the customers' requests
 * @param traffic the simulated customers that generate the background load
 * @param progress the demo's output
 */
record DemoMesh(
    List<Node> nodes, Admin admin, Outcomes outcomes, Traffic traffic, Progress progress) {

  /**
   * The maximum time to wait for a condition. The timeout only prevents the demo from hanging, so
   * it is far longer than even a busy machine needs.
   */
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Starts a node, which joins the cluster or forms a new cluster if no other node is running. */
  void start(Node node) {
    start(node, Map.of());
  }

  /** Starts a node with additional environment variables. */
  void start(Node node, Map<String, String> variables) {
    node.start(alive().stream().findFirst().orElse(node).seed(), variables);
  }

  /**
   * Sends SIGTERM to a node and waits until its process has exited.
   *
   * @return an error message if the node did not exit
   */
  Optional<String> drain(Node node) {
    node.terminate();
    return node.awaitExit(TIMEOUT)
        ? Optional.empty()
        : Optional.of(
            node.name() + " was still running " + Text.seconds(TIMEOUT) + " after SIGTERM.");
  }

  /**
   * Drains a node, restarts it and waits until it is ready.
   *
   * @param variables additional environment variables for the new process
   * @return an error message if the node did not exit or did not become ready
   */
  Optional<String> replace(Node node, Map<String, String> variables) {
    return drain(node)
        .or(
            () -> {
              start(node, variables);
              return awaitReady();
            });
  }

  List<Node> alive() {
    return nodes.stream().filter(Node::alive).toList();
  }

  /**
   * Waits until every running node is ready and has discovered all other nodes and their services.
   *
   * @return an error message if a node crashed or the timeout expired
   */
  Optional<String> awaitReady() {
    boolean ready = await(() -> crash().isPresent() || isReady());
    return ready
        ? crash()
        : Optional.of("The nodes did not form a cluster within " + Text.seconds(TIMEOUT) + ".");
  }

  /**
   * Returns whether all running nodes are ready and have discovered each other. The readiness
   * probes are checked first, because the other admin requests would slow down a node that is still
   * starting.
   */
  private boolean isReady() {
    List<Node> alive = alive();
    return alive.stream().allMatch(admin::isReady)
        && alive.stream().allMatch(node -> admin.sees(node, alive.size()));
  }

  /** Returns a description of the first node that exited unexpectedly. */
  Optional<String> crash() {
    return nodes.stream()
        .filter(Node::crashed)
        .findFirst()
        .map(node -> node.name() + " stopped unexpectedly with " + node.exitReason());
  }

  void pause(Duration time) {
    try {
      TimeUnit.NANOSECONDS.sleep(time.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Polls the supplier until it returns a value. Returns empty if {@link #TIMEOUT} expires first.
   */
  <T> Optional<T> awaitResult(Supplier<Optional<T>> attempt) {
    long start = System.nanoTime();
    Optional<T> result = attempt.get();
    while (result.isEmpty()
        && System.nanoTime() - start < TIMEOUT.toNanos()
        && !Thread.currentThread().isInterrupted()) {
      pause(POLL_INTERVAL);
      result = attempt.get();
    }
    return result;
  }

  /** Polls a condition and returns whether it became true within {@link #TIMEOUT}. */
  boolean await(BooleanSupplier condition) {
    return awaitResult(() -> Optional.of(true).filter(met -> condition.getAsBoolean())).isPresent();
  }
}
