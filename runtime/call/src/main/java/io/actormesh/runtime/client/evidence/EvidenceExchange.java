package io.actormesh.runtime.client.evidence;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.router.cluster.CallerEvidence;
import io.actormesh.router.resilience.EjectionQuorum;
import io.actormesh.router.resilience.SuspectId;
import io.actormesh.router.resilience.SuspicionReport;
import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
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
 * An actor that exchanges reports about endpoints that appear to be failing (suspects) with other
 * nodes, and ejects an endpoint when a quorum of nodes suspects it. Each node runs one such actor
 * under the same actor path. No messages are sent while all endpoints are healthy.
 */
public final class EvidenceExchange extends AbstractBehavior<EvidenceExchange.Command> {

  private static final String NAME = "actormesh-evidence";

  /**
   * The dispatcher that also runs heartbeats and gossip, so that an overloaded application cannot
   * starve this actor.
   */
  private static final DispatcherSelector DISPATCHER =
      DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher");

  /** The delay during which changes are batched into one report. */
  private static final Duration BATCH_DELAY = Duration.ofMillis(20);

  /** The interval at which an unchanged, non-empty report is resent in case it was lost. */
  private static final Duration RESEND_INTERVAL = Duration.ofSeconds(1);

  /** The protocol of this actor. */
  public sealed interface Command {}

  private enum TimerEvent implements Command {
    CHANGED,
    TICK
  }

  /**
   * A message that lists all endpoints that one node suspects of failing. On the wire, this record
   * has a different class name, which is mapped in reference.conf.
   *
   * @param node the sender's cluster address
   * @param incarnation the sender's incarnation
   * @param vouched the endpoints that other nodes suspect but that the sender considers healthy.
   *     This component's name is part of the wire format
   */
  record Report(String node, long incarnation, Set<SuspectId> suspected, Set<SuspectId> vouched)
      implements Command, ControlMessage {}

  private final TimerScheduler<Command> timers;
  private final Supplier<RegistrySnapshot> members;
  private final CallerEvidence evidence;
  private final BooleanSupplier starved;
  private final Ticker ticker;
  private final EjectionQuorum quorum = new EjectionQuorum();
  private final PeerActors<Command> nodes;
  private SuspicionReport lastReport = SuspicionReport.NONE;
  private long lastReportNanos;
  private boolean ejectionsApplied;

  private EvidenceExchange(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Supplier<RegistrySnapshot> members,
      CallerEvidence evidence,
      BooleanSupplier starved,
      Ticker ticker) {
    super(context);
    this.timers = timers;
    this.members = members;
    this.evidence = evidence;
    this.starved = starved;
    this.ticker = ticker;
    this.nodes = new PeerActors<>(context.getSystem(), NAME);
  }

  /**
   * Starts this node's exchange actor. Must be called only once per actor system.
   *
   * @param members supplies the current cluster members
   * @param starved tests whether this node is starved, in which case it reports nothing
   * @return a callback to run when the set of endpoints that this node suspects may have changed.
   *     The callback is fast and may run on any thread
   */
  public static Runnable start(
      ActorSystem<?> system,
      Supplier<RegistrySnapshot> members,
      CallerEvidence evidence,
      BooleanSupplier starved,
      Ticker ticker) {
    Behavior<Command> behavior =
        Behaviors.setup(
            context ->
                Behaviors.withTimers(
                    timers ->
                        new EvidenceExchange(context, timers, members, evidence, starved, ticker)));
    ActorRef<Command> exchange =
        system.systemActorOf(
            Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume()), NAME, DISPATCHER);
    return () -> exchange.tell(TimerEvent.CHANGED);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(TimerEvent.CHANGED, this::onChanged)
        .onMessageEquals(TimerEvent.TICK, this::onTick)
        .onMessage(Report.class, this::onReport)
        .build();
  }

  private Behavior<Command> onChanged() {
    if (!timers.isTimerActive(TimerEvent.CHANGED)) {
      timers.startSingleTimer(TimerEvent.CHANGED, TimerEvent.TICK, BATCH_DELAY);
    }
    return this;
  }

  private Behavior<Command> onReport(Report message) {
    if (members.get().entries().containsKey(new NodeId(message.node(), message.incarnation()))) {
      SuspicionReport report = new SuspicionReport(message.suspected(), message.vouched());
      quorum.onReport(message.node(), report, ticker.nowNanos());
    }
    return onChanged();
  }

  private Behavior<Command> onTick() {
    long now = ticker.nowNanos();
    RegistrySnapshot snapshot = members.get();
    SuspicionReport report = evidence.report(quorum.suspected(), now);
    // In a starved mesh, every node finds others slow, and all-to-all reports would add to the
    // load.
    boolean withheld = !report.equals(SuspicionReport.NONE) && starved.getAsBoolean();
    broadcast(withheld ? SuspicionReport.NONE : report, snapshot, now);
    Map<String, String> names =
        snapshot.entries().values().stream()
            .collect(Collectors.toMap(node -> node.id().address(), node -> node.node().name()));
    quorum.retain(names.keySet(), now);
    Map<SuspectId, Set<String>> agreed = new HashMap<>();
    quorum
        .confirmedSuspects(now)
        .forEach(
            (suspect, callers) ->
                agreed.put(suspect, callers.stream().map(names::get).collect(Collectors.toSet())));
    if (ejectionsApplied || !agreed.isEmpty()) {
      // Apply the ejections even if they have not changed, so that they also reach services that
      // this node has only just started to call.
      evidence.applyQuorum(agreed, now);
      ejectionsApplied = !agreed.isEmpty();
    }
    if (withheld || !quorum.isIdle()) {
      timers.startSingleTimer(
          TimerEvent.TICK,
          TimerEvent.TICK,
          quorum.hasPendingQuorum() ? BATCH_DELAY : RESEND_INTERVAL);
    }
    return this;
  }

  private void broadcast(SuspicionReport localReport, RegistrySnapshot snapshot, long now) {
    boolean resend =
        !localReport.equals(SuspicionReport.NONE)
            && now - lastReportNanos >= RESEND_INTERVAL.toNanos();
    if (resend || !localReport.equals(lastReport)) {
      lastReport = localReport;
      lastReportNanos = now;
      Report message =
          new Report(
              snapshot.self().address(),
              snapshot.self().incarnation(),
              localReport.suspected(),
              localReport.refuted());
      snapshot.entries().keySet().stream()
          .filter(node -> !node.equals(snapshot.self()))
          .forEach(node -> nodes.at(node.address()).tell(message));
    }
    quorum.onReport(snapshot.self().address(), localReport, now);
  }
}
