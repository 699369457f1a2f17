package io.actormesh.runtime.host.instance;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.host.instance.HostedServiceStatus.Lifecycle;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.telemetry.HostObserver.InstanceObserver;
import io.actormesh.throttle.Limiter.Outcome;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle of an instance: starting, ready, restarting and stopped. Publishes each change to
 * the registry, and fails or rejects the calls that a stopped actor leaves behind. This class is
 * thread-safe.
 */
public final class InstanceLifecycle<C> {

  /** The time after which queued calls stop waiting for the replacement of a failed actor. */
  private static final long REPLACEMENT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final int id;
  private final ServiceContext service;
  private final InstanceObserver observer;
  private final InstanceCalls<C> openCalls;
  private final TokenIssuer tokens;
  private final InstanceActors actors;
  private final AtomicReference<Lifecycle> state = new AtomicReference<>(Lifecycle.STARTING);
  private final AtomicLong restarts = new AtomicLong();
  private volatile boolean registered;
  private final AtomicBoolean replaceable = new AtomicBoolean();

  /** The start of an immediate replacement, or null if none is in progress. */
  private volatile @Nullable Long replacingSinceNanos;

  /** The rejection for calls between a failed recovery and the next actor, or null. */
  private volatile @Nullable Refusal rejection;

  InstanceLifecycle(
      int id,
      ServiceContext service,
      InstanceObserver observer,
      InstanceCalls<C> openCalls,
      TokenIssuer tokens,
      InstanceActors actors) {
    this.id = id;
    this.service = service;
    this.observer = observer;
    this.openCalls = openCalls;
    this.tokens = tokens;
    this.actors = actors;
  }

  Lifecycle state() {
    return requireNonNull(state.get());
  }

  long restarts() {
    return restarts.get();
  }

  /** Records that the instance's actor has started and can receive run tokens. */
  public synchronized void onActorStarted(InstanceActor actor) {
    replacingSinceNanos = null;
    rejection = null;
    actors.setOwn(actor);
    Lifecycle previous =
        state.getAndUpdate(current -> current == Lifecycle.STOPPED ? current : Lifecycle.READY);
    if (previous != Lifecycle.STOPPED && previous != Lifecycle.READY) {
      // An instance that restarts during a drain runs its accepted one-way calls but must not
      // receive new calls.
      boolean draining = service.draining();
      publish(draining ? InstanceChange.State.DRAINING : InstanceChange.State.READY);
      service.lifecycle().onInstanceReady(id);
    }
    tokens.issue();
  }

  /**
   * Stops sending run tokens to an actor that is stopping, and rejects the queued calls so that
   * their callers can retry them elsewhere.
   */
  public void onActorStopping() {
    if (state.compareAndSet(Lifecycle.READY, Lifecycle.REPLACING)) {
      actors.setOwn(null);
      publish(service.draining() ? InstanceChange.State.GONE : InstanceChange.State.REPLACED);
    } else {
      state.compareAndSet(Lifecycle.STARTING, Lifecycle.REPLACING);
    }
    openCalls.rejectQueued(RefusalMessages.instanceUnavailable(service.name(), id));
  }

  /**
   * Handles the failure or termination of the actor: fails its started calls, but not those of the
   * extra actors, and rejects the queued calls.
   */
  public void onActorTerminated(Refusal refusal) {
    failStartedCalls(refusal);
    onActorStopping();
  }

  /**
   * Handles the termination of an actor that cannot recover, but keeps the instance registered.
   * Until the next actor starts, callers receive the cause instead of waiting for their deadline.
   */
  public void onRecoveryFailed(Refusal refusal, Refusal forNewCalls) {
    actors.setOwn(null);
    rejection = forNewCalls;
    failStartedCalls(refusal);
    openCalls.rejectQueued(forNewCalls);
  }

  @Nullable Refusal rejection() {
    return rejection;
  }

  private void failStartedCalls(Refusal refusal) {
    openCalls.forEach(
        call -> {
          if (!call.inExtraActor) {
            call.fail(refusal, Outcome.IGNORED);
          }
        });
  }

  /**
   * Records that the actor has failed and will be replaced immediately. The instance stays ready
   * and keeps its calls, so its callers do not notice the replacement.
   */
  public void onReplacementStarted() {
    actors.setOwn(null);
    replaceable.set(true);
    replacingSinceNanos = service.host().ticker().nowNanos();
  }

  /** Returns whether the terminated actor has invoked {@link #onReplacementStarted}. */
  public boolean claimReplacement() {
    return replaceable.getAndSet(false);
  }

  /** Takes the instance out of service if its old actor is slow to stop or its new one to start. */
  public void checkReplacement(long nowNanos) {
    Long since = replacingSinceNanos;
    if (since != null && nowNanos - since > REPLACEMENT_TIMEOUT_NANOS) {
      synchronized (this) {
        if (since.equals(replacingSinceNanos)) {
          replacingSinceNanos = null;
          onActorStopping();
        }
      }
    }
  }

  /**
   * Publishes a state change to the registry. {@code GONE} is published only if the instance is
   * currently registered.
   */
  private void publish(InstanceChange.State change) {
    boolean present = change != InstanceChange.State.GONE;
    if (present || registered) {
      registered = present;
      service.publishChange(id, change);
    }
  }

  public void onRestartScheduled() {
    restarts.incrementAndGet();
    observer.onReplaced();
  }

  /**
   * Stops the instance permanently and fails all remaining calls. Returns the number of accepted
   * one-way calls that were lost.
   */
  public int onStopped(Refusal refusal) {
    state.set(Lifecycle.STOPPED);
    actors.setOwn(null);
    publish(InstanceChange.State.GONE);
    openCalls.forEach(call -> call.fail(refusal, Outcome.IGNORED));
    openCalls.rejectQueued(RefusalMessages.draining(service.name()));
    AtomicLong lostCalls = new AtomicLong();
    openCalls.forEach(call -> drop(call, lostCalls));
    return lostCalls.intValue();
  }

  private void drop(HostedCall<C> call, AtomicLong lostCalls) {
    if (call.dropIfQueued(CallState.REJECTED, RefusalReason.DRAINING)) {
      observer.onAbandoned();
      lostCalls.incrementAndGet();
    }
  }
}
