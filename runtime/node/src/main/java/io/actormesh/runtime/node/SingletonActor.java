package io.actormesh.runtime.node;

import io.actormesh.membership.Subscription;
import io.actormesh.membership.lease.MajorityLease.LeaseStatus;
import io.actormesh.membership.logging.NonBlockingLogger;
import io.actormesh.runtime.policy.ServicePolicy.Restart;
import java.time.Duration;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * The Pekko cluster singleton actor that runs the only instance of a singleton service on this
 * node. Another node may start a new instance as soon as this actor has terminated, so the actor
 * always stops the local instance first.
 */
final class SingletonActor {

  /** The messages of this actor. */
  sealed interface Command {

    /**
     * Returns the termination message, which stops the instance and then the actor so that another
     * node can take over.
     */
    static Command stop() {
      return new Stop();
    }
  }

  private record Stop() implements Command {}

  private record LeaseChanged(LeaseStatus lease) implements Command {}

  private record StartCompleted(@Nullable Throwable failure) implements Command {}

  private record Withdrawn() implements Command {}

  private record Retry() implements Command {}

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(SingletonActor.class);

  private enum State {
    IDLE,
    STARTING,
    SERVING,
    STOPPING
  }

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final SingletonServices singletons;
  private final Hosting<?> hosting;
  private final String service;
  private final Subscription leaseSubscription;
  private State state = State.IDLE;
  private LeaseStatus lease = new LeaseStatus.Held();
  private boolean stopping;
  private boolean backingOff;
  private int failures;

  private SingletonActor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      SingletonServices singletons,
      Hosting<?> hosting) {
    this.context = context;
    this.timers = timers;
    this.singletons = singletons;
    this.hosting = hosting;
    this.service = hosting.contract().name();
    var self = context.getSelf();
    this.leaseSubscription =
        singletons.subscribeToLease(current -> self.tell(new LeaseChanged(current)));
  }

  static Behavior<Command> create(SingletonServices singletons, Hosting<?> hosting) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new SingletonActor(context, timers, singletons, hosting).run()));
  }

  private Behavior<Command> run() {
    LOG.info("Starting singleton service {} on this node", service);
    singletons.onActorStarted(service);
    // The service instance is started only when the first LeaseChanged message is processed. The
    // lease subscription has already sent that message.
    return Behaviors.receive(Command.class)
        .onMessage(LeaseChanged.class, this::onLeaseChanged)
        .onMessage(StartCompleted.class, this::onStartCompleted)
        .onMessage(Withdrawn.class, this::onWithdrawn)
        .onMessage(Retry.class, this::onRetry)
        .onMessage(Stop.class, this::onStop)
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private Behavior<Command> onLeaseChanged(LeaseChanged message) {
    boolean wasHeld = lease instanceof LeaseStatus.Held;
    lease = message.lease();
    if (lease instanceof LeaseStatus.Lost lost) {
      if (wasHeld && !stopping) {
        LOG.warn(
            "Stopping singleton service {} within {} ms: a majority of nodes has lost contact with"
                + " this node or removed it, and may start the service on another node",
            service,
            lost.within().toMillis());
      }
      if (state == State.STOPPING) {
        // The instance is already stopping, but its stop timeout may expire later than the majority
        // lease. Shorten the timeout, so that the instance stops before another node takes over.
        var unused = singletons.withdraw(service, lost.within());
      }
    }
    return reconcile();
  }

  private Behavior<Command> onStop(Stop stop) {
    stopping = true;
    return reconcile();
  }

  private Behavior<Command> onStartCompleted(StartCompleted result) {
    Throwable failure = result.failure();
    if (failure == null) {
      failures = 0;
      state = State.SERVING;
      return reconcile();
    }
    state = State.IDLE;
    backingOff = true;
    Duration delay = backoff();
    LOG.error("Failed to start singleton service {}; retrying in {}", service, delay, failure);
    timers.startSingleTimer(new Retry(), delay);
    return reconcile();
  }

  private Duration backoff() {
    Restart policy = singletons.plan().policies().of(service).current().restart();
    long doubled = policy.minBackoff().toMillis() << Math.min(failures++, 20);
    return Duration.ofMillis(Math.min(doubled, policy.maxBackoff().toMillis()));
  }

  private Behavior<Command> onRetry(Retry retry) {
    backingOff = false;
    return reconcile();
  }

  private Behavior<Command> onWithdrawn(Withdrawn withdrawn) {
    state = State.IDLE;
    return reconcile();
  }

  /**
   * Starts or stops the instance to reach the desired state. Does nothing while a transition is in
   * progress, because this method is called again when the transition completes.
   */
  private Behavior<Command> reconcile() {
    boolean shouldRun = lease instanceof LeaseStatus.Held && !stopping && !singletons.isClosed();
    if (state == State.IDLE && stopping) {
      return Behaviors.stopped();
    }
    if (state == State.IDLE && shouldRun && !backingOff) {
      state = State.STARTING;
      context.pipeToSelf(singletons.serve(hosting), (done, failure) -> new StartCompleted(failure));
    } else if (state == State.SERVING && !shouldRun) {
      state = State.STOPPING;
      context.pipeToSelf(singletons.withdraw(service, stopTimeout()), SingletonActor::withdrawn);
    }
    return Behaviors.same();
  }

  private Duration stopTimeout() {
    return lease instanceof LeaseStatus.Lost lost
        ? lost.within()
        : singletons.plan().settings().drain().timeout();
  }

  private static Command withdrawn(@Nullable Done done, @Nullable Throwable failure) {
    return new Withdrawn();
  }

  private Behavior<Command> onPostStop() {
    leaseSubscription.close();
    if (state != State.IDLE) {
      // Pekko stopped this actor without a termination message, which means that the node was
      // removed from the cluster.
      var unused = singletons.withdraw(service, Duration.ZERO);
    }
    singletons.onActorStopped(service);
    return Behaviors.same();
  }
}
