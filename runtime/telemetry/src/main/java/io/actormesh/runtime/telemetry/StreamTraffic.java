package io.actormesh.runtime.telemetry;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The counters of the streams that links carry in one direction. Elements are recorded once per
 * frame rather than individually. Recording is thread-safe and lock-free.
 */
public final class StreamTraffic {

  private static final String COMPLETED = "COMPLETED";

  private final LongAdder open = new LongAdder();
  private final LongAdder elements = new LongAdder();
  private final LongAdder bytes = new LongAdder();
  private final ReasonCounters ends = new ReasonCounters();

  StreamTraffic() {}

  /** Records that a stream was opened. */
  public void opened() {
    open.increment();
  }

  /** Records elements that were written or read. */
  public void transferred(int count, long totalBytes) {
    elements.add(count);
    bytes.add(totalBytes);
  }

  /** Records the termination of a stream. The fault is null if the stream completed normally. */
  public void ended(@Nullable Enum<?> fault) {
    open.decrement();
    ends.count(fault == null ? COMPLETED : fault.name());
  }

  void writeMetrics(MetricWriter out) {
    out.gauge(
        "mesh_link_open_streams",
        "Number of open streams between this node and other nodes.",
        open);
    out.counter(
        "mesh_link_stream_elements", "Number of stream elements sent or received.", elements);
    out.counter("mesh_link_stream_bytes", "Total size of stream elements sent or received.", bytes);
    out.counters(
        "mesh_link_stream_ends",
        "Number of terminated streams. `end` is `COMPLETED` or a stream fault.",
        "end",
        ends.sums());
  }
}
