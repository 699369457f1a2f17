package io.actormesh.runtime.node.hosting;

import io.actormesh.membership.Subscription;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.policy.ServicePolicy.Restart;
import io.actormesh.runtime.time.ExponentialBackoff;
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
 * always stops the local instance first. An instance starts only when it has a new fencing token,
 * which the lease grants once a removed predecessor has stopped.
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

  private record TermChanged() implements Command {}

  private record TokenReceived(long term, @Nullable Long token, @Nullable Throwable failure)
      implements Command {}

  private record StartCompleted(@Nullable Throwable failure) implements Command {}

  private record Withdrawn() implements Command {}

  private record Retry() implements Command {}

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(SingletonActor.class);

  private enum State {
    IDLE,
    AWAITING_TOKEN,
    STARTING,
    SERVING,
    STOPPING
  }

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final SingletonServices singletons;
  private final Hosting<?> hosting;
  private final String service;
  private final LeasedSingletons work;
  private final Subscription termSubscription;
  private State state = State.IDLE;

  /** The term in which the latest instance requested its token. */
  private long term;

  /** Whether the latest instance has been told to stop without waiting for its calls. */
  private boolean aborted;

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
    this.work = singletons.work();
    this.termSubscription = work.subscribe(() -> self.tell(new TermChanged()));
  }

  static Behavior<Command> create(SingletonServices singletons, Hosting<?> hosting) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new SingletonActor(context, timers, singletons, hosting).run()));
  }

  private Behavior<Command> run() {
    singletons.onActorStarted(service);
    context.getSelf().tell(new TermChanged());
    return Behaviors.receive(Command.class)
        .onMessage(TermChanged.class, changed -> reconcile())
        .onMessage(TokenReceived.class, this::onTokenReceived)
        .onMessage(StartCompleted.class, this::onStartCompleted)
        .onMessage(Withdrawn.class, this::onWithdrawn)
        .onMessage(Retry.class, this::onRetry)
        .onMessage(Stop.class, this::onStop)
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private Behavior<Command> onTokenReceived(TokenReceived result) {
    Long token = result.token();
    if (state != State.AWAITING_TOKEN || result.term() != term || !shouldRun()) {
      return reconcile();
    }
    if (token == null) {
      return onStartFailed(result.failure());
    }
    LOG.info("Starting singleton service {} on this node", service);
    state = State.STARTING;
    context.pipeToSelf(
        singletons.serve(hosting, term, token), (done, failure) -> new StartCompleted(failure));
    return Behaviors.same();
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
    return onStartFailed(failure);
  }

  private Behavior<Command> onStartFailed(@Nullable Throwable failure) {
    state = State.IDLE;
    if (aborted) {
      return reconcile();
    }
    backingOff = true;
    Duration delay = backoff();
    LOG.error("Failed to start singleton service {}; retrying in {}", service, delay, failure);
    timers.startSingleTimer(new Retry(), delay);
    return reconcile();
  }

  private Duration backoff() {
    Restart policy = singletons.plan().policies().of(service).current().restart();
    return new ExponentialBackoff(policy.minBackoff(), policy.maxBackoff()).after(failures++);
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
   * Starts or stops the instance to reach the desired state. A start or a stop in progress is only
   * interrupted by the end of the term, because this method is called again when it completes.
   */
  private Behavior<Command> reconcile() {
    if (state == State.AWAITING_TOKEN && !shouldRun()) {
      state = State.IDLE;
    }
    if (state == State.IDLE) {
      if (stopping) {
        return Behaviors.stopped();
      }
      requestToken();
      return Behaviors.same();
    }
    if (state != State.AWAITING_TOKEN && !aborted && !work.isCurrent(term)) {
      abort();
    } else if (state == State.SERVING && !shouldRun()) {
      withdraw(aborted ? Duration.ZERO : singletons.plan().settings().drain().timeout());
    }
    return Behaviors.same();
  }

  private boolean shouldRun() {
    return work.isCurrent(term) && !stopping && !singletons.isClosed();
  }

  private void requestToken() {
    long current = work.term();
    term = current;
    if (shouldRun() && !backingOff) {
      state = State.AWAITING_TOKEN;
      aborted = false;
      context.pipeToSelf(
          singletons.nextFencingToken(),
          (token, failure) -> new TokenReceived(current, token, failure));
    }
  }

  /** Stops the instance immediately, even if it is still starting or is finishing its calls. */
  private void abort() {
    aborted = true;
    if (state == State.SERVING) {
      withdraw(Duration.ZERO);
    } else {
      // The pending StartCompleted or Withdrawn message continues from here.
      var unused = singletons.withdraw(service, Duration.ZERO);
    }
    LOG.warn(
        "Stopping singleton service {}: this node has lost its majority lease, so another node may"
            + " start the service",
        service);
  }

  private void withdraw(Duration timeout) {
    state = State.STOPPING;
    context.pipeToSelf(singletons.withdraw(service, timeout), SingletonActor::withdrawn);
  }

  private static Command withdrawn(@Nullable Done done, @Nullable Throwable failure) {
    return new Withdrawn();
  }

  private Behavior<Command> onPostStop() {
    termSubscription.close();
    if (state != State.IDLE && state != State.AWAITING_TOKEN) {
      // Pekko stopped this actor without a termination message, which means that the node was
      // removed from the cluster.
      var unused = singletons.withdraw(service, Duration.ZERO);
    }
    singletons.onActorStopped(service);
    return Behaviors.same();
  }
}
