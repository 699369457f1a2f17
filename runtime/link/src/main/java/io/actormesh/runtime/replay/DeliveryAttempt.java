package io.actormesh.runtime.replay;

import java.util.HexFormat;

/**
 * One attempt to deliver an event. The stored error of a failed attempt names the call that caused
 * it, so that the next attempt evaluates that call's rejection again.
 *
 * @param token a random number that distinguishes this attempt from all others
 * @param failures the number of recorded failures
 * @param lastError the error of the last recorded failure, or an empty string
 * @param forced whether an operator has requested that the last call be evaluated again
 * @param legacy whether the event is stored without an origin
 */
public record DeliveryAttempt(
    long token, int failures, String lastError, boolean forced, boolean legacy) {

  private static final int MAX_COMPARED_CHARS = 100;

  /** The mark of a request. The first attempt to deliver an event has no last error. */
  private static final String REQUEST = "request";

  /** Returns the attempt of a request whose idempotency key a stateless service forwards. */
  public static DeliveryAttempt ofRequest(long token) {
    return new DeliveryAttempt(token, 0, REQUEST, false, false);
  }

  /**
   * Returns whether the attempt comes from {@link #ofRequest}, so that a client receives its
   * failures.
   */
  public boolean isRequest() {
    return failures == 0 && lastError.equals(REQUEST);
  }

  static String causedBy(int call) {
    return " [caused by call " + HexFormat.of().toHexDigits(call) + "]";
  }

  static String after(int call) {
    return " [after call " + HexFormat.of().toHexDigits(call) + "]";
  }

  /** Returns whether the given call has caused or directly preceded the last attempt's failure. */
  public boolean failedAt(int call) {
    return lastError.contains(causedBy(call)) || lastError.contains(after(call));
  }

  /**
   * Returns whether a rejection has failed the last attempt.
   *
   * @param call the handler's call that received the rejection, directly or through other services
   * @param text the text that the error must contain. It distinguishes the rejection from those
   *     from which an intermediate service has recovered
   */
  public boolean failedBecauseOf(int call, String text) {
    if (forced) {
      return failedAt(call);
    }
    String start = text.substring(0, Math.min(text.length(), MAX_COMPARED_CHARS));
    return lastError.contains(causedBy(call))
        && lastError.contains(start.replaceAll("\\p{Cc}", " "));
  }
}
