package io.actormesh.runtime.telemetry;

import java.util.Map;

/**
 * A snapshot of the counters of the streams that links carry in one direction.
 *
 * @param open the number of streams that are currently open
 * @param elements the number of elements written or read
 * @param bytes the total size of the elements
 * @param ends the number of terminated streams, keyed by {@code COMPLETED} or the name of the fault
 */
public record StreamTrafficSnapshot(long open, long elements, long bytes, Map<String, Long> ends) {

  public StreamTrafficSnapshot {
    ends = Map.copyOf(ends);
  }
}
