package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.RunToken;
import io.actormesh.runtime.host.instance.ServiceContext;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.host.refusal.StoreFailures;
import io.actormesh.runtime.host.service.ServedService;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.policy.ServicePolicy.Restart;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.UnhandledMessage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The parent actor of a service's instances. It spawns their actors from the application's factory.
 * An actor that fails while serving calls is replaced immediately. After any other termination, the
 * supervisor waits for a backoff.
 */
final class ServiceSupervisor<C> {

  /** A message to the supervisor. */
  sealed interface Command {}

  private record Spawn(int instance) implements Command {}

  private record SpawnExtra(int instance) implements Command, DeadLetterSuppression {}

  private record Undelivered(String actorName, Object message) implements Command {}

  private record Unhandled(UnhandledMessage event) implements Command {}

  /** The command to stop all instances and then the supervisor itself. */
  enum Stop implements Command {
    NOW
  }

  /** The current actor of an instance, with the time at which it was spawned. */
  private record Incarnation<C>(Instance<C> instance, long spawnedNanos) {}

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ServiceSupervisor.class);

  private static final String EXTRA_INFIX = "-extra-";
  private static final Duration LEASE_CHECK_INTERVAL = Duration.ofMillis(100);

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ServiceContext service;
  private final List<Instance<C>> instances;
  private final InstanceBehaviors<C> behaviors;
  private final Props props;
  private final Map<ActorRef<?>, Instance<C>> extras = new HashMap<>();
  private final Map<ActorRef<?>, Incarnation<C>> actors = new HashMap<>();
  private final Map<Integer, RestartBackoff> backoffs = new HashMap<>();
  private boolean stopping;
  private long extraSequence;

  private ServiceSupervisor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ServedService<C> served,
      InstanceBehaviors<C> behaviors,
      DispatcherSelector dispatcher) {
    this.context = context;
    this.timers = timers;
    this.service = served.context();
    this.instances = served.instances();
    this.behaviors = behaviors;
    this.props = dispatcher.withMailboxFromConfig(ServiceMailbox.PATH);
  }

  static <C> Behavior<Command> create(
      ServedService<C> served, InstanceBehaviors<C> behaviors, DispatcherSelector dispatcher) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new ServiceSupervisor<>(context, timers, served, behaviors, dispatcher)
                        .start()));
  }

  private Behavior<Command> start() {
    ActorRef<UnhandledMessage> unhandled =
        context.messageAdapter(UnhandledMessage.class, Unhandled::new);
    context
        .getSystem()
        .eventStream()
        .tell(new EventStream.Subscribe<>(UnhandledMessage.class, unhandled));
    ActorRef<Command> self = context.getSelf();
    LateMessageRouter.spawn(
        context, service, (name, late) -> self.tell(new Undelivered(name, late)));
    for (Instance<C> instance : instances) {
      instance.actors().setSpawner(() -> self.tell(new SpawnExtra(instance.id())));
      spawn(instance);
    }
    return Behaviors.receive(Command.class)
        .onMessage(Spawn.class, this::onSpawn)
        .onMessage(SpawnExtra.class, this::onSpawnExtra)
        .onMessage(Unhandled.class, this::onUnhandled)
        .onMessage(Undelivered.class, this::onUndelivered)
        .onMessageEquals(Stop.NOW, this::onStop)
        .onSignal(ChildFailed.class, this::onFailed)
        .onSignal(Terminated.class, this::onStopped)
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private void spawn(Instance<C> instance) {
    // The parent of a keyed service runs no application code, so it needs no lease.
    if (!service.keyed() && !service.holdsLease()) {
      timers.startSingleTimer(instance.id(), new Spawn(instance.id()), LEASE_CHECK_INTERVAL);
      return;
    }
    ActorRef<RunToken> actor =
        context.spawn(behaviors.create(instance, false), Integer.toString(instance.id()), props);
    context.watch(actor);
    actors.put(actor, new Incarnation<>(instance, service.host().ticker().nowNanos()));
  }

  private Behavior<Command> onSpawn(Spawn spawn) {
    if (!stopping) {
      spawn(instances.get(spawn.instance()));
    }
    return Behaviors.same();
  }

  private Behavior<Command> onSpawnExtra(SpawnExtra spawn) {
    if (!stopping) {
      Instance<C> instance = instances.get(spawn.instance());
      String name = instance.id() + EXTRA_INFIX + ++extraSequence;
      ActorRef<RunToken> actor = context.spawn(behaviors.create(instance, true), name, props);
      context.watch(actor);
      extras.put(actor, instance);
    }
    return Behaviors.same();
  }

  /**
   * Fails the call whose message a service actor did not handle. Unhandled messages of other actors
   * are ignored, because a request that was forwarded to them may still receive a reply from
   * elsewhere.
   */
  private Behavior<Command> onUnhandled(Unhandled unhandled) {
    ActorPath parent = unhandled.event().recipient().path().parent();
    if ((service.keyed() ? parent.parent() : parent).equals(context.getSelf().path())) {
      UnhandledCalls.fail(service.name(), unhandled.event().message());
    }
    return Behaviors.same();
  }

  /** Forwards a message. If the successor has not been spawned yet, it returns as a dead letter. */
  private Behavior<Command> onUndelivered(Undelivered undelivered) {
    for (ActorRef<?> actor : actors.keySet()) {
      if (!stopping && actor.path().name().equals(undelivered.actorName())) {
        actor.unsafeUpcast().tell(undelivered.message());
      }
    }
    for (Instance<C> instance : instances) {
      if (!stopping && undelivered.actorName().startsWith(instance.id() + EXTRA_INFIX)) {
        instance
            .actors()
            .current()
            .ifPresent(actor -> actor.unsafeUpcast().tell(undelivered.message()));
      }
    }
    return Behaviors.same();
  }

  private Behavior<Command> onStop() {
    stopping = true;
    actors.keySet().forEach(context::stop);
    extras.keySet().forEach(context::stop);
    return actors.isEmpty() && extras.isEmpty() ? Behaviors.stopped() : Behaviors.same();
  }

  private Behavior<Command> onFailed(ChildFailed failure) {
    Throwable cause = RefusalMessages.unwrap(failure.getCause());
    return onTerminated(failure, RefusalMessages.actorFailed(service.name(), cause), cause);
  }

  private Behavior<Command> onStopped(Terminated stop) {
    Refusal refusal = Refusal.of(RefusalReason.STOPPED, "the instance stopped before it replied");
    return onTerminated(stop, refusal, new IllegalStateException("The actor stopped itself"));
  }

  private Behavior<Command> onTerminated(Terminated signal, Refusal refusal, Throwable cause) {
    Instance<C> owner = extras.remove(signal.getRef());
    if (owner != null) {
      owner.actors().onExtraTerminated(signal.getRef());
      return stopping ? onStop() : Behaviors.same();
    }
    Incarnation<C> incarnation = actors.remove(signal.getRef());
    if (incarnation == null) {
      return Behaviors.same();
    }
    if (incarnation.instance().lifecycle().claimReplacement() && !stopping) {
      incarnation.instance().lifecycle().onRestartScheduled();
      backoffs.remove(incarnation.instance().id());
      spawn(incarnation.instance());
      return Behaviors.same();
    }
    // The calls of a singleton have no other instance, and waiting would not fix an Error.
    if (incarnation.instance().isLeased() && StoreFailures.isCausedByError(cause)) {
      incarnation
          .instance()
          .lifecycle()
          .onRecoveryFailed(refusal, RefusalMessages.stateUnavailable(service.name(), cause));
    } else {
      incarnation.instance().lifecycle().onActorTerminated(refusal);
    }
    if (stopping || service.lifecycle().tryFailStartup(incarnation.instance().id(), cause)) {
      return onStop();
    }
    scheduleRestart(incarnation, refusal);
    return Behaviors.same();
  }

  private void scheduleRestart(Incarnation<C> incarnation, Refusal refusal) {
    int id = incarnation.instance().id();
    Restart policy = service.policy().restart();
    long uptimeNanos = service.host().ticker().nowNanos() - incarnation.spawnedNanos();
    RestartBackoff backoff =
        backoffs.getOrDefault(id, RestartBackoff.NONE).afterFailure(uptimeNanos, policy);
    backoffs.put(id, backoff);
    Duration delay = backoff.delay(policy);
    LOG.warn(
        "Restarting instance {} of service {} in {} ms: {}",
        id,
        service.name(),
        delay.toMillis(),
        refusal.detail());
    incarnation.instance().lifecycle().onRestartScheduled();
    timers.startSingleTimer(id, new Spawn(id), delay);
  }

  private Behavior<Command> onPostStop() {
    service.lifecycle().markStopped();
    return Behaviors.same();
  }
}
