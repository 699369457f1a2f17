package io.actormesh.runtime.durable.partition;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.router.keyed.RetainedKeys;
import io.actormesh.runtime.keyed.Retainer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tracks the keys of a service that other nodes retain. A key is free once its node publishes a
 * label without it, or once that node has been removed and has stopped its work. This class is
 * thread-safe.
 */
final class PeerRetentions {

  private final String service;
  private final Supplier<CompletionStage<Void>> removedMembersStopped;
  private final Consumer<List<Retainer>> listener;

  @GuardedBy("this") private final Map<NodeId, Retainer> byNode = new HashMap<>();

  /** The retaining nodes that have left the registry. The value identifies the wait for each. */
  @GuardedBy("this") private final Map<NodeId, Object> waits = new HashMap<>();

  @GuardedBy("this") private List<Retainer> reported = List.of();

  /**
   * Creates a tracker.
   *
   * @param removedMembersStopped returns a stage that completes when the members that have been
   *     removed so far have stopped their entities
   * @param listener receives all retaining nodes after each change; must not block
   */
  PeerRetentions(
      String service,
      Supplier<CompletionStage<Void>> removedMembersStopped,
      Consumer<List<Retainer>> listener) {
    this.service = service;
    this.removedMembersStopped = removedMembersStopped;
    this.listener = listener;
  }

  /** Applies a registry snapshot. Must be called for every snapshot, in order. */
  synchronized void update(RegistrySnapshot snapshot) {
    Set<NodeId> absent = new HashSet<>(byNode.keySet());
    for (ServiceInstance instance : snapshot.instances(service)) {
      NodeId node = instance.nodeId();
      RetainedKeys keys = RetainedKeys.of(instance.instance().labels());
      absent.remove(node);
      waits.remove(node);
      if (keys.isEmpty() || node.equals(snapshot.self())) {
        byNode.remove(node);
      } else {
        byNode.put(node, new Retainer(instance.node().node().name(), keys));
      }
    }
    report();
    for (NodeId node : absent) {
      Object wait = new Object();
      if (!PeerMoves.isShuttingDown(node, snapshot) && waits.putIfAbsent(node, wait) == null) {
        var unused = removedMembersStopped.get().thenRun(() -> onStopped(node, wait));
      }
    }
  }

  private synchronized void onStopped(NodeId node, Object wait) {
    if (waits.remove(node, wait)) {
      byNode.remove(node);
      report();
    }
  }

  @GuardedBy("this") private void report() {
    List<Retainer> current = List.copyOf(byNode.values());
    if (!current.equals(reported)) {
      reported = current;
      listener.accept(current);
    }
  }
}
