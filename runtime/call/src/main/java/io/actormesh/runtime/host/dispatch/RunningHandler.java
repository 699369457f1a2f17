package io.actormesh.runtime.host.dispatch;

import io.actormesh.runtime.link.ThreadActivity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An invocation of a handler that the {@link HandlerWatchdog} has found. Its times are sums of
 * sampling intervals, so they exclude pauses of the JVM. This class is thread-safe.
 */
public final class RunningHandler {
  /** The minimum time after which a handler is stuck, because a timeout can be very short. */
  private static final long MIN_STUCK_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final HandlerSlot slot;
  private final HandlerSlot.Invocation invocation;

  private volatile long runningNanos;

  RunningHandler(HandlerSlot slot, HandlerSlot.Invocation invocation) {
    this.slot = slot;
    this.invocation = invocation;
  }

  synchronized void onSample(long nanos) {
    runningNanos = runningNanos + nanos;
  }

  /**
   * Returns whether the handler is running and blocked. Only the sampler's thread may invoke it.
   */
  public boolean isBlocked() {
    return slot.activity.sample() == ThreadActivity.State.BLOCKED && isRunning();
  }

  /** Returns whether the handler has still not returned. */
  @SuppressWarnings("ReferenceEquality") // Equal invocations are still different ones.
  public boolean isRunning() {
    return slot.current() == invocation;
  }

  /** Returns whether the handler has run for longer than its timeout, and for at least 5 s. */
  public boolean isStuck() {
    long nanos = runningNanos;
    return nanos >= MIN_STUCK_NANOS && nanos >= handler().timeoutNanosOf(invocation.subject());
  }

  /** Returns whether this is a function that has outlived its call's deadline by the given time. */
  public boolean isOverdueFunction(Duration time) {
    Object subject = invocation.subject();
    return handler().isInterruptible(subject)
        && runningNanos - handler().timeoutNanosOf(subject) >= time.toNanos();
  }

  public Handler handler() {
    return invocation.handler();
  }

  public String service() {
    return handler().service();
  }

  /** Returns the operation, or a description of a message that is not a call. */
  public String operation() {
    return handler().operationOf(invocation.subject());
  }

  /** Returns the key of an entity, or null for any other actor. */
  public @Nullable String key() {
    return handler().key();
  }

  public Duration runningTime() {
    return Duration.ofNanos(runningNanos);
  }

  public Thread thread() {
    return slot.thread;
  }

  /** Interrupts the handler's thread, unless the handler has returned. */
  public void interrupt() {
    slot.interrupt(invocation);
  }

  /** Returns the current stack of the handler, which is empty if the handler has returned. */
  public List<StackTraceElement> stack() {
    List<StackTraceElement> frames = List.of(slot.thread.getStackTrace());
    return isRunning() ? frames : List.of();
  }
}
