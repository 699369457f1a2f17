package io.actormesh.membership.lease;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.RemovalVotes.Vote;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes a lease holder whose process has died, without waiting for the failure detector.
 *
 * <p>A firewall can also refuse connections, so a refused connection only selects the candidates.
 * Safety comes from the holder's promise: it stops its work unless some member keeps confirming it.
 * Once every other member has revoked it and has waited for its last promise, it has stopped and
 * cannot resume. docs/internals/early-removal.md has the full argument. This class is thread-safe.
 */
public final class EarlyRemoval {

  /** The minimum number of other members that are up. In a smaller mesh, nodes promise nothing. */
  static final int MIN_VOTERS = 2;

  private static final Logger LOG = LoggerFactory.getLogger(EarlyRemoval.class);
  private static final Duration VOTE_TIMEOUT = Duration.ofSeconds(3);
  private static final long RETRY_MILLIS = 250;

  private final LeasePeers peers;
  private final Timers timers;
  private final Supplier<MembershipView> view;
  private final Majority majority;
  private final Grants grants = new Grants();
  private long timerAt = Confirmations.FOREVER;

  public EarlyRemoval(
      LeasePeers peers, Timers timers, Supplier<MembershipView> view, Majority majority) {
    this.peers = peers;
    this.timers = timers;
    this.view = view;
    this.majority = majority;
  }

  /**
   * Returns whether to confirm a member, and records its promise.
   *
   * @param holdMillis the time within which the member stops unless it is confirmed again
   * @param witness whether this node should check the member if the promise expires
   */
  public boolean confirm(NodeId member, long holdMillis, boolean witness) {
    boolean confirmed =
        view.get()
                .member(member)
                .filter(known -> known.reachable() && known.status() != MemberStatus.DOWN)
                .isPresent()
            && grants.confirm(member, holdMillis, witness, timers.nowMillis());
    scheduleCheck();
    return confirmed;
  }

  /**
   * Returns this node's vote on the removal of a member.
   *
   * @param revoke true to revoke the member and agree if its last promise has expired, or false to
   *     agree if the member appears dead
   */
  public CompletionStage<Vote> vote(NodeId member, boolean revoke) {
    CompletionStage<Boolean> agrees;
    if (view.get().member(member).isEmpty()) {
      agrees = CompletableFuture.completedFuture(false);
    } else if (revoke) {
      agrees = CompletableFuture.completedFuture(grants.revoke(member, timers.nowMillis()));
      scheduleCheck();
    } else {
      agrees = appearsDead(member);
    }
    return agrees.thenApply(yes -> new Vote(view.get().self(), yes));
  }

  private CompletionStage<Boolean> appearsDead(NodeId member) {
    return grants.hasExpired(member, timers.nowMillis())
        ? peers.isPortRefused(member)
        : CompletableFuture.completedFuture(false);
  }

  private synchronized void scheduleCheck() {
    long next = grants.nextCheckAt();
    if (next < timerAt) {
      timerAt = next;
      Duration delay = Duration.ofMillis(Math.max(1, next - timers.nowMillis()));
      timers.schedule(delay, this::checkDue);
    }
  }

  private void checkDue() {
    synchronized (this) {
      timerAt = Confirmations.FOREVER;
    }
    grants.takeDue(view.get(), timers.nowMillis()).forEach(this::check);
    scheduleCheck();
  }

  private void check(NodeId member) {
    if (view.get().member(member).filter(known -> known.status() != MemberStatus.DOWN).isEmpty()) {
      return;
    }
    if (grants.isRevoked(member)) {
      revoke(member);
    } else {
      var unused =
          appearsDead(member)
              .thenAccept(
                  dead -> {
                    if (dead) {
                      inquire(member);
                    }
                  });
    }
  }

  /**
   * Asks whether all members see a dead process, so that one node's network cannot cause a
   * revocation. A member that does not respond leaves the decision to the failure detector.
   */
  private void inquire(NodeId member) {
    MembershipView members = view.get();
    if (!canDecide(members, member, majority)) {
      return;
    }
    var unused =
        poll(voters(members, member), member, false)
            .thenAccept(
                unanimous -> {
                  if (unanimous) {
                    revoke(member);
                  } else {
                    checkAgain(member, RETRY_MILLIS);
                  }
                });
  }

  /** Revokes a member on all nodes. This is repeated until it is down, since it cannot recover. */
  private void revoke(NodeId member) {
    List<NodeId> voters = voters(view.get(), member);
    var unused =
        poll(voters, member, true)
            .whenComplete(
                (unanimous, failure) -> {
                  MembershipView members = view.get();
                  if (Boolean.TRUE.equals(unanimous)
                      && canDecide(members, member, majority)
                      && voters.containsAll(voters(members, member))) {
                    remove(member);
                  } else {
                    checkAgain(member, Grants.TAKEOVER_MILLIS);
                  }
                });
  }

  private void checkAgain(NodeId member, long delayMillis) {
    grants.checkAgain(member, timers.nowMillis() + delayMillis);
    scheduleCheck();
  }

  /** Returns whether all voters agree. The stage fails if a voter does not respond. */
  private CompletionStage<Boolean> poll(List<NodeId> voters, NodeId member, boolean revoke) {
    CompletionStage<Boolean> all = CompletableFuture.completedFuture(true);
    for (NodeId voter : voters) {
      CompletionStage<Vote> reply = peers.requestVote(voter, member, revoke, VOTE_TIMEOUT);
      all = all.thenCombine(reply, (others, vote) -> others && vote.equals(new Vote(voter, true)));
    }
    return all;
  }

  /** Returns every member but the given one, whatever its status. */
  static List<NodeId> voters(MembershipView members, NodeId member) {
    return members.members().stream().map(Member::id).filter(id -> !id.equals(member)).toList();
  }

  /** Returns whether the other members are all reachable, and would outvote the given member. */
  static boolean canDecide(MembershipView members, NodeId member, Majority majority) {
    List<Member> others =
        members.members().stream().filter(other -> !other.id().equals(member)).toList();
    List<String> up =
        others.stream()
            .filter(other -> other.status() == MemberStatus.UP)
            .map(other -> other.id().address())
            .toList();
    return members.member(member).isPresent()
        && others.stream().allMatch(Member::reachable)
        && up.size() >= MIN_VOTERS
        && majority.survives(up, List.of(member.address()));
  }

  private void remove(NodeId member) {
    LOG.warn(
        "Removing node {}: its lease has expired, and its port refuses connections from all nodes",
        member);
    peers.down(member);
  }
}
