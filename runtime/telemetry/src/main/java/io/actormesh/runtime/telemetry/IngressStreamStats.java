package io.actormesh.runtime.telemetry;

import static java.util.Objects.requireNonNull;

import java.util.EnumMap;
import java.util.HashMap;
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

  void writeMetrics(MetricWriter out) {
    Map<String, Long> ends = new HashMap<>();
    ended.forEach((outcome, count) -> ends.put(outcome.label(), count.sum()));
    ends.values().removeIf(count -> count == 0);
    long totalOpened = opened.sum();
    if (totalOpened > 0) {
      long totalEnded = ends.values().stream().mapToLong(Long::longValue).sum();
      out.gauge(
          "mesh_ingress_streams_open",
          "Number of open streams.",
          Math.max(0, totalOpened - totalEnded));
      out.counters("mesh_ingress_streams", "Number of terminated streams.", "outcome", ends);
      out.counters(
          "mesh_ingress_stream_elements",
          "Number of stream elements sent to clients (`out`) and received from them (`in`).",
          "direction",
          Map.of("out", sent, "in", received));
    }
  }
}
