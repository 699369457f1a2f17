package io.actormesh.runtime.telemetry;

import java.util.List;

/**
 * A snapshot of the client-side limits on calls to an external service.
 *
 * @param service the name under which the external service is configured
 * @param limits the current value and usage of each limit
 */
public record ExternalLimitsSnapshot(String service, List<LimitSnapshot> limits) {

  public ExternalLimitsSnapshot {
    limits = List.copyOf(limits);
  }
}
