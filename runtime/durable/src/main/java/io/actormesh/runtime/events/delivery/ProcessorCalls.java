package io.actormesh.runtime.events.delivery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.RetryRecorder;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.DeletionMarker;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.EventOrigin;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.Tracing;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Deserializes events and calls a processor with their call context and span. Thread-safe. */
final class ProcessorCalls {
  /** The maximum number of threads that may stay blocked in deliveries that have timed out. */
  private static final int MAX_ABANDONED_THREADS = 256;

  private static final AttributeKey<Long> SEQUENCE_NUMBER =
      AttributeKey.longKey("mesh.event.sequence_number");
  private static final AttributeKey<Long> ATTEMPT = AttributeKey.longKey("mesh.event.attempt");

  private final ConsumerSettings settings;
  private final RegisteredConsumer registration;
  private final EventProcessor processor;
  private final LocalSource source;
  private final DeliveryEnvironment environment;
  private final Executor workers;
  private volatile boolean discarded;

  /** The keys whose delivery has failed while a thread is still running the processor. */
  private final Set<String> abandoned = ConcurrentHashMap.newKeySet();

  ProcessorCalls(
      ConsumerSettings settings,
      RegisteredConsumer registration,
      EventProcessor processor,
      LocalSource source,
      DeliveryEnvironment environment,
      Executor workers) {
    this.settings = settings;
    this.registration = registration;
    this.processor = processor;
    this.source = source;
    this.environment = environment;
    this.workers = workers;
  }

  /** Abandons all deliveries, whose events the database may have lost. */
  void discard() {
    discarded = true;
  }

  /**
   * Runs a delivery on the current thread.
   *
   * @param outcome completed with the result; the caller fails it if the delivery times out
   */
  void call(Task.Deliver task, RetryRecorder retry, CompletableFuture<@Nullable Void> outcome) {
    // A batch of several events has no single cause.
    EventOrigin origin =
        task.events().size() == 1 ? originOf(task.events().get(0)) : EventOrigin.NONE;
    MeshSpan span = startSpan(task, origin.trace(), outcome);
    CallContext context =
        new CallContext(
            settings.service(),
            settings.name(),
            settings.service(),
            Priority.SHEDDABLE,
            environment.timers().nowNanos() + settings.timeout().toNanos(),
            1,
            span == null ? childOf(origin.trace()) : span.trace(),
            origin.identity(),
            Baggage.EMPTY);
    Scope scope = new Scope(task.key(), context, span, outcome);
    CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
    var unusedFailure =
        outcome.whenComplete(
            (done, failure) -> {
              // A continuation that fails the handler's stage is still in the scope, but it is not
              // blocked. Only a timeout completes the outcome before the result.
              if (failure != null && !result.isDone()) {
                scope.onTimeout();
              }
            });
    try {
      requireNotDiscarded();
      requireFreeThread(task.key());
      scope.run(
          () ->
              processor
                  .process(batch(task, retry, scope))
                  .whenComplete((value, failure) -> complete(result, failure)));
    } catch (Throwable failure) {
      // An Error, such as a failed assertion or a missing class, must also park only this key.
      result.completeExceptionally(failure);
    }
    var unused = result.whenComplete((value, failure) -> complete(outcome, failure));
  }

  private static EventOrigin originOf(StoredEvent event) {
    return Objects.requireNonNullElse(event.origin(), EventOrigin.NONE);
  }

  private TraceContext childOf(@Nullable TraceContext cause) {
    return cause == null
        ? TraceContext.root(environment.random())
        : cause.child(environment.random());
  }

  /** Returns a new attempt for a delivery. */
  DeliveryAttempt attempt(Task.Deliver task) {
    DeliveryFailure previous = task.attempt() > 1 ? task.previous() : null;
    return new DeliveryAttempt(
        environment.random().nextLong(),
        task.attempt() - 1,
        previous == null ? "" : previous.error(),
        previous == null ? RetryState.INITIAL : previous.retry(),
        task.tenure(),
        mayHaveLostRecords(task.events().get(0)),
        task.events().get(0).origin() == null,
        false);
  }

