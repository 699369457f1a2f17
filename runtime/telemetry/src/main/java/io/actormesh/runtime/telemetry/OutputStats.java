package io.actormesh.runtime.telemetry;

import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * The counters of an output that exports records, such as spans or access log lines. Thread-safe.
 */
public final class OutputStats {

  private final String name;
  private final LongAdder written = new LongAdder();
  private final LongAdder dropped = new LongAdder();
  private final LongAdder failed = new LongAdder();

  OutputStats(String name) {
    this.name = name;
  }

  /** Counts records that were delivered to the destination. */
  public void written(int records) {
    written.add(records);
  }

  /** Counts a record that was dropped because the destination is too slow and the queue is full. */
  public void dropped() {
    dropped.increment();
  }

  /** Counts records that could not be written to the destination. */
  public void failed(int records) {
    failed.add(records);
  }

  public long written() {
    return written.sum();
  }

  public long drops() {
    return dropped.sum();
  }

  public long failures() {
    return failed.sum();
  }

  void writeMetrics(MetricWriter out) {
    out.with("output", name)
        .counters(
            "mesh_output_records",
            "Number of records of each enabled output, `spans` or `access-log`. `result` is"
                + " `written`, `dropped` (the queue was full) or `failed` (the destination rejected"
                + " the record).",
            "result",
            Map.of("written", written, "dropped", dropped, "failed", failed));
  }
}
