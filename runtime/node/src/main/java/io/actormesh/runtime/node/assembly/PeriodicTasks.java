package io.actormesh.runtime.node.assembly;

import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.stream.HttpThreads;
import java.time.Duration;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;

/**
 * The periodic maintenance tasks of a node. They advance the sliding windows of the rate and
 * latency metrics every second, and remove the metrics of stale endpoints every 30 seconds.
 */
final class PeriodicTasks {

  private static final Duration TICK = Duration.ofSeconds(1);
  private static final int TICKS_PER_SWEEP = 30;

  private final NodeParts node;
  private @Nullable Cancellable timer;
  private int ticks;

  PeriodicTasks(NodeParts node) {
    this.node = node;
  }

  void start() {
    timer =
        node.system()
            .scheduler()
            .scheduleAtFixedRate(TICK, TICK, this::tick, HttpThreads.ADMIN.executor(node.system()));
  }

  void close() {
    if (timer != null) {
      var unused = timer.cancel();
    }
  }

  private void tick() {
    node.metrics().tick();
    if (++ticks % TICKS_PER_SWEEP == 0) {
      node.clients().clearEdgeCache();
      node.metrics().sweep(edge -> endpointExists(edge.service(), edge.endpoint()));
    }
  }

  private boolean endpointExists(String service, String label) {
    return node.endpoints().routes().stream()
        .filter(route -> route.service().equals(service))
        .flatMap(route -> route.endpoints().endpoints().stream())
        .anyMatch(endpoint -> endpoint.label().equals(label));
  }
}
