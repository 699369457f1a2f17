package io.actormesh.runtime.client;

import io.actormesh.router.resilience.RetryBudget;
import io.actormesh.runtime.telemetry.CallerLimitsSnapshot;

/**
 * The resources that all calls from this node to one service share. They are isolated per service,
 * so that a slow or failed service cannot exhaust the node's resources.
 *
 * @param limits the limits that are applied before a call is sent
 * @param retries the retry budget
 * @param waiting the queue of calls that wait for an endpoint
 */
record ServiceBulkhead(CallerLimits limits, RetryBudget retries, WaitingCalls waiting) {

  CallerLimitsSnapshot stats(String service, long nowNanos) {
    return new CallerLimitsSnapshot(
        service,
        waiting.size(),
        retries.retries(),
        retries.refusals(),
        limits.limitStats(nowNanos));
  }
}
