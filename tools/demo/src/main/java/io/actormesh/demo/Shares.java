package io.actormesh.demo;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The distribution of a service's calls over the nodes.
 *
 * @param byNode each node's fraction of the calls, from 0 to 1
 */
record Shares(Map<String, Double> byNode) {

  /** Waits for the given time and returns the distribution of the calls made meanwhile. */
  static Shares during(DemoMesh mesh, String service, Duration time) {
    Node adminNode = mesh.alive().get(0);
    Map<String, Long> before = mesh.admin().calls(adminNode, service);
    mesh.pause(time);
    Map<String, Long> callsByNode = new TreeMap<>();
    mesh.admin()
        .calls(adminNode, service)
        .forEach((node, calls) -> callsByNode.put(node, calls - before.getOrDefault(node, 0L)));
    double total = Math.max(1, callsByNode.values().stream().mapToLong(Long::longValue).sum());
    Map<String, Double> shares = new TreeMap<>();
    callsByNode.forEach((node, calls) -> shares.put(node, calls / total));
    return new Shares(shares);
  }

  double of(Node node) {
    return byNode.getOrDefault(node.name(), 0.0);
  }

  @Override
  public String toString() {
    return byNode.entrySet().stream()
        .map(share -> share.getKey() + " " + Math.round(100 * share.getValue()) + " %")
        .collect(Collectors.joining(", "));
  }
}
