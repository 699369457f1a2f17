package io.actormesh.runtime.node.process;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Staggers the restarts of a minority that learns of its removal. If only that minority hosts a
 * stateless service, its last host keeps serving until another one is back.
 */
public final class RestartTurn {

  /** The maximum wait, because a node that restarts at a new address cannot be observed. */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(RestartTurn.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final Membership membership;
  private final Timers timers;

  /** The latest snapshot that still has the peers that learned of their removal first. */
  private volatile RegistrySnapshot minority;

  public RestartTurn(Membership membership, Timers timers) {
    this.membership = membership;
    this.timers = timers;
    this.minority = membership.registry().snapshot();
    var unused = membership.registry().subscribe(this::onSnapshot);
  }

  private void onSnapshot(RegistrySnapshot next) {
    if (!membership.lease().lacksMajority()
        || next.entries().keySet().containsAll(minority.entries().keySet())) {
      minority = next;
    }
  }

  /** Returns a stage that completes when this removed node may stop serving the services. */
  public CompletionStage<?> await(List<String> services) {
    // Only a node that knew itself to be in a minority can tell which peers were removed with it.
    // One that reached all of them has lost only the arbiter.
    boolean inMinority = membership.lease().lacksMajority() && !minority.unreachable().isEmpty();
    Set<NodeId> first = inMinority ? predecessors(minority, services) : Set.of();
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    if (!first.isEmpty()) {
      LOG.warn(
          "This node was removed, but keeps serving for up to {} s, until {} has restarted",
          TIMEOUT.toSeconds(),
          first);
    }
    poll(List.copyOf(first), turn);
    return timers.completeOnTimeout(turn, false, TIMEOUT);
  }

  /**
   * Returns the nodes that restart first. Each precedes this node, so no two wait for each other.
   */
  static Set<NodeId> predecessors(RegistrySnapshot snapshot, List<String> services) {
    Set<NodeId> first = new TreeSet<>();
    for (String service : services) {
      List<NodeId> hosts =
          snapshot.entries().values().stream()
              .filter(entry -> entry.services().containsKey(service))
              .map(NodeEntry::id)
              .toList();
      if (hosts.size() > 1
          && hosts.get(hosts.size() - 1).equals(snapshot.self())
          && Collections.disjoint(hosts, snapshot.unreachable())) {
        first.add(hosts.get(0));
      }
    }
    return first;
  }

  private void poll(List<NodeId> nodes, CompletableFuture<Boolean> turn) {
    if (nodes.isEmpty() || turn.isDone()) {
      turn.complete(true);
      return;
    }
    membership
        .isBack(nodes.get(0))
        .thenAccept(
            back ->
                timers.schedule(
                    POLL_INTERVAL, () -> poll(nodes.subList(back ? 1 : 0, nodes.size()), turn)));
  }
}
