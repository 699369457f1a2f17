package io.actormesh.runtime.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@link RetryState} that is stored if an attempt fails. The handler's side records
 * each fact when it becomes known, so that it also survives the attempt's timeout. Thread-safe.
 */
public final class RetryRecorder {
  private volatile DeliveryAttempt attempt;
  private boolean unstarted;
  private Instant notBefore;
  private String group;
  private boolean stuck;
  private long effectCall;
  private @Nullable FailedCall call;
  private List<RefusedReuse> reuses;
  private Duration delay = Duration.ZERO;

  public RetryRecorder(DeliveryAttempt attempt) {
    RetryState earlier = attempt.retry();
    this.attempt = attempt;
    this.notBefore = earlier.reevaluate() ? Instant.EPOCH : earlier.notBefore();
    this.group = earlier.group();
    this.effectCall = earlier.effectCall();
    // This attempt may fail before it reaches the step of an earlier refusal.
    this.reuses = earlier.reuses();
  }

  public DeliveryAttempt attempt() {
    return attempt;
  }

  /**
   * Adds the failures that the same work has had under earlier events. Must precede the first call.
   *
   * @param allEffects the {@link RetryState#effectCall} of these failures and the event's own
   */
  public synchronized void inherit(
      int failures, long allEffects, @Nullable FailedCall lastCall, List<RefusedReuse> refused) {
    RetryState own = attempt.retry();
    effectCall = allEffects;
    addReuses(refused);
    attempt =
        new DeliveryAttempt(
            attempt.token(),
            attempt.failures() + failures,
            attempt.lastError(),
            new RetryState(
                own.started(),
                attempt.failures() == 0 ? attempt.tenure() : own.tenure(),
                own.notBefore(),
                own.group(),
                own.stuck(),
                allEffects,
                own.call() == null ? lastCall : own.call(),
                reuses,
                own.reevaluate()),
            attempt.tenure(),
            attempt.mayHaveLostRecords(),
            attempt.legacy(),
            attempt.isRequest());
  }

  /**
   * Records that this attempt has had no effect, and will have none. Any other attempt counts as
   * started, and so does one whose predecessor has started.
   */
  public synchronized void markUnstarted() {
    unstarted = true;
  }

  /** Sets the time before which the work must not run again. The epoch removes it. */
  public synchronized void setNotBefore(Instant time) {
    notBefore = time;
  }

  /** Sets the group of this attempt's failure. The default is the group of the last failure. */
  public synchronized void setGroup(String name) {
    group = name;
  }

  /** Records that no retry can succeed without a new release or an operator. */
  public synchronized void markStuck() {
    stuck = true;
  }

  /** Sets {@link RetryState#effectCall}. The default is its value after the last failure. */
  public synchronized void setEffectCall(long identity) {
    effectCall = identity;
  }

  /** Sets the call that has caused or preceded the failure, or null if there is none. */
  public synchronized void setCall(@Nullable FailedCall failed) {
    call = failed;
  }

  /** Adds refused requests, which every later attempt refuses too. */
  public synchronized void addReuses(List<RefusedReuse> refused) {
    List<RefusedReuse> all = new ArrayList<>(refused);
    all.addAll(reuses);
    reuses = all.stream().distinct().limit(RetryState.MAX_REUSES).toList();
  }

  /** Sets the minimum time until the next attempt. */
  public synchronized void setDelay(Duration minimum) {
    delay = minimum;
  }

  /**
   * Takes over the facts that another recorder has collected for this delivery, for example on a
   * subscriber's node. The attempt counts as started.
   */
  public synchronized void adopt(RetryState state, Duration minimumDelay) {
    unstarted = false;
    notBefore = state.notBefore();
    group = state.group();
    stuck = state.stuck();
    call = state.call();
    delay = minimumDelay;
    addReuses(state.reuses());
  }

  /** Returns the minimum time until the next attempt, or zero. */
  public synchronized Duration delay() {
    return delay;
  }

  /** Returns the state to store if the attempt fails now. */
  public synchronized RetryState state() {
    RetryState earlier = attempt.retry();
    boolean sameTenure = attempt.failures() == 0 || earlier.tenure() == attempt.tenure();
    return new RetryState(
        earlier.started() || !unstarted,
        sameTenure ? attempt.tenure() : RetryState.NO_TENURE,
        notBefore,
        group,
        stuck,
        effectCall,
        call,
        reuses,
        false);
  }
}
