package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.resilience.Failover;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.policy.OperationPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one call: their number, and the endpoint and cause of each failure. There is only
 * one writer at a time: retries run sequentially, and {@code HedgeRace} serializes hedges.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class AttemptHistory {

  private int attempts;
  private int reroutedAttempts;
  private int retries;
  private boolean backedOff;
  private @Nullable AttemptFailure lastFailure;
  private List<TriedEndpoint> tried = List.of();
  private List<Attempt> failed = List.of();

  /**
   * An endpoint on which an attempt failed.
   *
   * @param transientFailure whether a later attempt on the same endpoint may succeed
   */
  private record TriedEndpoint(Endpoint endpoint, boolean transientFailure) {}

  public int attempts() {
    return attempts;
  }

  int countAttempt() {
    return ++attempts;
  }

  /** Exempts the current attempt, which has not been sent, from {@code max-attempts}. */
  public void countReroute() {
    reroutedAttempts++;
  }

  /** Returns the most recent attempt failure, or null if no attempt has failed. */
  public @Nullable AttemptFailure lastFailure() {
    return lastFailure;
  }

  /** Returns the failed attempts in chronological order. */
  public List<Attempt> failed() {
    return failed;
  }

  /**
   * Returns whether any endpoint started to process the call, considering all attempts. If one
   * attempt was started, the call counts as started even if a later attempt was rejected.
   *
   * @param last the status reported by the call's final failure
   */
  public Started started(Started last) {
    Started furthest = last;
    for (Attempt attempt : failed) {
      if (furthest == Started.NO || attempt.started() == Started.YES) {
        furthest = attempt.started();
      }
    }
    return furthest;
  }

  /** Records a failed attempt, so that subsequent attempts prefer other endpoints. */
  public void recordFailure(CallAttempt<?> attempt, AttemptFailure failure, long nowNanos) {
    lastFailure = failure;
    backedOff = false;
    if (failure.evidence() == Failover.Evidence.LEAVING
        || isNewlyUnreachable(attempt.endpoint(), failure)) {
      reroutedAttempts++;
    }
    addTried(attempt.endpoint(), failure.evidence().isTransient());
    addFailed(attempt, failure.code(), failure.started(), nowNanos);
  }

  /**
   * Returns whether the call's first attempt on an endpoint of this mesh could not be sent. Such an
   * attempt does not count toward {@code max-attempts}, so that the call finds a surviving host
   * however many have just crashed.
   */
  private boolean isNewlyUnreachable(Endpoint endpoint, AttemptFailure failure) {
    return failure.evidence() == Failover.Evidence.UNSENT
        && failure.code() == FailureCode.ENDPOINT_LOST
        && endpoint.link() == null
        && failed.stream().noneMatch(earlier -> earlier.endpoint().equals(endpoint.label()));
  }

  /** Records a hedge that is still in flight when its call fails. */
  void recordAbandoned(CallAttempt<?> hedge, long nowNanos) {
    addFailed(hedge, FailureCode.CANCELLED, Started.MAYBE, nowNanos);
  }

  /** Excludes the endpoint of an attempt in flight from the next pick. */
  void markTried(Endpoint endpoint) {
    if (!tried(endpoint)) {
      addTried(endpoint, true);
    }
  }

  private void addTried(Endpoint endpoint, boolean transientFailure) {
    if (tried.isEmpty()) {
      tried = new ArrayList<>(2);
    }
    tried.add(new TriedEndpoint(endpoint, transientFailure));
  }

  private void addFailed(CallAttempt<?> attempt, FailureCode code, Started started, long nowNanos) {
    Duration elapsed = Duration.ofNanos(nowNanos - attempt.startedNanos());
    // The list is copied, because a thread that completes the call may be reading it.
    List<Attempt> extended = new ArrayList<>(failed);
    extended.add(new Attempt(attempt.endpoint().label(), elapsed, code, started));
    failed = List.copyOf(extended);
  }

  /** Returns whether {@code max-attempts} allows another attempt. */
  boolean hasAttemptsLeft(OperationPolicy policy) {
    return attempts - reroutedAttempts < policy.maxAttempts();
  }

  /**
   * Decides whether to fail, reroute or retry the call after a failed attempt.
   *
   * @param deduplicated whether the attempt's endpoint deduplicates the call
   */
  public Failover.Verdict decideRetry(
      Failover.Evidence evidence, OperationPolicy policy, boolean deduplicated) {
    return Failover.decide(
        evidence,
        attempts - reroutedAttempts,
        policy.maxAttempts(),
        deduplicated || policy.idempotent(),
        policy.retry().failures());
  }

  /** Increments the retry count and returns the new value. */
  public int countRetry() {
    return ++retries;
  }

  public int retries() {
    return retries;
  }

  /** Records that the call backs off before its next attempt. */
  public void markBackedOff() {
    backedOff = true;
  }

  /** Returns whether the call has backed off since its last attempt. */
  public boolean hasBackedOff() {
    return backedOff;
  }

  /** Returns whether an attempt has failed or has been hedged on the given endpoint. */
  boolean tried(Endpoint endpoint) {
    for (TriedEndpoint entry : tried) {
      if (entry.endpoint().id().equals(endpoint.id())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether an attempt on the given endpoint failed with a non-transient error. */
  public boolean failedPermanentlyOn(Endpoint endpoint) {
    for (TriedEndpoint entry : tried) {
      if (!entry.transientFailure() && entry.endpoint().id().equals(endpoint.id())) {
        return true;
      }
    }
    return false;
  }

  /** Makes all tried endpoints eligible again, because their state may have changed. */
  public void clearTried() {
    if (!tried.isEmpty()) {
      tried.clear();
    }
  }

  /**
   * Makes the endpoints with transient failures eligible again.
   *
   * @return true if at least one endpoint became eligible
   */
  public boolean clearTransientFailures() {
    return !tried.isEmpty() && tried.removeIf(TriedEndpoint::transientFailure);
  }
}
