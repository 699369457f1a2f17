package io.actormesh.runtime.telemetry;

import static java.util.Objects.requireNonNull;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * The stream counters of an ingress route. Recording is thread-safe and lock-free. Callers must
 * pair every {@link #recordStart} with exactly one {@link #recordEnd}.
 */
public final class IngressStreamStats {

  private final LongAdder opened = new LongAdder();
  private final LongAdder sent = new LongAdder();
  private final LongAdder received = new LongAdder();
  private final Map<StreamEnd, LongAdder> ended = new EnumMap<>(StreamEnd.class);

  IngressStreamStats() {
    for (StreamEnd end : StreamEnd.values()) {
      ended.put(end, new LongAdder());
    }
  }

  /** Records the start of a stream. */
  public void recordStart() {
    opened.increment();
  }

  /** Records the numbers of elements that were sent to and received from a client. */
  public void recordElements(long toClient, long fromClient) {
    sent.add(toClient);
    received.add(fromClient);
  }

  /** Records the termination of a stream. */
  public void recordEnd(StreamEnd outcome) {
    requireNonNull(ended.get(outcome)).increment();
  }

  /** Returns a snapshot of the counters. */
  public IngressStreamSnapshot snapshot() {
    Map<StreamEnd, Long> ends = new EnumMap<>(StreamEnd.class);
    long totalEnded = 0;
    for (Map.Entry<StreamEnd, LongAdder> end : ended.entrySet()) {
      long count = end.getValue().sum();
      totalEnded += count;
      if (count != 0) {
        ends.put(end.getKey(), count);
      }
    }
    long totalOpened = opened.sum();
    return new IngressStreamSnapshot(
        totalOpened, Math.max(0, totalOpened - totalEnded), sent.sum(), received.sum(), ends);
  }
}
