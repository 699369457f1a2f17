package io.actormesh.membership.lease;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterLink;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.arbiter.ProbedAddresses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * A lease granted by a majority of the members, for work that only one node may do, such as running
 * a singleton service. The cluster selects that node, and the lease indicates when the node can
 * rely on the selection. This class is thread-safe.
 */
public final class MajorityLease {

  private final LeaseProtocol protocol;
  private final Executor thread;
  private final boolean countBased;

  /**
   * Creates the interface to a protocol.
   *
   * @param thread runs a task on the protocol's thread, after the membership events that Pekko has
   *     already published
   */
  public MajorityLease(LeaseProtocol protocol, Executor thread, boolean countBased) {
    this.protocol = protocol;
    this.thread = thread;
    this.countBased = countBased;
  }

  /**
   * Returns whether a call may start. This costs two volatile reads and two clock reads. After a
   * long pause or a suspension, the result is immediately false, and remains false until a majority
   * has confirmed this node again.
   */
  public boolean isHeld() {
    return protocol.isHeld();
  }

  /**
   * Returns whether {@link #whenFormerMembersStopped} makes a takeover safe without Pekko's removal
   * margin. This is false if the split brain strategy is not based on counting members.
   */
  public boolean expiresBeforeRemoval() {
    return countBased;
  }

  /** Returns whether this node, or most of the mesh, is too slow to judge other nodes by time. */
  public boolean isStarved() {
    return protocol.isStarved();
  }

  /** Returns whether a majority currently confirms this node, which may still be joining. */
  public boolean isConfirmed() {
    return protocol.isConfirmed();
  }

  /** Returns whether other nodes may join the mesh through this node. */
  public boolean admitsJoins() {
    return protocol.admitsJoins();
  }

  /** Returns whether this member has lost its majority, or had lost it when it was removed. */
  public boolean lacksMajority() {
    return protocol.lacksMajority();
  }

  /** Returns whether this node has been removed, or has left. */
  public boolean hasEnded() {
    return protocol.hasEnded();
  }

  /** Returns whether a member, which may be this node, is known to have passed its probation. */
  public boolean isEstablished(NodeId member) {
    return protocol.isEstablished(member);
  }

  /**
   * Records that this node is ready, or was an established member before its restart. The stage
   * completes on the lease's thread when the node is established.
   */
  public CompletionStage<Void> onReady() {
    CompletableFuture<Void> established = new CompletableFuture<>();
    thread.execute(() -> protocol.onReady(() -> established.complete(null)));
    return established;
  }

  /** Records a process that is not a member, and may have taken the address of one. */
  public void onProcessSeen(NodeId process) {
    thread.execute(() -> protocol.onProcessSeen(process));
  }

  /**
   * Returns whether this node may leave, once its vote is not needed or the timeout has passed. The
   * stage completes on the lease's thread.
   */
  public CompletionStage<Boolean> whenVoteIsSpare(Duration timeout) {
    CompletableFuture<Boolean> mayLeave = new CompletableFuture<>();
    thread.execute(() -> protocol.whenVoteIsSpare(timeout.toMillis(), mayLeave::complete));
    return mayLeave;
  }

  /** Removes members without a majority; see {@link LeaseProtocol#removeMissing}. */
  public void removeMissing(List<NodeId> members) {
    thread.execute(() -> protocol.removeMissing(members));
  }

  /** Starts using the arbiter. The link's callbacks may run on any thread. */
  public void startArbiter(ArbiterLink link, long boundMillis) {
    thread.execute(
        () ->
            protocol.startArbiter(
                (request, onReply) ->
                    link.exchange(request, reply -> thread.execute(() -> onReply.accept(reply))),
                boundMillis));
  }

  /** Returns the arbiter's status once it has replied. */
  public Optional<ArbiterStatus> arbiterStatus() {
    return protocol.arbiterStatus();
  }

  /** Lets this node claim the arbiter; see {@link LeaseProtocol#onNoMeshFound}. */
  public void onNoMeshFound(ProbedAddresses round) {
    thread.execute(() -> protocol.onNoMeshFound(round));
  }

  /** Returns whether the arbiter lets this node join. Repeat the call until it does. */
  public boolean requestJoin() {
    if (protocol.mayJoin()) {
      return true;
    }
    thread.execute(protocol::onMeshFound);
    return false;
  }

  /** Records the processes that have ended, because this node holds their directory. */
  public void onPredecessors(Set<NodeId> processes) {
    thread.execute(() -> protocol.onPredecessors(processes));
  }

  /** Returns the time at which the actors stop without the arbiter, if they do. */
  public Optional<Instant> boundEnd() {
    return protocol.boundEnd();
  }

  /** Ends the lease at shutdown; see {@link LeaseProtocol#retire}. */
  public CompletableFuture<Void> retire() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    thread.execute(() -> protocol.retire(() -> done.complete(null)));
    return done;
  }

  /** Declares work that runs under the lease. */
  public void add(LeasedWork work) {
    thread.execute(() -> protocol.add(work));
  }

  /**
   * Returns a stage that completes once this node holds the lease, and every member that was downed
   * or removed before this call has stopped its work. Work that is assigned to this node must not
   * start earlier. The stage completes on the lease's thread, so its dependents must not block or
   * log.
   */
  public CompletionStage<Void> whenFormerMembersStopped() {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    thread.execute(() -> protocol.whenFormerMembersStopped(() -> stopped.complete(null)));
    return stopped;
  }

  /**
   * Returns a number that exceeds every token that a node of this mesh obtained before this call.
   * The stage waits for {@link #whenFormerMembersStopped}, and completes on the lease's thread.
   */
  public CompletionStage<Long> nextFencingToken() {
    CompletableFuture<Long> token = new CompletableFuture<>();
    thread.execute(() -> protocol.nextFencingToken(token::complete));
    return token;
  }
}
