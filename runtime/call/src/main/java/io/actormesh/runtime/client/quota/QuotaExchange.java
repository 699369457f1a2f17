package io.actormesh.runtime.client.quota;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.throttle.quota.QuotaMembers;
import io.actormesh.throttle.quota.QuotaMessage;
import io.actormesh.throttle.quota.QuotaNode;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * An actor that exchanges messages about cluster-wide quotas with other nodes. Each node runs one
 * instance under the same actor path. Calls never wait for this actor, and no messages are sent
 * while no quota is in use.
 */
public final class QuotaExchange extends AbstractBehavior<QuotaExchange.Command> {

  private static final String NAME = "actormesh-quotas";

  /**
   * The dispatcher that also runs heartbeats and gossip, so that an overloaded application cannot
   * starve this actor.
   */
  private static final DispatcherSelector DISPATCHER =
      DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher");

  /**
   * The delay before an unscheduled quota exchange (an early tick), during which urgent updates are
   * batched.
   */
  private static final Duration EARLY_TICK_DELAY = Duration.ofMillis(10);

  /** The protocol of this actor. */
  public sealed interface Command {}

  private enum TimerEvent implements Command {
    EARLY_TICK_REQUESTED,
    EARLY_TICK,
    MEMBERS_CHANGED,
    TICK
  }

  /**
   * A quota message from another node. On the wire, this record has a different class name, which
   * is mapped in reference.conf.
   *
   * @param node the sender's cluster address
   * @param incarnation the sender's incarnation
   */
  record Envelope(String node, long incarnation, QuotaMessage letter)
      implements Command, ControlMessage {}

  private final TimerScheduler<Command> timers;
  private final Membership membership;
  private final QuotaNode quotas;
  private final Ticker ticker;
  private final PeerActors<Command> nodes;
  private RegistrySnapshot lastSnapshot;
  private boolean lackedMajority;

  private QuotaExchange(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Membership membership,
      QuotaNode quotas,
      Ticker ticker) {
    super(context);
    this.timers = timers;
    this.membership = membership;
    this.quotas = quotas;
    this.ticker = ticker;
    this.lastSnapshot = membership.registry().snapshot();
    this.nodes = new PeerActors<>(context.getSystem(), NAME);
    applyMembers();
    updateTimer();
  }

  /**
   * Starts this node's exchange actor. Must be called only once per actor system.
   *
   * @return a callback to run when the members have changed
   */
  public static Runnable start(
      ActorSystem<?> system, Membership membership, QuotaNode quotas, Ticker ticker) {
    Behavior<Command> behavior =
        Behaviors.setup(
            context ->
                Behaviors.withTimers(
                    timers -> new QuotaExchange(context, timers, membership, quotas, ticker)));
    ActorRef<Command> exchange =
        system.systemActorOf(
            Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume()), NAME, DISPATCHER);
    quotas.onEarlyTickNeeded(() -> exchange.tell(TimerEvent.EARLY_TICK_REQUESTED));
    return () -> exchange.tell(TimerEvent.MEMBERS_CHANGED);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(TimerEvent.EARLY_TICK_REQUESTED, this::onEarlyTickRequested)
        .onMessageEquals(TimerEvent.EARLY_TICK, this::onTick)
        .onMessageEquals(TimerEvent.TICK, this::onTick)
        .onMessageEquals(TimerEvent.MEMBERS_CHANGED, this::onMembersChanged)
        .onMessage(Envelope.class, this::onMessage)
        .build();
  }

  private Behavior<Command> onEarlyTickRequested() {
    if (!timers.isTimerActive(TimerEvent.EARLY_TICK)) {
      timers.startSingleTimer(TimerEvent.EARLY_TICK, EARLY_TICK_DELAY);
    }
    return this;
  }

  private Behavior<Command> onMessage(Envelope envelope) {
    if (membership
        .registry()
        .snapshot()
        .entries()
        .containsKey(new NodeId(envelope.node(), envelope.incarnation()))) {
      quotas.receive(envelope.node(), envelope.letter(), ticker.nowNanos());
      updateTimer();
    }
    return this;
  }

  private Behavior<Command> onMembersChanged() {
    refreshMembers();
    updateTimer();
    return this;
  }

  /** Applies changes of the registry and of the majority, which are independent of each other. */
  private void refreshMembers() {
    RegistrySnapshot snapshot = membership.registry().snapshot();
    if (snapshot != lastSnapshot || lackedMajority || membership.lacksMajority()) {
      lastSnapshot = snapshot;
      applyMembers();
    }
  }

  private void applyMembers() {
    lackedMajority = membership.lacksMajority();
    QuotaMembers listed = members(lastSnapshot);
    quotas.members(
        lackedMajority ? listed.withoutMajority(membership.knownSize()) : listed,
        ticker.nowNanos());
  }

  /**
   * Runs the periodic tick only while a quota is in use, or to notice the return of the majority.
   */
  private void updateTimer() {
    if (quotas.isIdle() && !lackedMajority) {
      timers.cancel(TimerEvent.TICK);
    } else if (!timers.isTimerActive(TimerEvent.TICK)) {
      timers.startTimerWithFixedDelay(TimerEvent.TICK, QuotaNode.TICK_INTERVAL);
    }
  }

  private Behavior<Command> onTick() {
    refreshMembers();
    NodeId self = lastSnapshot.self();
    for (QuotaMessage message : quotas.tick(ticker.nowNanos())) {
      nodes.at(message.to()).tell(new Envelope(self.address(), self.incarnation(), message));
    }
    updateTimer();
    return this;
  }

  private static QuotaMembers members(RegistrySnapshot registry) {
    List<String> reachable =
        registry.entries().keySet().stream()
            .filter(node -> node.equals(registry.self()) || !registry.unreachable().contains(node))
            .map(NodeId::address)
            .distinct()
            .toList();
    return new QuotaMembers(
        registry.self().address(),
        reachable,
        registry.unreachable().stream()
            .map(NodeId::address)
            .filter(node -> !reachable.contains(node))
            .collect(Collectors.toSet()));
  }
}
