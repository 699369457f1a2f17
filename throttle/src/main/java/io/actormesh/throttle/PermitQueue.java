package io.actormesh.throttle;

import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Decision.Refused;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The streams that wait for one limiter, in round-robin order. The thread that releases a permit,
 * or whose timer fires, acquires permits on behalf of the waiting streams and wakes them. A stream
 * whose thread is busy therefore does not delay the others.
 *
 * <p>Thread-safe. The lock is taken only after the limiter has rejected a stream, and also guards
 * the shared fields of each {@link PermitWaiter}.
 */
final class PermitQueue {

  /** The timer delay of streams that are not first, in case the first one's thread is blocked. */
  private static final long BACKUP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long MIN_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** The time after which any stream may use the overdue permits that another has left. */
  private static final long UNCLAIMED_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Limiter limiter;
  private final PermitSchedule schedule;
  private final ArrayDeque<PermitWaiter> waiters = new ArrayDeque<>();

  /** Whether streams are waiting or catching up, so that others must not bypass this queue. */
  private volatile boolean contended;

  /** The times of the two most recent divisions of overdue permits. */
  private long roundNanos;

  private long previousRoundNanos;

  PermitQueue(Limiter limiter) {
    this.limiter = limiter;
    this.schedule = new PermitSchedule(limiter);
  }

  boolean isContended() {
    return contended;
  }

  /**
   * Acquires a permit and returns true, or reserves a turn and returns false.
   *
   * @param refusal the limiter's rejection, or null if the limiter has not been tried
   */
  synchronized boolean acquireOrEnqueue(PermitWaiter waiter, @Nullable Refused refusal) {
    if (!waiter.isWaiting() && tryAcquire(waiter, refusal)) {
      waiter.admittedNanos = schedule.permitNanos();
      return true;
    }
    contended = true;
    waiter.catchUp.end();
    if (waiter.wanted++ == 0) {
      waiters.add(waiter);
    }
    reserveFor(waiters.peek());
    return false;
  }

  private boolean tryAcquire(PermitWaiter waiter, @Nullable Refused refusal) {
    long now = waiter.clock.getAsLong();
    if (contended && waiter.catchUp.isActive(now)) {
      return tryCatchUp(waiter, now);
    }
    if (!waiters.isEmpty()) {
      return false;
    }
    schedule.restart(now);
    roundNanos = now;
    if (refusal != null && refusal.reason() == Reason.OVERLOAD) {
      // Such rejections are random, so an immediate second attempt would weaken the limit.
      schedule.recordRefusal(refusal);
      return false;
    }
    // The queue is marked before the attempt, so that a concurrent release cannot be missed.
    contended = true;
    reserveFor(waiter);
    boolean refused = false;
    try {
      refused = !schedule.tryAcquire(waiter.work, now, now);
    } finally {
      if (!refused) {
        contended = false;
        reserveFor(null);
      }
    }
    return !refused;
  }

  private boolean tryCatchUp(PermitWaiter waiter, long nowNanos) {
    long before = schedule.permitNanos();
    long latest =
        Math.max(before + waiter.catchUp.shareNanos(), previousRoundNanos - UNCLAIMED_NANOS);
    boolean acquired = schedule.tryAcquire(waiter.work, Math.min(nowNanos, latest), nowNanos);
    waiter.catchUp.spend(schedule.permitNanos() - before);
    return acquired;
  }

  /** Acquires as many permits as possible for the waiting streams, and wakes those streams. */
  synchronized void grant() {
    PermitWaiter first = waiters.peek();
    if (first == null) {
      return;
    }
    long now = first.clock.getAsLong();
    List<PermitWaiter> served = new ArrayList<>();
    while (!waiters.isEmpty() && tryGrant(waiters.element(), now)) {
      PermitWaiter waiter = waiters.remove();
      if (--waiter.wanted > 0) {
        waiters.add(waiter);
      } else {
        served.add(waiter);
      }
      waiter.wake.run();
    }
    PermitWaiter next = waiters.peek();
    reserveFor(next);
    if (next == null) {
      divideOverduePermits(served, now);
    } else if (next != first) {
      // The first stream in the queue runs the timer.
      next.wake.run();
    }
  }

  /** Returns false if the stream must keep waiting. */
  private boolean tryGrant(PermitWaiter waiter, long nowNanos) {
    try {
      if (!schedule.tryAcquire(waiter.work, nowNanos, nowNanos)) {
        return false;
      }
      waiter.grants.add(schedule.permitNanos());
    } catch (RuntimeException failure) {
      // The exception belongs to the waiting stream, not to the thread that released a permit.
      waiter.failure = failure;
    }
    return true;
  }

  /** Gives equal shares to the streams, because the first one to run would otherwise take all. */
  private void divideOverduePermits(List<PermitWaiter> served, long nowNanos) {
    if (schedule.reason() == Reason.RATE) {
      previousRoundNanos = roundNanos;
      roundNanos = nowNanos;
      long share = (nowNanos - schedule.permitNanos()) / served.size();
      served.forEach(waiter -> waiter.catchUp.assign(share));
    }
  }

  /** Passes on a permit that a stream has released, for limiters that do not report releases. */
  synchronized void onRelease() {
    if (schedule.reason() != Reason.RATE) {
      grant();
    }
  }

  /** Returns the time after which a waiting stream must call {@link #grant}. */
  synchronized long delayNanos(PermitWaiter waiter) {
    if (waiters.peek() != waiter) {
      return BACKUP_NANOS;
    }
    long max = schedule.reason() == Reason.OVERLOAD ? BACKUP_NANOS : PermitWaiter.RECHECK_NANOS;
    long delay = schedule.retryAtNanos() - waiter.clock.getAsLong();
    return Math.max(MIN_DELAY_NANOS, Math.min(max, delay));
  }

  /** Cancels all turns that a stream has reserved. */
  synchronized void remove(PermitWaiter waiter) {
    boolean wasFirst = waiters.peek() == waiter;
    waiters.remove(waiter);
    waiter.wanted = 0;
    if (wasFirst) {
      PermitWaiter next = waiters.peek();
      reserveFor(next);
      if (next != null) {
        grant();
        next.wake.run();
      }
    }
  }

  /** Informs this module's limiters of the first waiting stream, or that no stream waits. */
  private void reserveFor(@Nullable PermitWaiter first) {
    if (limiter instanceof RateLimiter rate) {
      rate.reserve(first == null ? 0 : first.work.cost());
    } else if (limiter instanceof ConcurrencyLimiter concurrency) {
      concurrency.reportReleases(first != null);
    } else if (limiter instanceof PerCallerConcurrencyLimiter perCaller) {
      perCaller.reportReleases();
    }
  }
}
