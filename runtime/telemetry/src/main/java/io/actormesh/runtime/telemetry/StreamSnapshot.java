package io.actormesh.runtime.telemetry;

import java.util.Map;

/**
 * A snapshot of the stream counters of an edge or an instance.
 *
 * @param opened the total number of streams opened
 * @param ended the number of terminated streams, by outcome; {@code OK} denotes normal completion
 * @param elements the number of elements sent and received
 */
public record StreamSnapshot(long opened, Map<String, Long> ended, long elements) {

  public StreamSnapshot {
    ended = Map.copyOf(ended);
  }

  /** Returns the number of streams that are currently open. */
  public long open() {
    long totalEnded = 0;
    for (long count : ended.values()) {
      totalEnded += count;
    }
    return Math.max(0, opened - totalEnded);
  }
}