  /** Returns whether an attempt can have preceded the database's known history. */
  private boolean mayHaveLostRecords(StoredEvent event) {
    KnownHistory history = environment.history();
    return !history.isCompleteSince(event.time())
        && !history.isCompleteSince(registration.registeredAt());
  }

  private static void complete(CompletableFuture<?> future, @Nullable Throwable failure) {
    if (failure == null) {
      future.complete(null);
    } else {
      future.completeExceptionally(failure);
    }
  }

  private void requireNotDiscarded() {
    if (discarded) {
      throw new RejectedExecutionException(DeliveryScope.ABANDONED);
    }
  }

  /** Fails a retry while its predecessor blocks, so that one key cannot use up the threads. */
  private void requireFreeThread(String key) {
    if (abandoned.contains(key)) {
      throw new IllegalStateException(
          "An earlier attempt has timed out and still blocks its thread. Add a timeout to the"
              + " blocking call in the handler");
    }
    if (abandoned.size() >= MAX_ABANDONED_THREADS) {
      throw new IllegalStateException(
          MAX_ABANDONED_THREADS
              + " deliveries have timed out and still block their threads. Add a timeout to the"
              + " blocking call in the handler");
    }
  }

  private EventBatch batch(Task.Deliver task, RetryRecorder retry, Scope scope) {
    List<Event<Object>> events = new ArrayList<>(task.events().size());
    long deletion = 0;
    for (StoredEvent stored : task.events()) {
      int part = 0;
      for (Object value : source.decoder().apply(stored)) {
        if (value == DeletionMarker.DELETED) {
          deletion = stored.sequenceNumber();
          continue;
        }
        String id =
            Event.idOf(
                registration.source().idPrefix(),
                task.key(),
                stored.sequenceNumber(),
                stored.time(),
                part++);
        events.add(
            new Event<>(
                task.key(),
                stored.sequenceNumber(),
                stored.time(),
                value,
                id,
                Optional.ofNullable(originOf(stored).identity())));
      }
    }
    long first = task.events().get(0).sequenceNumber();
    StoredEvent last = task.events().get(task.events().size() - 1);
    return new EventBatch(
        settings.name(),
        task.key(),
        registration.source().persistenceId(task.key()),
        first,
        last.sequenceNumber(),
        events,
        deletion,
        scope.context,
        scope,
        registration,
        new Acknowledgement(task.key(), first, last.position()),
        retry,
        () -> discarded);
  }

  private @Nullable MeshSpan startSpan(
      Task.Deliver task, @Nullable TraceContext cause, CompletableFuture<?> outcome) {
    Tracing tracing = environment.tracing();
    MeshSpan span =
        tracing == null
            ? null
            : tracing.start("process " + settings.name(), SpanKind.CONSUMER, cause);
    if (span != null) {
      span.set(SEQUENCE_NUMBER, task.events().get(0).sequenceNumber()).set(ATTEMPT, task.attempt());
      var unused =
          outcome.whenComplete(
              (value, failure) -> {
                if (failure != null) {
                  span.fail("delivery-failed", FailureLog.describe(failure));
                }
                span.end();
              });
    }
    return span;
  }

  /** The thread context of one delivery, and the executor of its continuations. */
  private final class Scope implements Executor, RequestOrigin {
    private final String key;
    private final CallContext context;
    private final @Nullable MeshSpan span;
    private final CompletableFuture<?> outcome;

    @GuardedBy("this") private int threads;

    @GuardedBy("this") private boolean blocked;

    Scope(String key, CallContext context, @Nullable MeshSpan span, CompletableFuture<?> outcome) {
      this.key = key;
      this.context = context;
      this.span = span;
      this.outcome = outcome;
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
    public void execute(Runnable continuation) {
      if (outcome.isDone()) {
        throw new RejectedExecutionException("The delivery has timed out");
      }
      requireNotDiscarded();
      workers.execute(() -> run(continuation));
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
      threads++;
    }

    private synchronized void leave() {
      if (--threads == 0 && blocked) {
        blocked = false;
        abandoned.remove(key);
      }
    }

    synchronized void onTimeout() {
      if (threads > 0) {
        blocked = true;
        abandoned.add(key);
      }
    }
  }
}
