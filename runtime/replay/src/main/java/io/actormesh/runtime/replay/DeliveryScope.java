package io.actormesh.runtime.replay;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.DeliveryContext;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The calls that a handler makes in one attempt to deliver an event, or that a stateless service
 * makes for one such call. It gives each call an identity that a redelivery reproduces.
 * Thread-safe.
 */
public final class DeliveryScope implements DeliveryContext {
  public static final String AFTER_CONFLICT =
      "The call was not sent, because an earlier call of this delivery was not recognized.";

  public static final String ABANDONED =
      "The delivery has been abandoned, because the database has failed over or been restored. If"
          + " its event has survived, it is delivered again.";

  private static final Pattern STEP = Pattern.compile("#[1-9][0-9]{0,5}|(?!#)\\P{Cc}{1,255}");

  private final RetryRecorder retry;
  private final @Nullable DeliveryTag parent;
  private final String[] parts;
  private final Map<String, List<ScopedCall>> unidentified = new HashMap<>();
  private final Map<String, TargetCalls> targets = new HashMap<>();
  private final List<ScopedCall> failed = new ArrayList<>();
  private final List<CompletionStage<?>> applied = new ArrayList<>();
  private final Map<String, ScopedCall> steps = new HashMap<>();
  private final Map<String, CompletionStage<Boolean>> stepEnds = new HashMap<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private final HandlerTells tells = new HandlerTells();
  private volatile @Nullable String source;
  private volatile @Nullable WorkflowStepScope workflowStep;
  private volatile boolean alwaysLimited;
  private volatile BooleanSupplier abandoned = () -> false;
  private Duration retryDelay = Duration.ZERO;
  private int calls;
  private @Nullable String id;
  private @Nullable ScopedCall last;
  private @Nullable MeshFailure conflict;

  private DeliveryScope(RetryRecorder retry, @Nullable DeliveryTag parent, String... parts) {
    this.retry = retry;
    this.parent = parent;
    this.parts = parts;
  }

  /**
   * Creates the scope of a handler.
   *
   * @param parts the values that identify the delivery on every node and after every restart. They
   *     must include the event's timestamp, because sequence numbers start again after an erasure
   */
  public static DeliveryScope of(RetryRecorder retry, String... parts) {
    return new DeliveryScope(retry, null, parts.clone());
  }

  /** Creates the scope of a handler with a new {@link RetryRecorder}. */
  public static DeliveryScope of(DeliveryAttempt attempt, String... parts) {
    return of(new RetryRecorder(attempt), parts);
  }

  /** Creates the scope of a service that has received a call of a delivery. */
  public static DeliveryScope within(DeliveryTag call) {
    return new DeliveryScope(new RetryRecorder(call.attempt()), call, call.deliveryId());
  }

  /** Returns the scope of a new call with the given parent, or null if it has none. */
  public static @Nullable DeliveryScope forCallFrom(@Nullable CallContext parent) {
    return parent != null && parent.delivery() instanceof DeliveryScope scope ? scope : null;
  }

