package io.actormesh.runtime.replay;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The calls of one attempt of a workflow's step. Their records exist only in memory, because the
 * workflow stores the outcome of the whole step. Thread-safe.
 */
public final class WorkflowStepScope {
  private final StepRecord initial;
  private final String idempotencyKey;
  private final String name;
  private final EffectLog effects;
  private final Map<String, StepRecord> records = new ConcurrentHashMap<>();

  WorkflowStepScope(
      RetryRecorder retry, EarlierAttempts earlier, String idempotencyKey, String name) {
    this.effects = new EffectLog(retry, idempotencyKey);
    this.initial = StepRecord.initial(false).with(earlier);
    this.idempotencyKey = idempotencyKey;
    this.name = name;
  }

  public EffectLog effects() {
    return effects;
  }

  /** Returns the {@code Idempotency-Key} of the external requests with the given step name. */
  public String idempotencyKey(String step) {
    return step.equals(name) ? idempotencyKey : DerivedIds.of(idempotencyKey, step).toString();
  }

  /** Returns the row of a named call. The calls that share a row must run one after another. */
  public StepRow row(String stepId) {
    return row(stepId, true);
  }

  /**
   * Returns the row of the unnamed calls with the same target and message. It keeps only their
   * failures, because a call that follows an answered one is a new call.
   */
  public StepRow unnamedRow(String callId) {
    return row(callId, false);
  }

  private StepRow row(String stepId, boolean keepsAnswer) {
    return new StepRow() {
      @Override
      public CompletionStage<Optional<StepRecord>> read() {
        return completedFuture(Optional.of(records.getOrDefault(stepId, initial)));
      }

      @Override
      public CompletionStage<?> write(StepRecord next) {
        records.put(stepId, keepsAnswer || next.state() == StepRecord.State.OPEN ? next : initial);
        return completedFuture(true);
      }
    };
  }
}
