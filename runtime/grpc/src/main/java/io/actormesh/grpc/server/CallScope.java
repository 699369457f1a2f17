package io.actormesh.grpc.server;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The tasks, timers and cleanup actions of a call. They all run on the connection's event loop, so
 * a call needs no locks. Only {@link #execute} and {@link #post} may be called from other threads.
 */
abstract class CallScope {

  private final ScheduledExecutorService loop;
  private @Nullable List<Runnable> cleanups;
  private boolean open = true;

  CallScope(ScheduledExecutorService loop) {
    this.loop = loop;
  }

  /** Ends the call with an error. Does nothing if it has already ended. */
  abstract void fail(Throwable failure);

  /** Ends the call with an error, and records the given outcome if the call has a stream. */
  abstract void abort(StreamEnd outcome, Throwable failure);

  final void cancel() {
    if (isOpen()) {
      abort(
          StreamEnd.CANCELLED, Problems.of(FailureCode.CANCELLED, "The client canceled the call."));
    }
  }

  final boolean isOpen() {
    return open;
  }

  /** Runs a step now, unless the call has ended. An exception fails the call. */
  final void run(Runnable step) {
    if (open) {
      try {
        step.run();
      } catch (RuntimeException | StackOverflowError failure) {
        fail(failure);
      }
    }
  }

  /** Passes a step to {@link #run} on the event loop. */
  final void post(Runnable step) {
    execute(() -> run(step));
  }

  /** Runs a task on the event loop, even if the call has ended. */
  final void execute(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException shutDown) {
      // The event loop has stopped, so the connection is closed and the call has ended.
    }
  }

  /** Passes a step to {@link #run} after a delay, and returns an action that cancels it. */
  final Runnable schedule(Duration delay, Runnable step) {
    Timer timer = new Timer(step);
    timer.future = loop.schedule(timer::fire, delay.toNanos(), TimeUnit.NANOSECONDS);
    onEnd(timer);
    return timer;
  }

  /** Registers an action that runs when the call ends, or immediately if it has ended. */
  final void onEnd(Runnable action) {
    if (!open) {
      action.run();
      return;
    }
    if (cleanups == null) {
      cleanups = new ArrayList<>(4);
    }
    cleanups.add(action);
  }

  /** Ends the scope and runs its cleanup actions. Returns false if it had already ended. */
  final boolean close() {
    if (!open) {
      return false;
    }
    open = false;
    if (cleanups != null) {
      cleanups.forEach(Runnable::run);
    }
    return true;
  }

  /** A scheduled step. Running this object cancels it. */
  private final class Timer implements Runnable {
    private final Runnable step;
    private @Nullable Future<?> future;

    Timer(Runnable step) {
      this.step = step;
    }

    void fire() {
      if (open && cleanups != null) {
        cleanups.remove(this);
      }
      CallScope.this.run(step);
    }

    @Override
    public void run() {
      if (future != null) {
        future.cancel(false);
      }
    }
  }
}
