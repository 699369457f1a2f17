package io.actormesh.runtime.telemetry;

import java.util.Map;

/**
 * A snapshot of the hedging counters of this node's calls to an operation.
 *
 * @param delayNanos the current hedge delay, or 0 if it has not been measured yet
 * @param sent the number of hedges that were sent
 * @param won the number of calls whose first reply came from a hedge
 * @param canceled the number of losing attempts that were dropped before they started
 * @param skipped the number of calls for which a hedge was skipped, by reason
 */
public record HedgeSnapshot(
    String service,
    String operation,
    long delayNanos,
    long sent,
    long won,
    long canceled,
    Map<String, Long> skipped) {

  public HedgeSnapshot {
    skipped = Map.copyOf(skipped);
  }
}
