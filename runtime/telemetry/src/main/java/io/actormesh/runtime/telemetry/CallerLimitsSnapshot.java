package io.actormesh.runtime.telemetry;

import java.util.List;

/**
 * A snapshot of the client-side limits and retries of this node's calls to a service.
 *
 * @param waiting the number of calls that are waiting for an endpoint
 * @param retries the number of retries that were charged to the retry budget, because the previous
 *     attempt had caused load on an endpoint
 * @param retriesRejected the number of retries that were skipped because the retry budget was
 *     exhausted
 * @param limits the limits that are applied before a call is sent
 */
public record CallerLimitsSnapshot(
    String service, long waiting, long retries, long retriesRejected, List<LimitSnapshot> limits) {

  public CallerLimitsSnapshot {
    limits = List.copyOf(limits);
  }
}
