package io.actormesh.runtime.health;

import io.actormesh.runtime.policy.ServicePolicy;

/**
 * The status of a health check, derived from its latest results. The first result takes effect
 * immediately. After that, the status changes only when the number of consecutive opposite results
 * reaches the healthy or unhealthy threshold.
 *
 * @param reason the message of the result that made the check unhealthy. Later messages do not
 *     replace it, which avoids propagating every new message to all nodes
 * @param oppositeResults the number of consecutive results that contradict the current status
 */
record CheckAssessment(Status status, String reason, int oppositeResults) {

  enum Status {
    UNKNOWN,
    HEALTHY,
    UNHEALTHY
  }

  /** The state before the first result is available. */
  static final CheckAssessment INITIAL = new CheckAssessment(Status.UNKNOWN, "no result yet", 0);

  CheckAssessment after(HealthResult result, ServicePolicy.Health policy) {
    Status reported = result.healthy() ? Status.HEALTHY : Status.UNHEALTHY;
    if (reported == status) {
      return new CheckAssessment(status, reason, 0);
    }
    int threshold = result.healthy() ? policy.healthyThreshold() : policy.unhealthyThreshold();
    return status == Status.UNKNOWN || oppositeResults + 1 >= threshold
        ? new CheckAssessment(reported, result.message(), 0)
        : new CheckAssessment(status, reason, oppositeResults + 1);
  }

  boolean healthy() {
    return status == Status.HEALTHY;
  }

  /**
   * Returns whether the latest result contradicted the current status without reaching the
   * threshold.
   */
  boolean isTransitioning() {
    return oppositeResults > 0;
  }
}
