package io.actormesh.runtime.telemetry;

import java.util.Map;

/**
 * A snapshot of the JVM pauses and thread pool delays of a node.
 *
 * @param pausedNanos the total time for which the JVM has been paused
 * @param waitedNanos how long the pending probe task of each thread pool has been waiting for a
 *     thread, by pool name
 */
public record VitalsSnapshot(long pausedNanos, Map<String, Long> waitedNanos) {

  public VitalsSnapshot {
    waitedNanos = Map.copyOf(waitedNanos);
  }
}
