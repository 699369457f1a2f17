package io.actormesh.runtime.controller;

import io.actormesh.runtime.logging.NonBlockingLogger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.jspecify.annotations.Nullable;

/** Waits until a starting node has received the mesh's policies. */
final class PolicyCatchUp {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(PolicyCatchUp.class);

  private final ActorSystem<?> system;
  private final CompletableFuture<Done> caughtUp = new CompletableFuture<>();
  private final CompletableFuture<Done> majorityRead = new CompletableFuture<>();
  private volatile boolean overdue;
  private volatile List<String> blockers = List.of();

  /** The peers that have not responded, or null unless this node starts without a majority. */
  private volatile @Nullable List<String> pendingPeers;

  PolicyCatchUp(ActorSystem<?> system) {
    this.system = system;
    var unused = system.getWhenTerminated().whenComplete((done, failure) -> onTerminated());
  }

  /**
   * Returns a stage that completes when this node has received the policies and can enforce their
   * access rules and limits.
   */
  CompletionStage<Done> caughtUp() {
    return caughtUp;
  }

  /** Records that all policies have been read from a majority of the nodes. */
  void onMajorityRead() {
    majorityRead.complete(Done.getInstance());
    completeIfReady();
  }

  boolean hasReadMajority() {
    return majorityRead.isDone() && !majorityRead.isCompletedExceptionally();
  }

  /** Returns a stage that completes after both {@link #caughtUp} and the majority read. */
  CompletionStage<Done> caughtUpWithMajority() {
    return caughtUp.thenCompose(done -> majorityRead);
  }

  /** Sets the addresses of the reachable peers whose policies have not arrived yet. */
  void setPendingPeers(List<String> addresses) {
    if (!addresses.equals(pendingPeers)) {
      pendingPeers = List.copyOf(addresses);
      completeIfReady();
    }
  }

  private boolean hasPolicies() {
    List<String> peers = pendingPeers;
    return hasReadMajority() || (peers != null && peers.isEmpty());
  }

  /**
   * Sets the problems that prevent this node from becoming ready, such as access rules or limits
   * that it cannot read.
   *
   * @param problems one message per problem, including the fix
   */
  void setBlockers(List<String> problems) {
    boolean changed = !problems.equals(blockers);
    blockers = List.copyOf(problems);
    if (changed) {
      completeIfReady();
    }
  }

  private void completeIfReady() {
    if (hasPolicies() && !caughtUp.isDone()) {
      blockers.forEach(blocker -> LOG.error("This node is not ready: {}", blocker));
      if (blockers.isEmpty()) {
        caughtUp.complete(Done.getInstance());
      }
    }
  }

  /** Schedules a warning that is logged if the policies have not arrived after the given delay. */
  void warnAfter(Duration delay) {
    Cancellable warningTimer =
        system
            .scheduler()
            .scheduleOnce(
                delay, this::warnOverdue, system.dispatchers().lookup(PolicyController.DISPATCHER));
    var unusedTimer = caughtUp.whenComplete((done, failure) -> warningTimer.cancel());
  }

  private void onTerminated() {
    var failure =
        new IllegalStateException("The node terminated before it received the mesh's policies.");
    caughtUp.completeExceptionally(failure);
    majorityRead.completeExceptionally(failure);
  }

  private void warnOverdue() {
    overdue = true;
    notReadyReason().ifPresent(blocker -> LOG.warn("This node is not ready: {}", blocker));
  }

  /**
   * Returns the reason why this node is still waiting for the policies. Returns empty unless the
   * warning delay has elapsed or the problem requires operator action.
   */
  Optional<String> notReadyReason() {
    if (hasPolicies() && !caughtUp.isDone() && !blockers.isEmpty()) {
      return Optional.of(String.join(" ", blockers));
    }
    return overdue && !caughtUp.isDone() ? Optional.of(describeWait()) : Optional.empty();
  }

  private String describeWait() {
    List<String> peers = pendingPeers;
    if (peers != null && !peers.isEmpty()) {
      return "Waiting to read the mesh's policies from reachable nodes that have not responded: "
          + String.join(", ", peers)
          + ".";
    }
    CurrentClusterState mesh = Cluster.get(system).state();
    String unreachable =
        mesh.getUnreachable().stream()
            .map(member -> PolicyController.hostPort(member.address()))
            .sorted()
            .collect(Collectors.joining(", "));
    List<Member> members = StreamSupport.stream(mesh.getMembers().spliterator(), false).toList();
    return "Waiting to read the mesh's policies from a majority of the "
        + members.size()
        + " nodes"
        + (unreachable.isEmpty()
            ? ". All nodes are reachable, but too few have responded."
            : ". Unreachable nodes: " + unreachable + ".");
  }
}
