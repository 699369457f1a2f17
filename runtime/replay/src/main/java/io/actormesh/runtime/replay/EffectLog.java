package io.actormesh.runtime.replay;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.replay.ActionEffects.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the calls of one attempt of a workflow's action. A call counts as started until its
 * outcome proves otherwise, so the retry state is also true if the attempt times out. Thread-safe.
 */
public final class EffectLog {

  /** The message of a call that {@link #tryBegin} has refused. */
  public static final String CLOSED =
      "The call was not sent, because the workflow's action has already failed.";

  /** The parts of a failure that a client keeps when it adds the path of a request. */
  private record Failure(FailureCode code, String service, String message) {
    static Failure of(MeshFailure failure) {
      return new Failure(failure.code(), failure.service(), failure.detail().message());
    }
  }

  private final RetryRecorder retry;
  private final String key;
  private final List<Entry> calls = new ArrayList<>();

  /** The positions of the calls in flight that can have an effect, by their handles. */
  private final IdentityHashMap<Object, Integer> inFlight = new IdentityHashMap<>(4);

  private final Set<Failure> failures = new HashSet<>();
  private final List<Supplier<CompletionStage<?>>> readers = new ArrayList<>();
  private boolean keyRead;
  private boolean keyPassed;
  private @Nullable CompletableFuture<Boolean> closed;

  EffectLog(RetryRecorder retry, String key) {
    this.retry = retry;
    this.key = key;
  }

  /** Returns the idempotency key to the action, which may use it for its own I/O. */
  public synchronized String readKey() {
    keyRead = true;
    updateRetryState();
    return key;
  }

  /**
   * Records the content of a call that can have an effect.
   *
   * @param contains returns whether the action has put a given text into the call
   */
  public synchronized void onContent(Predicate<String> contains) {
    if (keyRead && !keyPassed && contains.test(key)) {
      keyPassed = true;
      updateRetryState();
    }
  }

  /**
   * Registers content that is known only once it is read, which a call may fail to do.
   *
   * @param reader passes the content to {@link #onContent}, unless that has happened
   */
  public synchronized void onStreamedContent(Supplier<CompletionStage<?>> reader) {
    if (keyRead && !keyPassed) {
      readers.add(reader);
    }
  }

  /**
   * Records the start of a call. Returns false if it must not be sent.
   *
   * @param handle the object that identifies the call in {@link #onEnded}
   * @param id see {@link Entry#id}
   * @param read whether the call cannot have an effect
   */
  public synchronized boolean tryBegin(Object handle, long id, boolean read) {
    if (closed != null) {
      return read;
    }
    if (!read) {
      inFlight.put(handle, calls.size());
    }
    calls.add(new Entry(id, read ? CallEffect.NONE : CallEffect.UNKNOWN));
    updateRetryState();
    return true;
  }

  /** Records the outcome of a call, before the action receives it. */
  public void onEnded(Object handle, CallEffect effect, @Nullable MeshFailure failure) {
    synchronized (this) {
      if (failure != null) {
        failures.add(Failure.of(failure));
      }
      Integer position = inFlight.remove(handle);
      if (position == null) {
        return;
      }
      calls.set(position, new Entry(calls.get(position).id(), effect));
      updateRetryState();
    }
    completeIfIdle();
  }

  /** Returns whether an exception is the failure of a recorded call, or a copy of it. */
  public synchronized boolean isFailureOfCall(Throwable failure) {
    return failure instanceof MeshFailure mesh && failures.contains(Failure.of(mesh));
  }

  /** Refuses all further calls except reads, and returns the facts once no call is in flight. */
  public CompletionStage<ActionEffects> close() {
    CompletableFuture<Boolean> idle = new CompletableFuture<>();
    CompletionStage<?> read = idle;
    synchronized (this) {
      closed = idle;
      for (Supplier<CompletionStage<?>> reader : readers) {
        read =
            read.thenCompose(
                previous -> snapshot().ownIo() ? reader.get().thenApply(any -> true) : idle);
      }
    }
    completeIfIdle();
    return read.thenApply(done -> snapshot());
  }

  private void completeIfIdle() {
    CompletableFuture<Boolean> waiting;
    synchronized (this) {
      waiting = inFlight.isEmpty() ? closed : null;
    }
    if (waiting != null) {
      waiting.complete(true);
    }
  }

  private synchronized ActionEffects snapshot() {
    return new ActionEffects(calls, keyRead && !keyPassed);
  }

  private void updateRetryState() {
    retry.setEffectCall(snapshot().effectCall(retry.attempt().retry().effectCall()));
  }
}
