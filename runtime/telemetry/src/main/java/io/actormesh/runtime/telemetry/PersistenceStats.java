package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Counts the writes and recoveries of a service's persistent actors on this node. Thread-safe. */
public final class PersistenceStats {

  /** The duration above which a write is considered slow. */
  public static final Duration SLOW_WRITE_THRESHOLD = Duration.ofSeconds(1);

  /** How long a slow write or a failure counts as recent. */
  public static final Duration RECENT_PERIOD = Duration.ofMinutes(1);

  /**
   * The totals of either writes or recoveries.
   *
   * @param nanos the total duration of the successful operations
   */
  public record Totals(long succeeded, long failed, long nanos, boolean recentlyFailed) {

    private Map<String, Long> byResult() {
      return Map.of("success", succeeded, "failure", failed);
    }
  }

  /** A snapshot of the counters of a service. */
  public record Snapshot(String service, Totals writes, Totals recoveries, boolean recentlySlow)
      implements Metered {

    @Override
    public void writeMetrics(MetricWriter node) {
      MetricWriter out = node.with("service", service);
      out.counters(
          "mesh_state_writes",
          "Number of writes by persistent actors, each including the snapshot that it"
              + " triggers. `result` is `success` or `failure`.",
          "result",
          writes.byResult());
      out.counter(
          "mesh_state_write_seconds", "Time spent in successful writes.", writes.nanos() / 1e9);
      out.counters(
          "mesh_state_recoveries",
          "Number of recoveries of persistent actors. `result` is `success` or `failure`.",
          "result",
          recoveries.byResult());
      out.counter(
          "mesh_state_recovery_seconds",
          "Time spent in successful recoveries.",
          recoveries.nanos() / 1e9);
    }
  }

  private final String service;
  private final Ticker ticker;
  private final Counters writes;
  private final Counters recoveries;
  private volatile long slowUntilNanos;

  public PersistenceStats(String service, Ticker ticker) {
    this.service = service;
    this.ticker = ticker;
    this.slowUntilNanos = ticker.nowNanos();
    this.writes = new Counters(slowUntilNanos);
    this.recoveries = new Counters(slowUntilNanos);
  }

  /** Records the completion of a write. */
  public void written(long startNanos, long endNanos, boolean succeeded) {
    writes.record(startNanos, endNanos, succeeded);
    if (endNanos - startNanos > SLOW_WRITE_THRESHOLD.toNanos()) {
      slowUntilNanos = endNanos + RECENT_PERIOD.toNanos();
    }
  }

  /** Records the completion of a recovery. */
  public void recovered(long startNanos, long endNanos, boolean succeeded) {
    recoveries.record(startNanos, endNanos, succeeded);
  }

  public Snapshot snapshot() {
    long now = ticker.nowNanos();
    return new Snapshot(
        service, writes.totals(now), recoveries.totals(now), now - slowUntilNanos < 0);
  }

  private static final class Counters {

    private final LongAdder succeeded = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder nanos = new LongAdder();
    private volatile long failingUntilNanos;

    Counters(long nowNanos) {
      failingUntilNanos = nowNanos;
    }

    void record(long startNanos, long endNanos, boolean success) {
      if (success) {
        succeeded.increment();
        nanos.add(endNanos - startNanos);
      } else {
        failed.increment();
        failingUntilNanos = endNanos + RECENT_PERIOD.toNanos();
      }
    }

    Totals totals(long nowNanos) {
      return new Totals(
          succeeded.sum(), failed.sum(), nanos.sum(), nowNanos - failingUntilNanos < 0);
    }
  }
}
