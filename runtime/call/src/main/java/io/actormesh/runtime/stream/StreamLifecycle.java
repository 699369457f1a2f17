package io.actormesh.runtime.stream;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.grpc.StatusError;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of one end of a stream: waiting, running or terminated. The stream's owner can abort it
 * before or while it runs. Thread-safe.
 */
public final class StreamLifecycle {

  private sealed interface State {}

  private enum Waiting implements State {
    INSTANCE
  }

  private record Running(Consumer<StreamFailure> abortHandler) implements State {}

  private record Terminated(@Nullable StreamFailure failure) implements State {}

  private final AtomicReference<State> state = new AtomicReference<>(Waiting.INSTANCE);
  private final String name;
  private final StreamObserver observer;

  /**
   * Creates the lifecycle of a stream that has not been materialized yet.
   *
   * @param name the stream's name in error messages, such as {@code the reply of feed/watch}
   */
  public StreamLifecycle(String name, StreamObserver observer) {
    this.name = name;
    this.observer = observer;
  }

  /** Returns whether the stream has neither started nor terminated. */
  public boolean isWaiting() {
    return state.get() == Waiting.INSTANCE;
  }

  /**
   * Aborts the stream unless it has already terminated. A waiting stream can no longer be started,
   * and a running stream fails with the given failure.
   */
  public void abort(StreamFailure failure) {
    if (!abortIfWaiting(failure) && state.get() instanceof Running running) {
      running.abortHandler().accept(failure);
    }
  }

  /**
   * Aborts the stream if it has not started, and returns whether it did so. A later attempt to
   * start the stream fails with the given failure.
   */
  @CanIgnoreReturnValue
  public boolean abortIfWaiting(StreamFailure failure) {
    if (!state.compareAndSet(Waiting.INSTANCE, new Terminated(failure))) {
      return false;
    }
    observer.onTerminated(failure.fault());
    return true;
  }

  /**
   * Claims the exclusive right to run the stream.
   *
   * @param abortHandler aborts the running stream; may be called from any thread and more than once
   * @return the reason why the stream cannot be run, or empty if the claim succeeded
   */
  Optional<RuntimeException> claim(Consumer<StreamFailure> abortHandler) {
    if (state.compareAndSet(Waiting.INSTANCE, new Running(abortHandler))) {
      observer.onStarted();
      return Optional.empty();
    }
    return rejectionCause();
  }

  /** Returns the reason why the stream cannot be run, or empty if it is still waiting. */
  Optional<RuntimeException> rejectionCause() {
    State current = state.get();
    if (current == Waiting.INSTANCE) {
      return Optional.empty();
    }
    return current instanceof Terminated terminated && terminated.failure() != null
        ? Optional.of(terminated.failure())
        : Optional.of(
            new IllegalStateException(
                name
                    + " can be materialized only once; use a BroadcastHub to share it among several"
                    + " consumers"));
  }

  /** Cancels the stream before it starts. Returns false if it has already started or terminated. */
  boolean cancelIfWaiting() {
    boolean claimed = claim(failure -> {}).isEmpty();
    if (claimed) {
      terminate(StreamFault.CANCELLED);
    }
    return claimed;
  }

  /** Reports an exception from the source to the observer, and returns the failure to send. */
  StreamFailure onProducerFailed(Throwable cause) {
    StatusError chosen = StatusError.of(cause);
    if (!(cause instanceof StreamFailure) && (chosen == null || chosen.status().isServerError())) {
      observer.onProducerFailed(cause);
    }
    return StreamFaultMapping.ofProducer(cause);
  }

  void onDemand() {
    observer.onDemand();
  }

  void onElement() {
    observer.onElement();
  }

  /** Marks the running stream as terminated. The fault is null if the stream completed normally. */
  void terminate(@Nullable StreamFault fault) {
    State current = state.get();
    if (current instanceof Running && state.compareAndSet(current, new Terminated(null))) {
      observer.onTerminated(fault);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
