package io.actormesh.runtime.controller;

import io.actormesh.membership.logging.NonBlockingLogger;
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

/** Waits until a joining node has received the mesh's policies. */
final class PolicyCatchUp {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(PolicyCatchUp.class);

  private final ActorSystem<?> system;
  private final CompletableFuture<Done> caughtUp = new CompletableFuture<>();
  private volatile boolean overdue;
  private volatile boolean majorityRead;
  private volatile List<String> blockers = List.of();

  PolicyCatchUp(ActorSystem<?> system) {
    this.system = system;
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
    majorityRead = true;
    completeIfReady();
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
    if (majorityRead && !caughtUp.isDone()) {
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
    var unusedEnd =
        system
            .getWhenTerminated()
            .whenComplete(
                (done, failure) ->
                    caughtUp.completeExceptionally(
                        new IllegalStateException(
                            "The node terminated before it received the mesh's policies.")));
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
    if (majorityRead && !caughtUp.isDone() && !blockers.isEmpty()) {
      return Optional.of(String.join(" ", blockers));
    }
    return overdue && !caughtUp.isDone() ? Optional.of(describeWait()) : Optional.empty();
  }

  private String describeWait() {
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
