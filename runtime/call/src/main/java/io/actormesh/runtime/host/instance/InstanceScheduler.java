package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.BatchWindow;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.policy.ServiceModes;
import io.actormesh.runtime.telemetry.HostObserver.InstanceObserver;
import io.actormesh.runtime.tracing.Tracing;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.queue.AdmissionQueue;
import io.actormesh.throttle.queue.PeakTolerance;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Selects the next queued call of an instance and starts it, and expires calls whose deadline has
 * passed. This class is thread-safe. Its lock admits one consumer of the queue at a time, and is
 * uncontended unless the instance has extra actors.
 */
public final class InstanceScheduler<C> {

  /** The time without a start after which the running calls may be waiting for queued ones. */
  private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final ServiceContext service;
  private final InstanceObserver observer;
  private final AdmissionQueue<HostedCall<C>> queue;
  private final InstanceCalls<C> openCalls;
  private final InstanceLoad load;
  private final TokenIssuer tokens;
  private final InstanceActors actors;
  private final InstanceAdmission<C> admission;
  private final RunningCalls<C> running;
  private final ReservedThreads<C> reserved;
  private final PeakTolerance peaks = new PeakTolerance();
  private final AtomicLong unanswered = new AtomicLong();

  InstanceScheduler(
      ServiceContext service,
      InstanceObserver observer,
      AdmissionQueue<HostedCall<C>> queue,
      InstanceCalls<C> openCalls,
      InstanceLoad load,
      TokenIssuer tokens,
      InstanceActors actors,
      InstanceAdmission<C> admission,
      RunningCalls<C> running,
      ReservedThreads<C> reserved) {
    this.reserved = reserved;
    this.running = running;
    this.service = service;
    this.observer = observer;
    this.queue = queue;
    this.openCalls = openCalls;
    this.load = load;
    this.tokens = tokens;
    this.actors = actors;
    this.admission = admission;
  }

  /** Records that the parent of a keyed service has taken a token from its mailbox. */
  public void onTokenReceived() {
    tokens.targets().forEach(InstanceActor::onTokenReceived);
  }

  /** Returns the window in which the replies to a burst of calls are collected. */
  public BatchWindow window() {
    return tokens.window();
  }

  /** Starts the next queued call for the own or an extra actor, and returns it or else null. */
  public @Nullable HostedCall<C> claim(boolean extra) {
    if (!tokens.checkLease()) {
      openCalls.rejectQueued(RefusalMessages.leaseNotHeld(service.name()));
      return null;
    }
    return claimNext(extra);
  }

  /**
   * Starts and returns an additional call for the same run token, or returns null if no call can
   * run. Used only by keyed services. The lease is not checked here, because the entity checks it
   * before running the call.
   */
  public @Nullable HostedCall<C> claimAnother() {
    return load.queued() == 0 ? null : claimNext(false);
  }

  private synchronized @Nullable HostedCall<C> claimNext(boolean extra) {
    return load.freePermits() > 0 ? startNext(extra, nowNanos()) : null;
  }

  private @Nullable HostedCall<C> startNext(boolean extra, long now) {
    HostedCall<C> call;
    boolean newestFirst = service.policy().throttle().newestFirst();
    shedSurplus();
    while ((call = queue.take(newestFirst, now)) != null) {
      if (call.state() != CallState.QUEUED
          || (call.isExpired(now) ? DeadlineSweep.expire(call) : rejectIfLate(call, now))
          || rejectWithoutPermit(call, now)) {
        admission.onStaleEntryRemoved();
        continue;
      }
      call.inExtraActor = extra;
      if (start(call, now)) {
        load.onStarted(now - call.arrivedNanos(), now);
        return call;
      }
      call.releasePermit();
      admission.onStaleEntryRemoved();
    }
    return null;
  }

  /** Starts a call out of turn for a reserved thread. Returns false if it is no longer queued. */
  synchronized boolean claimReserved(HostedCall<C> call) {
    long now = nowNanos();
    if (call.state() != CallState.QUEUED || (call.isExpired(now) && DeadlineSweep.expire(call))) {
      return false;
    }
    call.onReservedThread = true;
    if (call.reentrant) {
      return start(call, now);
    }
    call.permit = load.permits().acquire(call, 1);
    if (!start(call, now)) {
      call.releasePermit();
      return false;
    }
    admission.onStaleEntryAdded();
    return true;
  }

  private boolean rejectWithoutPermit(HostedCall<C> call, long now) {
    Refusal refusal = running.tryAcquire(call, now);
    if (refusal != null) {
      call.rejectIfQueued(CallState.REJECTED, refusal);
    }
    return refusal != null;
  }

  /**
   * Sheds excess calls that were admitted before the overload was detected, so that they do not
   * delay all later calls.
   */
  private void shedSurplus() {
    HostedCall<C> call;
    while (load.sheds() && (call = queue.takeSurplus()) != null) {
      int limit = queue.limit(call);
      call.rejectIfQueued(
          CallState.REJECTED, RefusalMessages.surplus(limit, load.retryAfterMillis()));
      admission.onStaleEntryRemoved();
    }
  }

