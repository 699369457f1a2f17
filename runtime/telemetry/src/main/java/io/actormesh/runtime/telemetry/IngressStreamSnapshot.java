package io.actormesh.runtime.telemetry;

import java.util.Map;

/**
 * A snapshot of the stream counters of an ingress route.
 *
 * @param opened the total number of streams opened
 * @param open the number of streams that are currently open
 * @param sent the number of elements sent to clients
 * @param received the number of elements received from clients
 * @param ends the number of terminated streams, by outcome
 */
public record IngressStreamSnapshot(
    long opened, long open, long sent, long received, Map<StreamEnd, Long> ends) {

  public IngressStreamSnapshot {
    ends = Map.copyOf(ends);
  }
}
