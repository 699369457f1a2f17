package io.actormesh.router.resilience;

/**
 * The rules that decide whether a call is sent again after a failed attempt. A call that may have
 * started is sent again only if its operation is idempotent or deduplicated. If the failed attempt
 * put load on an endpoint, the next attempt is a retry and is charged to the {@link RetryBudget}.
 * Otherwise, the call is rerouted without using the budget.
 */
public final class Failover {

  private Failover() {}

  /** The classification of a failed attempt. */
  public enum Evidence {
    /** The request never left this node. */
    UNSENT(true),
    /**
     * The call was not started, because the instance is leaving the mesh and has rejected its
     * queued calls.
     */
    LEAVING(false),
    /**
     * The call was not started, because the endpoint does not support the operation. Other
     * endpoints may support it.
     */
    UNSUPPORTED(false),
    /** The call was not started, because the instance is overloaded or is being replaced. */
    REFUSED(true),
    /** The call may have started, and the connection to the endpoint was lost. */
    MAY_HAVE_RUN(true),
    /** The call was started, and the instance failed. */
    FAILED(true),
    /** The failure would be the same on any endpoint, or the deadline has passed. */
    FINAL(false);

    private final boolean isTransient;

    Evidence(boolean isTransient) {
      this.isTransient = isTransient;
    }

    /**
     * Returns whether the failure is transient, so that a later attempt on the same endpoint may
     * succeed.
     */
    public boolean isTransient() {
      return isTransient;
    }
  }

  /** The action to take after a failed attempt. */
  public enum Verdict {
    /** Fails the call with the attempt's failure. */
    FAIL,
    /** Sends the call to another endpoint immediately, without using the retry budget. */
    REROUTE,
    /** Retries the call if the retry budget permits. */
    RETRY
  }

  /**
   * Decides how to proceed after a failed attempt.
   *
   * @param attempts the number of attempts so far, at least 1. Rejections by instances that are
   *     leaving the mesh are not counted. They cannot cause an endless loop, because each such
   *     instance rejects a call at most once
   * @param maxAttempts the maximum number of attempts; 1 disables both retries and rerouting
   * @param idempotent whether the operation may safely run more than once
   * @param retryOnFailure whether an idempotent operation is retried after the service itself has
   *     failed
   */
  public static Verdict decide(
      Evidence evidence,
      int attempts,
      int maxAttempts,
      boolean idempotent,
      boolean retryOnFailure) {
    if (maxAttempts == 1 || attempts >= maxAttempts) {
      return Verdict.FAIL;
    }
    return switch (evidence) {
      case UNSENT, LEAVING, UNSUPPORTED -> Verdict.REROUTE;
      case REFUSED -> Verdict.RETRY;
      case MAY_HAVE_RUN -> idempotent ? Verdict.RETRY : Verdict.FAIL;
      case FAILED -> idempotent && retryOnFailure ? Verdict.RETRY : Verdict.FAIL;
      case FINAL -> Verdict.FAIL;
    };
  }
}
