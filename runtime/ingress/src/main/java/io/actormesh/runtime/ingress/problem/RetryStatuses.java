package io.actormesh.runtime.ingress.problem;

/** Classifies HTTP statuses by whether generic clients retry the request. */
public final class RetryStatuses {

  /**
   * The status of a failed request that may have taken effect. No common client retries on this
   * status.
   */
  public static final int UNKNOWN_OUTCOME = 520;

  private RetryStatuses() {}

  /** Returns whether the status explicitly indicates that the client should retry. */
  public static boolean invitesRetry(int status) {
    return status == 429 || status == 503;
  }

  /**
   * Returns whether clients such as {@code curl --retry} retry a request that fails with this
   * status.
   */
  public static boolean isRetried(int status) {
    return invitesRetry(status) || status == 408 || status == 500 || status == 502 || status == 504;
  }
}
