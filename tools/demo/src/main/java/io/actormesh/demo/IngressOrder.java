package io.actormesh.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The order in which a customer tries the nodes: the preferred node first, and nodes that recently
 * refused or closed a connection last. Not thread-safe.
 */
final class IngressOrder {

  private final List<Node> nodes;
  private final int preferred;
  private final long[] avoidedUntil;

  IngressOrder(List<Node> nodes, int preferred, long nowNanos) {
    this.nodes = nodes;
    this.preferred = preferred % nodes.size();
    this.avoidedUntil = new long[nodes.size()];
    Arrays.fill(avoidedUntil, nowNanos);
  }

  List<Node> at(long nowNanos) {
    List<Node> order = new ArrayList<>();
    List<Node> avoided = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      int node = (preferred + i) % nodes.size();
      (avoidedUntil[node] - nowNanos > 0 ? avoided : order).add(nodes.get(node));
    }
    order.addAll(avoided);
    return order;
  }

  /** Moves a node to the end of the order for the given time. */
  void avoid(Node node, Duration time, long nowNanos) {
    avoidedUntil[nodes.indexOf(node)] = nowNanos + time.toNanos();
  }
}
