package io.actormesh.runtime.replay;

/**
 * One attempt to deliver an event. It knows the call that has failed the last attempt, so that it
 * evaluates that call's rejection again.
 *
 * @param token a random number that distinguishes this attempt from all others
 * @param failures the number of recorded failures
 * @param lastError the description of the last recorded failure, or an empty string. It is only for
 *     people
 * @param retry the facts that the recorded failures have left
 * @param tenure the tenure in which this attempt runs, or {@link RetryState#NO_TENURE}. Unless the
 *     event stores its own tenure, it is set only if the event was committed in it
 * @param mayHaveLostRecords whether a restore or a failover may have lost the records of an earlier
 *     attempt
 * @param legacy whether the event is stored without an origin
 * @param isRequest whether the attempt comes from {@link #ofRequest}, so that a client receives its
 *     failures
 */
public record DeliveryAttempt(
    long token,
    int failures,
    String lastError,
    RetryState retry,
    long tenure,
    boolean mayHaveLostRecords,
    boolean legacy,
    boolean isRequest) {

  /** Returns an attempt without recorded failures and without a tenure. */
  public static DeliveryAttempt first(long token) {
    return new DeliveryAttempt(
        token, 0, "", RetryState.INITIAL, RetryState.NO_TENURE, false, false, false);
  }

  /** Returns the attempt of a request whose idempotency key a stateless service forwards. */
  public static DeliveryAttempt ofRequest(long token) {
    return new DeliveryAttempt(
        token, 0, "", RetryState.INITIAL, RetryState.NO_TENURE, false, false, true);
  }

  /** Returns the attempt that follows if a crash hides this one. */
  public DeliveryAttempt repeated() {
    return new DeliveryAttempt(
        token + 1,
        failures,
        lastError,
        retry,
        RetryState.NO_TENURE,
        mayHaveLostRecords,
        legacy,
        isRequest);
  }

  /** Returns whether no earlier attempt can exist, if the event stores no tenure of its own. */
  public boolean isCertainlyFirst() {
    return failures == 0 && (tenure != RetryState.NO_TENURE || isRequest);
  }

  /** Returns whether an operator has requested that the last call be evaluated again. */
  public boolean forced() {
    return retry.reevaluate();
  }

  /** Returns whether the given call has caused or directly preceded the last attempt's failure. */
  public boolean failedAt(int call) {
    FailedCall failed = retry.call();
    return failed != null && failed.id() == call;
  }

  /**
   * Returns whether a rejection has failed the last attempt.
   *
   * @param call the handler's call that received the rejection, directly or through other services
   * @param rejection the rejection's message, or an empty string if the handler has received it
   *     directly. It distinguishes the rejection from those from which an intermediate service has
   *     recovered
   */
  public boolean failedBecauseOf(int call, String rejection) {
    FailedCall failed = retry.call();
    return failed != null && failed.id() == call && (forced() || failed.hasReceived(rejection));
  }
}
