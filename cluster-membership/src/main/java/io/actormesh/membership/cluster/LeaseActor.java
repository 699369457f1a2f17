package io.actormesh.membership.cluster;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseHeartbeat;
import io.actormesh.membership.lease.LeaseProtocol;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;

/**
 * Runs the {@link LeaseProtocol} in an actor with its own thread. The actor keeps its own view of
 * the members, so that it depends on no listener, and so that a request from a singleton or a
 * partition is processed after the removal that caused it.
 */
final class LeaseActor implements Executor, Timers {

  /** The name of the actor on every node. */
  static final String NAME = "actormesh-lease";

  /** The dispatcher that {@link ClusterConfig} defines for this actor alone. */
  static final String DISPATCHER = "actormesh.cluster.lease.dispatcher";

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(LeaseActor.class);

  private final Timers beat;
  private final LeaseProtocol protocol;
  private final ActorRef<Object> actor;
  private MembershipView view;
  private boolean shutDown;

  private LeaseActor(
      ActorSystem<?> system,
      NodeId self,
      Majority majority,
      LeaseTerms terms,
      InstantSource clock,
      Predicate<NodeId> starting,
      ExitPolicy exitPolicy) {
    this.beat = Timers.onBeat(system);
    this.view = MembershipView.empty(self);
    this.protocol =
        new LeaseProtocol(
            self,
            majority,
            terms,
            this,
            new ClusterEnvironment(system, clock, this, starting, exitPolicy));
    this.actor =
        system.systemActorOf(
            Behaviors.receive(Object.class)
                .onAnyMessage(this::receive)
                .onSignal(PostStop.class, signal -> onPostStop())
                .build(),
            NAME,
            DispatcherSelector.fromConfig(DISPATCHER));
  }

  /**
   * Starts the protocol. Call this method once per actor system, before the node joins.
   *
   * @param starting tests without blocking whether a member has yet to become ready
   */
  static MajorityLease start(
      ActorSystem<?> system,
      NodeId self,
      Majority majority,
      LeaseTerms terms,
      InstantSource clock,
      Predicate<NodeId> starting,
      ExitPolicy exitPolicy) {
    LeaseActor started = new LeaseActor(system, self, majority, terms, clock, starting, exitPolicy);
    Cluster.get(system)
        .subscribe(
            Adapter.toClassic(started.actor),
            ClusterEvent.initialStateAsEvents(),
            ClusterDomainEvent.class);
    PauseAwareFailureDetector.extendBy(system, started.protocol::extensionMillis);
    return new MajorityLease(started.protocol, started, majority.isCountBased());
  }

  private Behavior<Object> receive(Object message) {
    try {
      if (message instanceof Runnable task) {
        task.run();
      } else if (message instanceof LeaseHeartbeat heartbeat) {
        protocol.onHeartbeat(heartbeat);
      } else if (message instanceof ClusterDomainEvent event) {
        onEvent(event);
      }
    } catch (RuntimeException | AssertionError | LinkageError e) {
      // The actor must keep running, because nothing else would stop this node's work in time.
      LOG.error("The lease protocol failed to process a {}", message.getClass().getName(), e);
    }
    return Behaviors.same();
  }

  private Behavior<Object> onPostStop() {
    protocol.onTerminated(Timers.system());
    return Behaviors.same();
  }

  private void onEvent(ClusterDomainEvent event) {
    if (shutDown) {
      return;
    }
    // When this node's cluster extension shuts down, it reports the removal of every member. The
    // protocol must not revoke them.
    shutDown = event.equals(ClusterEvent.getClusterShuttingDownInstance());
    MembershipView next = ClusterEvents.apply(view, event, Instant.EPOCH);
    if (next.version() > view.version()) {
      view = next;
      protocol.onView(next);
    }
  }

  @Override
  public void execute(Runnable task) {
    actor.tell(task);
  }

  @Override
  public long nowNanos() {
    return Timers.system().nowNanos();
  }

  @Override
  public Timer schedule(Duration delay, Runnable task) {
    return beat.schedule(delay, () -> execute(task));
  }
}
