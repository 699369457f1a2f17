package io.actormesh.throttle.stream;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.PermitWaiter;
import io.actormesh.throttle.Shadow;
import java.util.ArrayDeque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.stream.ActorAttributes.SupervisionStrategy;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Supervision;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.InHandler;
import org.apache.pekko.stream.stage.OutHandler;
import org.jspecify.annotations.Nullable;
import scala.util.control.NonFatal;

/** The stage logic of {@link ConcurrencyLimit}. */
final class ConcurrencyLimitStageLogic<T, R> extends WaitingStageLogic
    implements InHandler, OutHandler {

  /** The number of elements by which a stream may exceed a limit in shadow mode. */
  private static final int SHADOW_HEADROOM = 1024;

  /** A position in the output order. A slot that is done without a result is skipped. */
  private static final class Slot<R> {
    volatile boolean done;
    @Nullable R result;
  }

  private record Completion<R>(Slot<R> slot, @Nullable R result, @Nullable Throwable failure) {}

  private final ConcurrencyLimit<T, R> stage;
  private final SupervisionStrategy supervision;
  private final int headroom;
  private final Consumer<Completion<R>> completionCallback;
  private final AsyncCallback<Done> resultCallback = createAsyncCallback(done -> onResults());
  private final AtomicBoolean wakeUpPending = new AtomicBoolean();

  /** The elements that wait for a permit. */
  private final ArrayDeque<T> waiting = new ArrayDeque<>();

  /** The output. An ordered stage adds a slot at the start, and an unordered one on completion. */
  private final ArrayDeque<Slot<R>> slots = new ArrayDeque<>();

  /** The number of operations that have no slot yet. */
  private int running;

  ConcurrencyLimitStageLogic(ConcurrencyLimit<T, R> stage, Attributes attributes) {
    super(stage.shape(), stage.limiter, stage.clock);
    this.stage = stage;
    this.supervision = attributes.getMandatoryAttribute(SupervisionStrategy.class);
    this.headroom = stage.limiter instanceof Shadow ? SHADOW_HEADROOM : 0;
    setHandlers(stage.in, stage.out, this);
    BatchingCallback<Completion<R>> callback =
        new BatchingCallback<>(this, this::onCompletion, done -> done.failure != null);
    this.completionCallback = callback::invoke;
  }

  @Override
  public void onPush() {
    T element = grab(stage.in);
    if (acquireOrWait()) {
      start(element);
    } else {
      waiting.add(element);
    }
    advance();
  }

  @Override
  public void onPull() {
    advance();
  }

  @Override
  public void onUpstreamFinish() {
    advance();
  }

  @Override
  void onPermit() {
    start(waiting.remove());
  }

  @Override
  void afterWakeUp() {
    advance();
  }

  @Override
  boolean isStopping() {
    return isClosed(stage.out);
  }

  /**
   * Emits the next result if it is ready. Then pulls another element if there is capacity, or
   * completes the stage if all elements have been processed.
   */
  private void advance() {
    if (isStopping()) {
      return;
    }
    while (!slots.isEmpty() && slots.element().done && isAvailable(stage.out)) {
      R result = slots.remove().result;
      if (result != null) {
        push(stage.out, result);
      }
    }
    int size = waiting.size() + slots.size() + running;
    if (isClosed(stage.in)) {
      if (size == 0) {
        completeStage();
      }
    } else if (!hasBeenPulled(stage.in)) {
      if (size == 0 || hasCapacity(size)) {
        pull(stage.in);
      } else if (running > 0 || (!slots.isEmpty() && !slots.element().done)) {
        // A limit cannot report that it has been raised.
        wakeUpWithin(PermitWaiter.RECHECK_NANOS);
      }
    }
  }

  /**
   * Returns whether another element may be pulled. Several elements may wait, so that the stream
   * gets its share of permits that are released together. They may claim only half of the limit,
   * because their permits remain unused while the stream's thread is busy.
   */
  private boolean hasCapacity(int size) {
    long limit = stage.limiter.limit();
    return size - headroom < limit && waiting.size() < Math.max(1, limit / 2);
  }

  private void start(T element) {
    CompletionStage<R> operation;
    try {
      operation = requireNonNull(stage.work.apply(element), "The work function returned null");
    } catch (Throwable thrown) {
      waiter().releaseUnmeasured();
      if (!NonFatal.apply(thrown)) {
        throw thrown;
      }
      supervise(thrown);
      return;
    }
    // Subclasses are excluded, because a minimal stage does not support isDone().
    if (operation instanceof CompletableFuture<R> future
        && future.getClass() == CompletableFuture.class
        && future.isDone()) {
      onImmediateCompletion(future);
    } else {
      await(operation);
    }
  }

  private void onImmediateCompletion(CompletableFuture<R> future) {
    R result;
    try {
      result = future.getNow(null);
    } catch (CompletionException | CancellationException failure) {
      waiter().releaseCompleted(outcome(failure));
      supervise(cause(failure));
      addResult(null);
      return;
    }
    waiter().releaseCompleted(Outcome.SUCCESS);
    addResult(result);
  }

  private void addResult(@Nullable R result) {
    if (result != null && slots.isEmpty() && isAvailable(stage.out)) {
      push(stage.out, result);
    } else if (result != null || stage.ordered) {
      Slot<R> slot = new Slot<>();
      slot.done = true;
      slot.result = result;
      slots.add(slot);
    }
  }

  private void await(CompletionStage<R> operation) {
    Slot<R> slot = new Slot<>();
    if (stage.ordered) {
      slots.add(slot);
    } else {
      running++;
    }
    PermitWaiter permits = waiter();
    long startedNanos = permits.startedNanos();
    // The callback may run on any thread, even after the stream has stopped.
    operation.whenComplete(
        (result, failure) -> {
          try {
            permits.release(outcome(failure), startedNanos, stage.clock.getAsLong());
          } finally {
            if (stage.ordered && failure == null) {
              publish(slot, result);
            } else {
              completionCallback.accept(new Completion<>(slot, result, failure));
            }
          }
        });
  }

  /**
   * Stores an ordered result directly, so that one wake-up emits all results that have arrived. May
   * run on any thread.
   */
  private void publish(Slot<R> slot, @Nullable R result) {
    slot.result = result;
    slot.done = true;
    if (!wakeUpPending.get() && wakeUpPending.compareAndSet(false, true)) {
      resultCallback.invoke(Done.done());
    }
  }

  private void onResults() {
    wakeUpPending.set(false);
    advance();
  }

  private void onCompletion(Completion<R> completion) {
    if (!stage.ordered) {
      running--;
    }
    completion.slot.done = true;
    completion.slot.result = completion.result;
    if (completion.failure != null) {
      supervise(cause(completion.failure));
    } else if (!stage.ordered && completion.result != null) {
      slots.add(completion.slot);
    }
    advance();
  }

  private void supervise(Throwable failure) {
    if (Supervision.stop().equals(supervision.decider().apply(failure))) {
      failStage(failure);
    }
  }

  private static Outcome outcome(@Nullable Throwable failure) {
    if (failure == null) {
      return Outcome.SUCCESS;
    }
    return cause(failure) instanceof TimeoutException ? Outcome.DROPPED : Outcome.IGNORED;
  }

  private static Throwable cause(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
    return cause == null ? failure : cause;
  }
}
