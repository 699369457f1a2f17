package io.actormesh.membership.lease;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.HostPort;
import io.actormesh.membership.lease.RemovalVotes.Request;
import io.actormesh.membership.lease.RemovalVotes.Vote;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.membership.registry.PeerActors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.remote.UniqueAddress;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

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

  private final ActorSystem<?> system;
  private final Supplier<MembershipView> view;
  private final Majority majority;
  private final LongSupplier clock;
  private final Grants grants = new Grants();
  private final ExecutionContextExecutor executor;
  private final Executor blocking;
  private final PeerActors<Request> peers;
  private long timerAt = Confirmations.FOREVER;

  /**
   * Starts the actor that votes. Create one instance per actor system.
   *
   * @param clock the system's monotonic clock, in milliseconds
   */
  public EarlyRemoval(
      ActorSystem<?> system, Supplier<MembershipView> view, Majority majority, LongSupplier clock) {
    this.system = system;
    this.view = view;
    this.majority = majority;
    this.clock = clock;
    this.executor =
        system
            .dispatchers()
            .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher"));
    this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    this.peers = PeerActors.serve(system, "actormesh-removal-votes", this::vote);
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
            && grants.confirm(member, holdMillis, witness, clock.getAsLong());
    scheduleCheck();
    return confirmed;
  }

  private void vote(Request request) {
    NodeId member = request.member();
    CompletionStage<Boolean> agrees;
    if (view.get().member(member).isEmpty()) {
      agrees = CompletableFuture.completedFuture(false);
    } else if (request.revoke()) {
      agrees = CompletableFuture.completedFuture(grants.revoke(member, clock.getAsLong()));
      scheduleCheck();
    } else {
      agrees = appearsDead(member);
    }
    var unused = agrees.thenAccept(yes -> request.replyTo().tell(new Vote(view.get().self(), yes)));
  }

  private CompletionStage<Boolean> appearsDead(NodeId member) {
    return grants.hasExpired(member, clock.getAsLong())
        ? CompletableFuture.supplyAsync(() -> PortProbe.isRefused(member.address()), blocking)
        : CompletableFuture.completedFuture(false);
  }

  private synchronized void scheduleCheck() {
    long next = grants.nextCheckAt();
    if (next < timerAt) {
      timerAt = next;
      Duration delay = Duration.ofMillis(Math.max(1, next - clock.getAsLong()));
      system.scheduler().scheduleOnce(delay, this::checkDue, executor);
    }
  }

  private void checkDue() {
    synchronized (this) {
      timerAt = Confirmations.FOREVER;
    }
    grants.takeDue(view.get(), clock.getAsLong()).forEach(this::check);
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
    grants.checkAgain(member, clock.getAsLong() + delayMillis);
    scheduleCheck();
  }

  /** Returns whether all voters agree. The stage fails if a voter does not respond. */
  private CompletionStage<Boolean> poll(List<NodeId> voters, NodeId member, boolean revoke) {
    CompletionStage<Boolean> all = CompletableFuture.completedFuture(true);
    for (NodeId voter : voters) {
      CompletionStage<Vote> reply =
          peers
              .at(voter.address())
              .ask(replyTo -> new Request(member, revoke, replyTo), VOTE_TIMEOUT);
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
    Cluster cluster = Cluster.get(system.classicSystem());
    Address address =
        HostPort.parse("member address", member.address()).addressLike(cluster.selfAddress());
    cluster.down(address);
    // Pekko removes a downed member only once it is unreachable. This event marks it as such.
    system
        .classicSystem()
        .eventStream()
        .publish(new QuarantinedEvent(new UniqueAddress(address, member.incarnation())));
  }
}
