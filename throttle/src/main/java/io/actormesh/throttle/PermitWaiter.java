package io.actormesh.throttle;

import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter.Outcome;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * One stream's access to a limiter, which reserves a turn for each element that the limiter
 * rejects. Only {@link #release} may be called from other threads than the stream's.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PermitWaiter {

  /** The maximum time until a waiting stream notices a changed limit. */
  public static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  final Work work;
  final LongSupplier clock;
  final Runnable wake;

  // These four fields are guarded by the queue's lock.
  final CatchUp catchUp = new CatchUp();

  /** The admission times of the permits that the queue has acquired for this stream. */
  final ArrayDeque<Long> grants = new ArrayDeque<>(1);

  /** The number of reserved turns that have no permit yet. */
  int wanted;

  /** The exception that the limiter threw while this stream was waiting. */
  @Nullable RuntimeException failure;

  long admittedNanos;

  private final Limiter limiter;
  private final PermitQueue queue;

  /** Whether the limiter's decisions depend on the time. If not, clock reads are avoided. */
  private final boolean timed;

  private final @Nullable SampledClock sampledClock;

  /** The number of reserved turns whose permit the stream has not taken. */
  private int reserved;

  /**
   * Creates a waiter, which must be {@linkplain #close closed}.
   *
   * @param work the properties of the elements, which must not change while an element waits
   * @param wake makes the stream call {@link #takePermit} and {@link #delayNanos} on its own
   *     thread; invoked on any thread, and must not block
   */
  public PermitWaiter(Limiter limiter, Work work, LongSupplier clock, Runnable wake) {
    this.limiter = limiter;
    this.work = work;
    this.clock = clock;
    this.wake = wake;
    this.timed = !(limiter instanceof ConcurrencyLimiter concurrency && concurrency.isFixed());
    this.sampledClock = limiter instanceof RateLimiter rate ? new SampledClock(rate, clock) : null;
    this.queue = PermitQueues.join(limiter, work.flow());
  }

  /** Acquires a permit and returns true, or reserves a turn and returns false. */
  public boolean acquireOrReserve() {
    Refused refusal = null;
    if (reserved == 0 && !queue.isContended()) {
      if (sampledClock != null) {
        admittedNanos = sampledClock.nanosFor(work.cost());
      } else if (timed) {
        admittedNanos = clock.getAsLong();
      }
      if (!(limiter.tryAcquire(work, admittedNanos) instanceof Refused refused)) {
        return true;
      }
      refusal = refused;
      if (sampledClock != null) {
        sampledClock.refresh();
      }
    }
    if (queue.acquireOrEnqueue(this, refusal)) {
      return true;
    }
    reserved++;
    return false;
  }

  /** Takes the permit for the oldest reserved turn. Returns false if it has not been granted. */
  public boolean takePermit() {
    synchronized (queue) {
      if (failure != null) {
        throw failure;
      }
      Long granted = grants.poll();
      if (granted == null) {
        return false;
      }
      reserved--;
      admittedNanos = granted;
      catchUp.start(clock.getAsLong());
      return true;
    }
  }

  /** Returns whether the stream has reserved a turn whose permit it has not taken. */
  public boolean isWaiting() {
    return reserved > 0;
  }

  /** Returns the time after which a waiting stream must call {@link #onTimer}. */
  public long delayNanos() {
    return queue.delayNanos(this);
  }

  /** Grants the permits that have become available, unless this stream already has its own. */
  public void onTimer() {
    synchronized (queue) {
      if (wanted > 0) {
        queue.grant();
      }
    }
  }

  /** Returns the start time with which to {@link #release} the most recent permit. */
  public long startedNanos() {
    return timed ? admittedNanos : clock.getAsLong();
  }

  /** Releases the most recent permit, for an operation that completed on the stream's thread. */
  public void releaseCompleted(Outcome outcome) {
    if (timed) {
      release(outcome, admittedNanos, clock.getAsLong());
    } else {
      releaseUnmeasured();
    }
  }

  /** Releases the most recent permit without a latency sample, and without refunding it. */
  public void releaseUnmeasured() {
    // A fixed concurrency limit has nothing to refund. UNUSED preserves its retry-after hint.
    release(timed ? Outcome.IGNORED : Outcome.UNUSED, admittedNanos, admittedNanos);
  }

  /** Releases a permit and passes it to the next waiting stream. Allowed after {@link #close}. */
  public void release(Outcome outcome, long startedNanos, long nowNanos) {
    limiter.release(work, outcome, startedNanos, nowNanos);
    if (queue.isContended() && !(limiter instanceof ConcurrencyLimiter)) {
      queue.onRelease();
    }
  }

  /** Cancels the reserved turns, and returns the permits that the stream has not taken. */
  public void close() {
    try {
      if (reserved > 0) {
        queue.remove(this);
        for (long granted : grants) {
          release(Outcome.UNUSED, granted, clock.getAsLong());
        }
      }
    } finally {
      PermitQueues.leave(limiter, work.flow());
    }
  }
}
