package io.actormesh.throttle.queue;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Work;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A request that can be queued in a {@link FairQueue}. It is an intrusive list node, so queueing
 * needs no separate node allocation.
 */
public abstract class QueuedWork implements Work {
  private static final int BYSTANDER_RATIO = 4;

  /**
   * The next request in the same list, which is either the queue's stack of newly added requests or
   * the caller's flow.
   */
  @Nullable QueuedWork next;

  /** The previous request in the flow. */
  @Nullable QueuedWork previous;

  /** The next request in arrival order, across all flows. */
  @Nullable QueuedWork nextArrival;

  boolean taken;

  /** The limit of this request's operation, which is set on admission. */
  @Nullable OperationLimit limit;

  /** Whether this request is counted toward its caller's fair share. */
  boolean counted;

  /**
   * Whether this request was admitted above the limit because its caller had very few requests in
   * flight.
   */
  boolean exempted;

  /** The age of the oldest queued request at the time this request was dequeued. */
  private long waitedNanos;

  /** Returns the priority class, where 0 is the most important. */
  protected abstract int priorityClass();

  /** Returns the arrival time. */
  protected abstract long arrivedNanos();

  /**
   * Returns whether this request has already completed and need not run, for example because it has
   * timed out.
   */
  protected abstract boolean ended();

  /**
   * Returns whether this request is a retry. Retries are not counted when the server computes how
   * many requests callers should shed, because shedding first attempts also reduces the number of
   * retries.
   */
  protected boolean isRetry() {
    return false;
  }

  /**
   * Returns whether this request must run regardless of its delay, because its acceptance has been
   * acknowledged to the caller.
   */
  protected boolean promised() {
    return false;
  }

  /**
   * Returns whether the queue may shed this request after admitting it.
   *
   * @hidden
   */
  @ApiStatus.Internal
  protected boolean mayBeShed() {
    return !promised();
  }

  /** Returns the name of the operation. The number of names must be bounded. */
  public String operation() {
    return "";
  }

  OperationLimit limit() {
    return requireNonNull(limit);
  }

  /**
   * Returns whether the operation of another request has far more queued requests than this one.
   */
  boolean isBystanderOf(QueuedWork other) {
    return limit != null
        && other.limit != null
        && BYSTANDER_RATIO * limit.queued.get() < other.limit.queued.get();
  }

  void onTaken(long queueDelayNanos) {
    waitedNanos = queueDelayNanos;
  }

  /**
   * Returns the queueing delay, measured as the age of the oldest request in the same priority
   * class when this request was dequeued. This request's own waiting time would understate the
   * delay if it overtook other requests.
   */
  @Override
  public final long waitedNanos() {
    return waitedNanos;
  }
}