  /** Checks a step name and returns it. */
  public static String requireStep(String name) {
    if (!STEP.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "Invalid step name of "
              + name.length()
              + " characters (expected: 1 to 255 characters without control characters, where a"
              + " leading # is followed only by the number of a call)");
    }
    return name;
  }

  /** Returns a copy of a context whose calls belong to this scope and have the given caller. */
  public CallContext bind(CallContext call, String service) {
    return new CallContext(
        service,
        call.operation(),
        call.caller(),
        call.priority(),
        call.deadlineNanos(),
        call.attempt(),
        call.trace(),
        call.identity(),
        call.baggage(),
        this,
        call.inherited());
  }

  @Override
  public synchronized String id() {
    if (id == null) {
      id = DerivedIds.of(parts).toString();
    }
    return id;
  }

  public HandlerTells tells() {
    return tells;
  }

  public DeliveryAttempt attempt() {
    return retry.attempt();
  }

  /** Returns the recorder of the state that is stored if this attempt fails. */
  public RetryRecorder retry() {
    return retry;
  }

  /**
   * Stores the steps with the entity that has persisted the event, so that its erasure deletes
   * them.
   */
  @CanIgnoreReturnValue
  public DeliveryScope from(String persistenceId) {
    source = persistenceId;
    return this;
  }

  /** Sets the condition under which the database may have lost the event of this delivery. */
  @CanIgnoreReturnValue
  public DeliveryScope abandonIf(BooleanSupplier condition) {
    abandoned = condition;
    return this;
  }

  /** Returns whether the delivery must have no further effect, because its event may be lost. */
  public boolean isAbandoned() {
    return abandoned.getAsBoolean();
  }

  /**
   * Makes this delivery an attempt of a workflow's step, whose named calls have no database rows.
   * Must precede the first call.
   *
   * @param idempotencyKey the key of the external requests that have the step's name. The keys for
   *     other names are derived from it
   * @param deliveryId the ID from which the keys of the calls within the mesh are derived
   * @param name the name of the workflow's step
   * @return the log of the calls
   */
  public synchronized EffectLog runWorkflowStep(
      EarlierAttempts earlier, String idempotencyKey, String deliveryId, String name) {
    WorkflowStepScope step = new WorkflowStepScope(retry, earlier, idempotencyKey, name);
    id = deliveryId;
    workflowStep = step;
    return step.effects();
  }

  /** Returns the workflow step that this delivery runs, or null. */
  public @Nullable WorkflowStepScope workflowStep() {
    return workflowStep;
  }

  /** Returns the persistence ID under which the steps are stored. */
  public String source() {
    return Objects.requireNonNullElse(source, "$step|" + id());
  }

  /**
   * Returns whether the handler has had step limits since the first delivery. Otherwise, an earlier
   * version of it may have made a call of which there is no record.
   */
  public boolean isAlwaysLimited() {
    return alwaysLimited || attempt().isCertainlyFirst();
  }

  public void markAlwaysLimited() {
    alwaysLimited = true;
  }

  /**
   * Reserves the ID of a stored step. Returns false if it belongs to a different call of this
   * attempt.
   *
   * @param comparable whether the content covers the whole request. Otherwise, only a retry may
   *     reuse the ID
   */
  public synchronized boolean tryClaimStep(String stepId, ScopedCall call, boolean comparable) {
    ScopedCall earlier = steps.get(stepId);
    call.earlier = earlier;
    if (earlier != null
        && !(TargetCalls.isSame(call, earlier) && (comparable || earlier.error != null))) {
      return false;
    }
    steps.put(stepId, call);
    return true;
  }

  /** Registers the end of a stored step's call, and returns the end of the previous one. */
  public synchronized CompletionStage<Boolean> enqueueStep(
      String stepId, CompletionStage<Boolean> end) {
    return Objects.requireNonNullElse(
        stepEnds.put(stepId, end), CompletableFuture.completedFuture(true));
  }

  /** Records that a step must not be attempted again for some time. */
  public synchronized void delayRedelivery(Duration delay) {
    retryDelay = retryDelay.isZero() || delay.compareTo(retryDelay) < 0 ? delay : retryDelay;
  }

  /** Returns the time until the first waiting step may run again, or zero if none is waiting. */
  public synchronized Duration retryDelay() {
    return retryDelay;
  }

  public @Nullable DeliveryTag parent() {
    return parent;
  }

  /**
   * Counts one more operation that is not a call, and returns its number among those with the ID.
   */
  public synchronized int count(String operationId) {
    return counts.merge(operationId, 1, Integer::sum);
  }

  /** Records the position of a new call. */
  public synchronized void add(ScopedCall call) {
    calls++;
    unidentified.computeIfAbsent(call.operation, any -> new ArrayList<>()).add(call);
  }

  /**
   * Identifies the added calls to an operation. This happens only after an endpoint has been
   * picked, because a service's key field is unknown while the service has no endpoints.
   *
   * @return the reason why the given call must not be sent, or null
   */
  public synchronized @Nullable String identify(ScopedCall call, String keyField) {
    for (ScopedCall each : unidentified.getOrDefault(call.operation, List.of())) {
      targets
          .computeIfAbsent(
              each.operation + " " + each.entity.apply(keyField),
              target -> new TargetCalls(this, target, !keyField.isEmpty()))
          .identify(each);
    }
    unidentified.remove(call.operation);
    return ReusedNames.check(this, call).orElse(conflict == null ? null : AFTER_CONFLICT);
  }

  /**
   * Records the outcome of a call, before the handler receives it.
   *
   * @param received the exception that the handler receives for the failure
   */
  public synchronized void onCompleted(
      ScopedCall call, @Nullable MeshFailure failure, @Nullable Throwable received) {
    last = call;
    if (failure == null) {
      return;
    }
    call.error = received;
    call.unanswered =
        failure.code() != FailureCode.REJECTED && failure.code() != FailureCode.REPLY_LOST;
    call.callsBefore = calls;
    failed.add(call);
    // An intermediate service reports its refusal of a reused name in the message.
    retry.addReuses(RetryMarks.reusesIn(failure.detail().message()));
    if (conflict == null
        && call.explicitKey == null
        && failure.code() == FailureCode.IDEMPOTENCY_KEY_REUSED) {
      conflict = failure;
    }
  }

  /**
   * Records the result of a call that took effect, and whose lost reply cannot have been an error.
   */
  public synchronized void onApplied(CompletionStage<?> result) {
    applied.add(result);
  }

  synchronized boolean isApplied(CompletionStage<?> result) {
    return applied.contains(result);
  }

  /** Returns whether the handler has made a call, such as a refund, after a failure. */
  synchronized boolean hasActedOn(ScopedCall failure) {
    return calls > failure.callsBefore;
  }

  synchronized List<ScopedCall> failed() {
    return List.copyOf(failed);
  }

  synchronized @Nullable ScopedCall last() {
    return last;
  }

  /** Returns the failure of a call that could not be matched with an earlier attempt, or null. */
  public synchronized @Nullable MeshFailure conflict() {
    return conflict;
  }
}