  /**
   * Rejects a queued call that can no longer meet its deadline, and returns whether it was
   * rejected. No call is rejected in shadow mode.
   */
  private boolean rejectIfLate(HostedCall<C> call, long now) {
    return call.isTooLate(now)
        && !service.policy().throttle().shadow()
        && call.rejectIfQueued(
            CallState.EXPIRED,
            RefusalMessages.insufficientTime(queue.limit(call), load.retryAfterMillis()));
  }

  private boolean start(HostedCall<C> call, long now) {
    Tracing tracing = service.host().tracing();
    if (tracing != null) {
      call.startSpan(tracing, service.name(), now);
    }
    if (!call.start(newContext(call, now), now)) {
      return false;
    }
    call.releaseQueueCapacity();
    observer.onStarted(now - call.arrivedNanos());
    return true;
  }

  /**
   * Creates the context of a call. No caller waits for a one-way call, so its deadline is the
   * operation's configured timeout, measured from the start of the call.
   */
  private CallContext newContext(HostedCall<C> call, long now) {
    long deadline =
        call.oneWay()
            ? now + service.policy().operation(call.operation()).deadline().toNanos()
            : call.inbound.deadlineNanos();
    return call.newContext(service.name(), service.keyed(), deadline);
  }

  /**
   * Records that the actor has finished processing a run token, and issues the next token if
   * needed.
   *
   * @param call the call that ran for the token, or null if there is no run time to record
   */
  public void onTokenProcessed(@Nullable HostedCall<C> call, InstanceActor actor) {
    if (call != null) {
      synchronized (this) {
        long nanos = nowNanos() - call.startedNanos();
        window().recordRunTime(recordRunTime(call, nanos, actors.recordRunTime(nanos)), 1);
      }
    }
    actor.busy = false;
    onTokenProcessed();
  }

  /** Records that the actor has processed a run token, and has recorded its run times itself. */
  public void onTokenProcessed() {
    if (window().isOpen() && tokens.runnableCalls() == 0) {
      window().close();
    }
    tokens.issue();
  }

  /**
   * Records that the actor has finished handling a call, and returns the run time in nanoseconds.
   */
  public long recordRunTime(HostedCall<C> call) {
    return recordRunTime(call, nowNanos() - call.startedNanos(), 1);
  }

  private long recordRunTime(HostedCall<C> call, long nanos, int actorCount) {
    load.recordRunTime(call.startedNanos(), nanos, actorCount);
    call.binding.runTime.record(nanos);
    // The queue charges the caller that it has served last, which may be that of another actor.
    queue.recordRunTime(call, actorCount == 1 ? nanos : 0);
    return nanos;
  }

  /**
   * Fails the calls whose deadline has passed, and returns whether to sweep again. Must be called
   * only by the sweeper's thread.
   */
  public boolean sweep(long now) {

    if (load.queued() == 0 && load.running() == 0 && !peaks.isPeak()) {
      load.setStraggler(false);
      load.setBacklogMayWait(false);
      window().close();
      return actors.update(now);
    }
    DeadlineSweep<C> sweep = new DeadlineSweep<>(now, unanswered, call -> rejectIfLate(call, now));
    openCalls.forEach(sweep);
    load.updateOldestArrival(sweep.oldestArrivalNanos());
    load.setStraggler(sweep.hasStraggler());
    boolean hasExtraActors = actors.update(now);
    boolean peakDrained = sweep.sample(peaks, mayAbsorbPeak(), queue);
    if ((actors.isGrowing() || peakDrained)
        && !service.policy().throttle().shadow()
        && queue.liftLimits()) {
      admission.onLimitLifted();
    }
    load.setBacklogMayWait(actors.isGrowing() || peaks.isPeak());
    Refusal stuck = actors.checkStuck();
    if (stuck != null) {
      openCalls.rejectQueued(stuck);
    }
    resolveMutualWait(now);
    tokens.resume();
    return sweep.callsRemain() || hasExtraActors;
  }

  private void resolveMutualWait(long now) {
    if (load.queued() > 0
        && now - load.lastStartNanos() > STALL_NANOS
        && actors.mayReserveThreads()) {
      MutualWait<C> wait = new MutualWait<>();
      openCalls.forEach(wait);
      for (HostedCall<C> call : wait.blockedCalls(actors.hasConfiguredLimit())) {
        call.offered = true;
        Refusal refusal = reserved.check(call, wait.waitingLevels());
        if (refusal == null) {
          reserved.submit(call);
        } else {
          call.rejectIfQueued(CallState.REJECTED, refusal);
        }
      }
    }
  }

  /** Returns whether the queued calls wait only for an actor, and leave room for others. */
  private boolean mayAbsorbPeak() {
    int queued = load.queued();
    return !service.keyed()
        && ServiceModes.absorbsPeaks(service.policy())
        && queued <= load.freePermits()
        && queued < ConcurrencyLimiter.forAll(service.policy().throttle().queue());
  }

  long unanswered() {
    return unanswered.get();
  }

  private long nowNanos() {
    return service.host().ticker().nowNanos();
  }
}
