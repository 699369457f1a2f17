package io.actormesh.runtime.replay;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A call that belongs to a {@link DeliveryScope}, whose lock guards the mutable fields. */
public final class ScopedCall {
  final String operation;
  final boolean deduplicated;

  /** The step name, or null. An implicit name is removed if it does not identify this call. */
  @Nullable String step;

  final @Nullable String explicitKey;
  final CallContent content;
  final UnaryOperator<String> entity;

  volatile @Nullable String key;
  volatile @Nullable DeliveryTag tag;

  /** The value of {@link #id} for a step that has reached no endpoint, or null. */
  volatile @Nullable Integer storedId;

  /**
   * Whether the step's record is unavailable, so that its failure says nothing about the target.
   */
  volatile boolean recordFailed;

  /** Whether the call has been sent to a host that deduplicates it. */
  volatile boolean honored;

  /** The effect of the reply to the copy that a stored step has sent, or null. */
  private volatile @Nullable CallEffect replyEffect;

  /** Whether the name comes from a workflow's step; see {@link #markImplicit}. */
  boolean implicit;

  /** Whether an entity runs the call again in each attempt, unless it has a name. */
  boolean repeatable;

  /** The operation and the entity, once the call has been identified. */
  String target = "";

  /** The first call of this attempt with the same name and target, or null if this is that call. */
  @Nullable ScopedCall firstWithName;

  /** The previous call of this attempt that has claimed the same stored step, or null. */
  volatile @Nullable ScopedCall earlier;

  volatile @Nullable Supplier<CompletionStage<String>> streamedBody;

  /** The failure or the error reply that the handler has received, or null. */
  @Nullable Throwable error;

  /** Whether the call has failed without a reply, so that an equal call is its retry. */
  boolean unanswered;

  /** The number of calls that the handler had made when it received the failure. */
  int callsBefore;

  /**
   * Describes a call.
   *
   * @param operation the names of the service and the operation
   * @param deduplicated whether the contract declares the operation deduplicated
   * @param entity returns the key of the target entity, given the service's key field
   */
  public ScopedCall(
      String operation,
      boolean deduplicated,
      @Nullable String step,
      @Nullable String explicitKey,
      CallContent content,
      UnaryOperator<String> entity) {
    this.operation = operation;
    this.deduplicated = deduplicated;
    this.step = step;
    this.explicitKey = explicitKey;
    this.content = content;
    this.entity = entity;
  }

  /**
   * Records that the name comes from a workflow's step. Must precede {@link DeliveryScope#add}.
   *
   * @param repeatable whether the operation is declared idempotent, and not deduplicated
   */
  public void markImplicit(boolean repeatable) {
    this.implicit = true;
    this.repeatable = repeatable;
  }

  /** Returns the idempotency key, or null until {@link DeliveryScope#identify} has run. */
  public @Nullable String key() {
    return key;
  }

  /** Returns the tag, or null until {@link DeliveryScope#identify} has run. */
  public @Nullable DeliveryTag tag() {
    return tag;
  }

  /**
   * Returns the hash that identifies this call in the error of a delivery, or null if it has none.
   */
  public @Nullable Integer id() {
    DeliveryTag identified = tag;
    return storedId != null || identified == null ? storedId : Integer.valueOf(identified.call());
  }

  public void setStoredId(int id) {
    storedId = id;
  }

  /** Sets the function that hashes the part of the request that the content does not cover. */
  public void setStreamedBody(@Nullable Supplier<CompletionStage<String>> hash) {
    streamedBody = hash;
  }

  public @Nullable CallEffect replyEffect() {
    return replyEffect;
  }

  public void setReplyEffect(CallEffect effect) {
    replyEffect = effect;
  }

  public void onDeduplicated() {
    honored = true;
  }

  public void onRecordFailed() {
    recordFailed = true;
  }

  public CallContent content() {
    return content;
  }
}
