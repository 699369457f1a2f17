package io.actormesh.membership.simulation;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.cluster.CrashRemoval;
import io.actormesh.membership.cluster.Gossip;
import io.actormesh.membership.cluster.PauseAwareClock;
import io.actormesh.membership.lease.EarlyRemoval;
import io.actormesh.membership.lease.LeasePeers;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.membership.lease.MajorityLease.LeaseStatus;
import io.actormesh.membership.lease.RemovalVotes.Vote;
import io.actormesh.membership.publication.Published;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.membership.simulation.EarlierRelease.ConfirmationReply;
import io.actormesh.membership.simulation.EarlierRelease.ConfirmationRequest;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The production classes of the lease and the removals, connected to a simulated host. */
final class CurrentProtocol implements Protocol, LeasePeers {

  private record WitnessRequest(ConfirmationRequest request) {}

  private record VoteRequest(long id, NodeId member, boolean revoke) {}

  private record VoteReply(long id, Vote vote) {}

  private static final Duration STABLE_AFTER = Duration.ofSeconds(7);
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(3);
  private static final LeaseTerms TERMS = LeaseTerms.of(Duration.ofSeconds(5), STABLE_AFTER);
  private static final Majority MAJORITY =
      Majority.of(ConfigFactory.parseString("active-strategy = keep-majority"));

  private final Host host;
  private final Published<MembershipView> views;
  private final EarlyRemoval removal;
  private final MajorityLease lease;
  private final Map<Long, CompletableFuture<Boolean>> confirmations = new HashMap<>();
  private final Map<Long, CompletableFuture<Vote>> votes = new HashMap<>();
  private long nextId;

  CurrentProtocol(Host host) {
    this.host = host;
    this.nextId = host.self().incarnation();
    Timers timers = host.timers();
    this.views = new Published<>(host.view(), MembershipView::version);
    this.removal = new EarlyRemoval(this, timers, host::view, MAJORITY);
    this.lease =
        new MajorityLease(
            this, timers, host::view, MAJORITY, TERMS, true, PauseAwareClock.of(timers)::millis);
    lease.addWork(() -> false);
    lease.subscribe(this::onLeaseChanged);
    CrashRemoval.start(new HostGossip(host), timers, views, MAJORITY, STABLE_AFTER);
  }

  private void onLeaseChanged(LeaseStatus status) {
    if (status instanceof LeaseStatus.Lost lost) {
      host.stopWork(lost.within());
    } else {
      host.resumeWork();
    }
  }

  @Override
  public void onView(MembershipView view) {
    views.publish(view);
  }

  @Override
  public void onMessage(NodeId from, Object message) {
    if (message instanceof ConfirmationRequest request) {
      confirm(from, request, false);
    } else if (message instanceof WitnessRequest witness) {
      confirm(from, witness.request(), true);
    } else if (message instanceof ConfirmationReply reply) {
      complete(confirmations, reply.id(), reply.confirmed());
    } else if (message instanceof VoteRequest request) {
      var unused =
          removal
              .vote(request.member(), request.revoke())
              .thenAccept(vote -> host.send(from, new VoteReply(request.id(), vote), false));
    } else if (message instanceof VoteReply reply) {
      complete(votes, reply.id(), reply.vote());
    }
  }

  private void confirm(NodeId from, ConfirmationRequest request, boolean witness) {
    boolean confirmed = removal.confirm(request.member(), request.holdMillis(), witness);
    host.send(from, new ConfirmationReply(request.id(), confirmed), false);
  }

  private static <T> void complete(Map<Long, CompletableFuture<T>> pending, long id, T value) {
    CompletableFuture<T> reply = pending.remove(id);
    if (reply != null) {
      reply.complete(value);
    }
  }

  @Override
  public boolean mayStartCall() {
    return lease.isHeld();
  }

  /** Starts the work immediately, because the host requests no start while the lease is lost. */
  @Override
  public void beforeStart(Runnable start) {
    start.run();
  }

  @Override
  public long failureDetectorExtensionMillis() {
    return EarlierRelease.extensionMillis(host.slowdown());
  }

  @Override
  public CompletionStage<Boolean> requestConfirmation(
      NodeId member, long holdMillis, boolean witness) {
    ConfirmationRequest request = new ConfirmationRequest(nextId++, host.self(), holdMillis);
    host.send(member, witness ? new WitnessRequest(request) : request, false);
    return await(confirmations, request.id(), CONFIRMATION_TIMEOUT);
  }

  @Override
  public CompletionStage<Vote> requestVote(
      NodeId voter, NodeId member, boolean revoke, Duration timeout) {
    VoteRequest request = new VoteRequest(nextId++, member, revoke);
    host.send(voter, request, false);
    return await(votes, request.id(), timeout);
  }

  private <T> CompletionStage<T> await(
      Map<Long, CompletableFuture<T>> pending, long id, Duration timeout) {
    CompletableFuture<T> reply = new CompletableFuture<>();
    pending.put(id, reply);
    return host.timers().orTimeout(reply, timeout);
  }

  @Override
  public CompletionStage<Boolean> isPortRefused(NodeId member) {
    CompletableFuture<Boolean> refused = new CompletableFuture<>();
    host.probePort(member, refused::complete);
    return refused;
  }

  @Override
  public void down(NodeId member) {
    host.down(member, true);
  }

  private record HostGossip(Host host) implements Gossip {

    @Override
    public State state() {
      return new State(host.seenBy(), host.isLeader());
    }

    @Override
    public void down(NodeId member) {
      host.down(member, false);
    }
  }
}
