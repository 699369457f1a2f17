package io.actormesh.runtime.check;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds nodes on which a service is much slower than on other nodes. The balancer sends most calls
 * to the faster nodes, so a slow node is barely visible in the service's overall latency.
 */
public final class SlowNodes {

  /**
   * The minimum ratio of a node's latency to that of the other nodes for the node to be reported as
   * slow. Smaller ratios can be caused by cold caches.
   */
  private static final double MIN_RATIO = 5;

  /**
   * The minimum difference between a node's latency and that of the other nodes for the node to be
   * reported as slow. Smaller differences are harmless regardless of the ratio.
   */
  private static final double MIN_DIFFERENCE_MICROS = 5_000;

  /** The time after its start in which a node is expected to be slow, because its JVM is cold. */
  private static final Duration WARM_UP = Duration.ofMinutes(2);

  private SlowNodes() {}

  static Stream<Symptom> of(MeshSnapshot snapshot) {
    return snapshot.services().stream().flatMap(service -> of(service, snapshot));
  }

  private static Stream<Symptom> of(ServiceSnapshot service, MeshSnapshot snapshot) {
    return find(service.name(), service.medianMicros()).entrySet().stream()
        .filter(node -> !isWarmingUp(node.getKey(), snapshot))
        .map(
            node ->
                Symptom.of(finding(node.getKey(), node.getValue(), service)).in(service.name()));
  }

  /**
   * Returns the nodes on which a service is much slower than on the others, each mapped to an
   * explanation.
   *
   * @param medianMicros the median service time on each node
   */
  public static Map<String, String> find(String service, Map<String, Double> medianMicros) {
    Map<String, String> slow = new TreeMap<>();
    medianMicros.forEach(
        (node, micros) -> {
          double others = medianOfOthers(medianMicros, node);
          if (others > 0
              && micros >= MIN_RATIO * others
              && micros - others >= MIN_DIFFERENCE_MICROS) {
            slow.put(node, describe(service, micros, others));
          }
        });
    return slow;
  }

  /**
   * Returns the median of the other nodes' median service times, or 0 if there are no other nodes.
   */
  private static double medianOfOthers(Map<String, Double> medians, String node) {
    double[] others =
        medians.entrySet().stream()
            .filter(each -> !each.getKey().equals(node))
            .mapToDouble(Map.Entry::getValue)
            .sorted()
            .toArray();
    return others.length == 0 ? 0 : others[others.length / 2];
  }

  private static boolean isWarmingUp(String name, MeshSnapshot snapshot) {
    return snapshot.nodes().stream()
        .anyMatch(
            node ->
                node.name().equals(name) && node.since().isAfter(snapshot.now().minus(WARM_UP)));
  }

  private static String describe(String service, double micros, double others) {
    return String.format(
        Locale.ROOT,
        "The recent median latency of %s is %.0f ms on this node and %.1f ms on the other nodes.",
        service,
        micros / 1000,
        others / 1000);
  }

  private static MeshFinding finding(String node, String explanation, ServiceSnapshot service) {
    return new MeshFinding(
        FindingCode.SLOW,
        Severity.WARNING,
        "node " + node,
        explanation
            + (service.keyed() ? "" : " Calls are routed to the other nodes where possible."),
        service.keyed()
            ? "A drain would only move a slow entity. Run 'meshctl tap --service "
                + service.name()
                + "' to see the slow calls, and check the node's CPU usage and GC pauses."
            : "Check the node's CPU usage, GC pauses and the service's downstream calls. If the node stays slow, drain it: meshctl drain "
                + node
                + ".");
  }
}
