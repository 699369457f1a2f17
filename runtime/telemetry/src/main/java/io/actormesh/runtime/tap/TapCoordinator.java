package io.actormesh.runtime.tap;

import io.actormesh.membership.registry.PeerActors;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.stream.BoundedSourceQueue;

/**
 * The actor that manages a node's taps. It opens taps across the mesh for local subscribers, and
 * sends this node's calls to the subscribers that have tapped it. One instance runs on each node,
 * under the same path.
 */
final class TapCoordinator extends AbstractBehavior<TapCoordinator.Command> {

  static final String NAME = "actormesh-taps";

  private static final Duration TICK_INTERVAL = Duration.ofMillis(100);

  /**
   * The number of ticks between renewals of a tap. A renewal also opens the tap on nodes that have
   * joined since the previous one.
   */
  private static final int RENEWAL_TICKS = 10;

  /** The number of ticks after which a tap is closed if its subscriber has not renewed it. */
  private static final int EXPIRY_TICKS = 50;

  private final Dependencies dependencies;
  private final PeerActors<Command> peers;
  private final TimerScheduler<Command> timers;
  private final Map<Long, TapSubscription> subscriptions = new HashMap<>();
  private final Map<TapKey, ServedTap> servedTaps = new HashMap<>();
  private long currentTick;
  private long lastTapId;

  /** The messages that this actor accepts. */
  sealed interface Command permits Subscribe, Tick, TapMessage {}

  /**
   * Subscribes a local queue to the calls of one node, or of all nodes if {@code node} is empty.
   */
  record Subscribe(TapFilter filter, String node, BoundedSourceQueue<TapBatch> queue)
      implements Command {}

  private enum Tick implements Command {
    INSTANCE
  }

  /**
   * The dependencies of the actor.
   *
   * @param node this node's name
   * @param tap the source of this node's completed calls
   * @param nodes supplies the names of all reachable nodes, including this one, keyed by address
   */
  record Dependencies(String node, CallTap tap, Supplier<Map<String, String>> nodes) {}

  private record TapKey(ActorRef<Command> subscriber, long tap) {}

  private TapCoordinator(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    super(context);
    this.timers = timers;
    this.dependencies = dependencies;
    this.peers = new PeerActors<>(context.getSystem(), NAME);
  }

  static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new TapCoordinator(context, timers, dependencies)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Subscribe.class, this::onSubscribe)
        .onMessage(Tick.class, tick -> onTick())
        .onMessage(TapMessage.Open.class, this::onOpen)
        .onMessage(TapMessage.Close.class, this::onClose)
        .onMessage(TapMessage.Seen.class, this::onSeen)
        .build();
  }

  private Behavior<Command> onSubscribe(Subscribe subscribe) {
    long tap = ++lastTapId;
    TapSubscription subscription =
        new TapSubscription(subscribe.filter(), subscribe.node(), subscribe.queue());
    subscriptions.put(tap, subscription);
    openOrRenew(tap, subscription);
    return ensureTimerStarted();
  }

  private Behavior<Command> onOpen(TapMessage.Open open) {
    servedTaps
        .computeIfAbsent(
            new TapKey(open.replyTo(), open.tap()),
            unused -> new ServedTap(dependencies.tap().open(open.filter())))
        .renewedAtTick(currentTick);
    return ensureTimerStarted();
  }

  private Behavior<Command> onClose(TapMessage.Close close) {
    close(new TapKey(close.replyTo(), close.tap()));
    return this;
  }

  private Behavior<Command> onSeen(TapMessage.Seen seen) {
    TapSubscription subscription = subscriptions.get(seen.tap());
    if (subscription != null) {
      subscription.offer(seen.batch());
    }
    return this;
  }

  private Behavior<Command> onTick() {
    currentTick++;
    List.copyOf(subscriptions.keySet()).forEach(this::closeIfCanceled);
    List.copyOf(servedTaps.keySet()).forEach(this::publish);
    if (currentTick % RENEWAL_TICKS == 0) {
      subscriptions.forEach(this::openOrRenew);
    }
    if (servedTaps.isEmpty() && subscriptions.isEmpty()) {
      timers.cancelAll();
    }
    return this;
  }

  private void closeIfCanceled(long tap) {
    TapSubscription subscription = subscriptions.get(tap);
    if (subscription != null && subscription.isCanceled()) {
      subscriptions.remove(tap);
      TapMessage.Close close = new TapMessage.Close(tap, getContext().getSelf());
      dependencies.nodes().get().keySet().forEach(node -> peers.at(node).tell(close));
    }
  }

  private void publish(TapKey key) {
    ServedTap served = servedTaps.get(key);
    if (served == null || currentTick - served.renewedAtTick() > EXPIRY_TICKS) {
      close(key);
      return;
    }
    served
        .drainBatches(dependencies.node())
        .forEach(batch -> key.subscriber().tell(new TapMessage.Seen(key.tap(), batch)));
  }

  private void close(TapKey key) {
    ServedTap served = servedTaps.remove(key);
    if (served != null) {
      dependencies.tap().close(served.tap());
    }
  }

  private void openOrRenew(long tap, TapSubscription subscription) {
    TapMessage.Open open = new TapMessage.Open(tap, subscription.filter(), getContext().getSelf());
    dependencies
        .nodes()
        .get()
        .forEach(
            (address, name) -> {
              if (subscription.includesNode(name)) {
                peers.at(address).tell(open);
              }
            });
  }

  private Behavior<Command> ensureTimerStarted() {
    if (!timers.isTimerActive(Tick.INSTANCE)) {
      timers.startTimerWithFixedDelay(Tick.INSTANCE, Tick.INSTANCE, TICK_INTERVAL);
    }
    return this;
  }
}
