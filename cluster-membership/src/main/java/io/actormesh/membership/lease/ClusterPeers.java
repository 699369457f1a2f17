package io.actormesh.membership.lease;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.CompatibilityExchange;
import io.actormesh.membership.formation.HostPort;
import io.actormesh.membership.lease.RemovalVotes.Request;
import io.actormesh.membership.lease.RemovalVotes.Vote;
import io.actormesh.membership.registry.PeerActors;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.remote.UniqueAddress;
import org.apache.pekko.remote.artery.QuarantinedEvent;

/** The members of a Pekko cluster, as the peers of a lease. This class is thread-safe. */
public final class ClusterPeers implements LeasePeers {

  private static final String VOTER_NAME = "actormesh-removal-votes";

  private final ActorSystem<?> system;
  private final NodeId self;
  private final Cluster cluster;
  private final CompatibilityExchange exchange;
  private final PeerActors<Request> voters;
  private final Executor blocking;

  public ClusterPeers(ActorSystem<?> system, NodeId self) {
    this.system = system;
    this.self = self;
    this.cluster = Cluster.get(system.classicSystem());
    this.exchange = new CompatibilityExchange(system);
    this.voters = new PeerActors<>(system, VOTER_NAME);
    this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
  }

  /** Starts the actor that sends this node's votes. Call this method once per actor system. */
  public void startVoter(EarlyRemoval removal) {
    var unused = PeerActors.<Request>serve(system, VOTER_NAME, request -> reply(removal, request));
  }

  private static void reply(EarlyRemoval removal, Request request) {
    var unused =
        removal.vote(request.member(), request.revoke()).thenAccept(request.replyTo()::tell);
  }

  @Override
  public CompletionStage<Boolean> requestConfirmation(
      NodeId member, long holdMillis, boolean witness) {
    return exchange.confirmsMembership(address(member), self, holdMillis, witness);
  }

  @Override
  public CompletionStage<Vote> requestVote(
      NodeId voter, NodeId member, boolean revoke, Duration timeout) {
    return voters.at(voter.address()).ask(replyTo -> new Request(member, revoke, replyTo), timeout);
  }

  @Override
  public CompletionStage<Boolean> isPortRefused(NodeId member) {
    return CompletableFuture.supplyAsync(() -> PortProbe.isRefused(member.address()), blocking);
  }

  @Override
  public void down(NodeId member) {
    Address address = address(member);
    cluster.down(address);
    // Pekko removes a downed member only once it is unreachable. This event marks it as such.
    system
        .classicSystem()
        .eventStream()
        .publish(new QuarantinedEvent(new UniqueAddress(address, member.incarnation())));
  }

  private Address address(NodeId member) {
    return HostPort.parse("member address", member.address()).addressLike(cluster.selfAddress());
  }
}
