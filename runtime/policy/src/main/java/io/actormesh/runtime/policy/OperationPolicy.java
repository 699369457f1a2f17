package io.actormesh.runtime.policy;

import io.actormesh.router.resilience.RetrySettings;
import io.actormesh.runtime.call.Priority;
import java.time.Duration;

/**
 * The effective policy of an operation.
 *
 * @param deadline the maximum duration of a call, unless the caller sets another deadline or has
 *     less time remaining
 * @param priority the priority of a call, unless the caller sets another
 * @param idempotent whether the operation can safely run twice; a call that may already have run is
 *     retried only if this is set
 * @param maxAttempts the maximum number of attempts per call; 1 disables retries
 * @param retry the retry settings
 * @param hedgePercentile the latency percentile after which an idempotent call is also sent to
 *     another endpoint, such as 95; 0 disables hedging
 */
public record OperationPolicy(
    Duration deadline,
    Priority priority,
    boolean idempotent,
    int maxAttempts,
    RetrySettings retry,
    double hedgePercentile) {}
