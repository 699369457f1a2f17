package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.replay.DeliveryAttempt;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Deserializes events and calls a processor with their call context and span. Thread-safe. */
final class ProcessorCalls {
  /** The limit on the data that attempts load, in bytes. */
  private static final long ATTEMPT_BYTES = Runtime.getRuntime().maxMemory() / 8;

  /** The time after its timeout at which a stage that never completes loses its lane's slot. */
  private static final Duration MAX_OVERRUN = Duration.ofMinutes(1);

  private static final AttributeKey<Long> SEQUENCE_NUMBER =
      AttributeKey.longKey("mesh.event.sequence_number");
  private static final AttributeKey<Long> ATTEMPT = AttributeKey.longKey("mesh.event.attempt");

  private final ConsumerSettings settings;
  private final RegisteredConsumer registration;
  private final EventProcessor processor;

  private final DeliveryEnvironment environment;
  private final AttemptExecutor.Shared shared;
  private final BlockedThreads.Listener onBlocked;
  private volatile boolean discarded;

  ProcessorCalls(
      ConsumerSettings settings,
      RegisteredConsumer registration,
      EventProcessor processor,
      DeliveryEnvironment environment,
      Executor workers,
      BiPredicate<Task.Deliver, String> slots,
      BlockedThreads.Listener onBlocked) {
    this.settings = settings;
    this.registration = registration;
    this.processor = processor;

    this.environment = environment;
    this.onBlocked = onBlocked;
    this.shared =
        new AttemptExecutor.Shared(
            workers,
            new BlockedThreads(ATTEMPT_BYTES / 2, settings.supersedable(), onBlocked),
            new AttemptMemory(ATTEMPT_BYTES),
            slots,
            () -> discarded,
            environment.timers(),
            // A view writes on these threads, and an interrupt would close an H2 database file.
            settings.derivedTable().isPresent() ? Optional.empty() : environment.interruptAfter());
  }

  /** Abandons all deliveries, whose events the database may have lost. */
  void discard() {
    discarded = true;
  }

  /**
   * Runs a delivery on the current thread.
   *
   * @param outcome completed with the result; the caller fails it if the delivery times out
   * @param report receives the failure, or null, when the attempt has ended
   */
  void call(
      Task.Deliver task,
      DecodedEvents events,
      RetryRecorder retry,
      CompletableFuture<@Nullable Void> outcome,
      Consumer<@Nullable Throwable> report) {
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
    AttemptExecutor scope = new AttemptExecutor(shared, task, retry, context, span);
    CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
    var unusedEnd =
        outcome.whenComplete(
            (done, failure) -> {
              // A continuation that fails the handler's stage is still in the scope, but it is not
              // blocked. Only a timeout completes the outcome before the result.
              boolean timedOut = !result.isDone();
              scope.end(timedOut);
              if (timedOut && task.inLane() != null && !scope.isBlocked()) {
                keepSlot(task, result);
              }
              report.accept(failure);
            });
    try {
      scope.requireRunning();
      Throwable invalid = events.failure();
      if (invalid != null) {
        retry.markUnstarted();
        throw invalid;
      }
      if (!settings.supersedable()) {
        scope.admitThread(task.previousGroup());
      }
      scope.run(
          () ->
              processor
                  .process(batch(task, events, retry, scope))
                  .whenComplete((value, failure) -> complete(result, failure)));
    } catch (Throwable failure) {
      // An Error, such as a failed assertion or a missing class, must also park only this key.
      result.completeExceptionally(failure);
    }
    var unused = result.whenComplete((value, failure) -> complete(outcome, failure));
  }

  /** Keeps the lane's slot for an asynchronous attempt, whose request may still be in flight. */
  private void keepSlot(Task.Deliver task, CompletableFuture<@Nullable Object> result) {
    onBlocked.setBlocked(task.id(), true);
    var unused =
        environment
            .timers()
            .completeOnTimeout(result.handle((value, failure) -> true), false, MAX_OVERRUN)
            .thenRun(() -> onBlocked.setBlocked(task.id(), false));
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
    boolean mayHaveLostClaims =
        task.inLane() != null && environment.history().hasChangedSince(task.events().get(0).time());
    return new DeliveryAttempt(
        environment.random().nextLong(),
        task.attempt() - 1,
        previous == null ? "" : previous.error(),
        previous == null ? RetryState.INITIAL : previous.retry(),
        mayHaveLostClaims ? RetryState.NO_TENURE : task.tenure(),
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

  private EventBatch batch(
      Task.Deliver task, DecodedEvents decoded, RetryRecorder retry, AttemptExecutor scope) {
    List<Event<Object>> events = new ArrayList<>(task.events().size());
    long deletion = 0;
    for (StoredEvent stored : task.events()) {
      int part = 0;
      for (Object value : decoded.valuesOf(stored)) {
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
        scope.context(),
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
}
