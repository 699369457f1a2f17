package io.actormesh.runtime.events.delivery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.replay.DeliveryExecutor;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.RetryRecorder;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.tracing.MeshSpan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The thread context of one attempt, and the executor of its continuations. Thread-safe. */
final class AttemptExecutor implements DeliveryExecutor, RequestOrigin {

  /**
   * The resources that all attempts of a consumer share.
   *
   * @param slots assigns a delivery to a group, and returns whether that group has room for it
   * @param interruptAfter the time past the timeout after which a blocked thread is interrupted
   */
  record Shared(
      Executor workers,
      BlockedThreads blocked,
      AttemptMemory memory,
      BiPredicate<Task.Deliver, String> slots,
      BooleanSupplier discarded,
      Timers timers,
      Optional<Duration> interruptAfter) {}

  private final Shared shared;
  private final Task.Deliver task;
  private final RetryRecorder retry;
  private final CallContext context;
  private final @Nullable MeshSpan span;

  @GuardedBy("this") private final List<Thread> threads = new ArrayList<>(1);

  @GuardedBy("this") private AttemptMemory.@Nullable Reservation reservation;

  @GuardedBy("this") private BlockedThreads.@Nullable Blocked blocked;

  /** The group in which the application's code runs, or null if it has not been admitted. */
  @GuardedBy("this") private @Nullable String admitted;

  @GuardedBy("this") private boolean ended;

  private volatile Runnable onTimeout = () -> {};

  AttemptExecutor(
      Shared shared,
      Task.Deliver task,
      RetryRecorder retry,
      CallContext context,
      @Nullable MeshSpan span) {
    this.shared = shared;
    this.task = task;
    this.retry = retry;
    this.context = context;
    this.span = span;
  }

  @Override
  public CallContext context() {
    return context;
  }

  @Override
  public @Nullable MeshSpan span() {
    return span;
  }

  @Override
  public CompletionStage<?> reserve(String group, long bytes) {
    retry.setGroup(group);
    CompletableFuture<@Nullable Void> granted;
    synchronized (this) {
      if (ended) {
        return CompletableFuture.failedStage(timedOut());
      }
      if (reservation == null) {
        reservation = shared.memory().reserve(task.share(group), bytes);
      }
      granted = reservation.granted;
    }
    if (granted.isDone()) {
      return granted;
    }
    // A waiting attempt is slow, and continues on its own thread instead of the releasing one.
    return shared.slots().test(task, group)
        ? granted.thenRunAsync(() -> {}, this)
        : CompletableFuture.failedStage(refuse(noSlot(group)));
  }

  @Override
  public void admit(String group) {
    if (task.isReview()) {
      throw refuse("The event must wait for a turn of its lane");
    }
    retry.setGroup(group);
    if (!shared.slots().test(task, group)) {
      throw refuse(noSlot(group));
    }
    admitThread(group);
  }

  @Override
  public void onTimeout(Runnable task) {
    onTimeout = task;
  }

  /** Admits the attempt to a thread, if it already has a slot in its group. */
  void admitThread(String group) {
    String refusal = shared.blocked().refusal(task.key(), task.share(group));
    if (refusal != null) {
      throw refuse(refusal);
    }
    synchronized (this) {
      requireRunning();
      admitted = group;
    }
  }

  private static String noSlot(String group) {
    return "Too many attempts of "
        + group
        + " are in flight on this node. This one starts when another has ended";
  }

  private synchronized RejectedExecutionException refuse(String reason) {
    if (admitted == null) {
      retry.markUnstarted();
    }
    return new RejectedExecutionException(reason);
  }

  @Override
  public void execute(Runnable continuation) {
    requireRunning();
    shared.workers().execute(() -> run(continuation));
  }

  synchronized void requireRunning() {
    if (ended) {
      throw timedOut();
    }
    if (shared.discarded().getAsBoolean()) {
      throw new RejectedExecutionException(DeliveryScope.ABANDONED);
    }
  }

  private static RejectedExecutionException timedOut() {
    return new RejectedExecutionException("The delivery has timed out");
  }

  void run(Runnable work) {
    enter();
    try {
      WorkScope.continuing(this).run(work);
    } finally {
      leave();
    }
  }

  private synchronized void enter() {
    threads.add(Thread.currentThread());
  }

  private synchronized void leave() {
    threads.remove(Thread.currentThread());
    if (threads.isEmpty() && blocked != null) {
      shared.blocked().remove(blocked);
      blocked = null;
    }
  }

  /**
   * Ends the attempt. It must precede the report of the outcome, which lets the next one start.
   *
   * @param timedOut whether the processor's stage is still incomplete
   */
  void end(boolean timedOut) {
    AttemptMemory.Reservation held;
    synchronized (this) {
      ended = true;
      held = reservation;
      if (timedOut && admitted == null) {
        retry.markUnstarted();
      }
      if (timedOut && !threads.isEmpty()) {
        long bytes = task.events().stream().mapToLong(EventBudget::sizeOf).sum();
        blocked =
            new BlockedThreads.Blocked(
                task.id(),
                task.key(),
                task.share(Objects.requireNonNullElse(admitted, task.previousGroup())),
                bytes + (held == null ? 0 : held.bytes));
        shared.blocked().add(blocked);
        shared
            .interruptAfter()
            .ifPresent(delay -> shared.timers().schedule(delay, this::interrupt));
      }
    }
    if (held != null) {
      shared.memory().release(held);
    }
    if (timedOut) {
      onTimeout.run();
    }
  }

  /** Returns whether a thread of this attempt is still running after its timeout. */
  synchronized boolean isBlocked() {
    return blocked != null;
  }

  /** Holds the lock, so that no thread can have moved on to another task. */
  private synchronized void interrupt() {
    threads.forEach(Thread::interrupt);
  }
}
