package io.actormesh.membership.cluster;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.PortProbe;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.lease.LeaseEnvironment;
import io.actormesh.membership.lease.LeaseHeartbeat;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.membership.registry.PeerActor;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.remote.UniqueAddress;
import org.apache.pekko.remote.artery.QuarantinedEvent;

/** The effects of the lease protocol on a Pekko cluster and on this process. */
final class ClusterEnvironment implements LeaseEnvironment {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(MajorityLease.class);

  /** The exit code with which Pekko ends the process of a downed node. */
  private static final int HALT_EXIT_CODE = 255;

  private static final Duration LAST_LINE_TIMEOUT = Duration.ofMillis(50);

  private final ActorSystem<?> system;
  private final InstantSource clock;
  private final Executor thread;
  private final Predicate<NodeId> starting;
  private final ExitPolicy exitPolicy;
  private final Cluster cluster;
  private final PeerActors<LeaseHeartbeat> leaseActors;
  private final Map<NodeId, PeerActor<LeaseHeartbeat>> resolved = new WeakHashMap<>();

  /**
   * Creates the environment.
   *
   * @param thread runs the callbacks on the protocol's thread
   * @param starting tests without blocking whether a member has yet to become ready
   */
  ClusterEnvironment(
      ActorSystem<?> system,
      InstantSource clock,
      Executor thread,
      Predicate<NodeId> starting,
      ExitPolicy exitPolicy) {
    this.system = system;
    this.clock = clock;
    this.thread = thread;
    this.starting = starting;
    this.exitPolicy = exitPolicy;
    this.cluster = Cluster.get(system);
    this.leaseActors = new PeerActors<>(system, LeaseActor.NAME);
  }

  @Override
  public void send(NodeId member, LeaseHeartbeat heartbeat) {
    resolved.computeIfAbsent(member, id -> leaseActors.at(id.address())).tell(heartbeat);
  }

  @Override
  public void probePort(NodeId member, Consumer<Boolean> refused) {
    var unused = PortProbe.isRefused(member.address()).thenAcceptAsync(refused, thread);
  }

  @Override
  public boolean isStarting(NodeId member) {
    return starting.test(member);
  }

  @Override
  public boolean isSeenAsUp() {
    CurrentClusterState state = cluster.state();
    List<Address> up =
        StreamSupport.stream(state.getMembers().spliterator(), false)
            .filter(member -> member.status().equals(MemberStatus.up()))
            .map(Member::address)
            .toList();
    return up.contains(cluster.selfAddress()) && state.getSeenBy().containsAll(up);
  }

  @Override
  public boolean runsUnleasedWork() {
    return exitPolicy.runsUnleasedWork();
  }

  @Override
  public Optional<String> reasonToExit() {
    return exitPolicy.reasonToExit();
  }

  /**
   * Stops Pekko Cluster on this node as a crash would. The public API can only leave or down a
   * member, and both would exclude its vote from the majority that its restart is to restore.
   */
  static void stopWithoutLeaving(ActorSystem<?> system) {
    Cluster.get(system).shutdown();
  }

  @Override
  public void markUnreachable(NodeId member) {
    UniqueAddress address = new UniqueAddress(address(member), member.incarnation());
    system.classicSystem().eventStream().publish(new QuarantinedEvent(address));
  }

  @Override
  public void down(NodeId member) {
    cluster.down(address(member));
  }

  @Override
  public void halt() {
    String problem =
        "A singleton service or an entity is still running although the lease of this node has"
            + " expired, and another node may start it. Its handler is blocked, or the node was too"
            + " slow to stop it after a pause or under overload";
    if (!system.settings().config().getBoolean("pekko.coordinated-shutdown.exit-jvm")) {
      LOG.error(
          "{}. The process cannot be halted, because pekko.coordinated-shutdown.exit-jvm is off",
          problem);
      return;
    }
    LOG.error("{}. Halting the process", problem);
    NonBlockingLogger.flush(LAST_LINE_TIMEOUT);
    Runtime.getRuntime().halt(HALT_EXIT_CODE);
  }

  @Override
  public long wallMillis() {
    return clock.millis();
  }

  @Override
  public void warn(String message) {
    LOG.warn("{}", message);
  }

  private Address address(NodeId member) {
    return HostPort.parse("member address", member.address()).addressLike(cluster.selfAddress());
  }
}
