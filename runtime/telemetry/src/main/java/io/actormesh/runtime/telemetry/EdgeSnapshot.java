package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.failure.FailureCode;
import java.util.Collections;
import java.util.Map;

/**
 * A snapshot of the counters of an edge.
 *
 * @param id the identifier of the edge
 * @param started the number of calls that have started since the edge was created
 * @param latency the latency histogram of completed calls, including failed calls
 * @param latencyNanos the total latency of completed calls
 * @param failures the number of failed calls, by failure code
 * @param requestBytes the total size of the encoded requests
 * @param replyBytes the total size of the encoded replies
 * @param streams the counters of the request and reply streams
 * @param recent the rates and latencies of the last 10 to 20 seconds
 */
public record EdgeSnapshot(
    EdgeId id,
    long started,
    LatencyDistribution latency,
    long latencyNanos,
    Map<FailureCode, Long> failures,
    long requestBytes,
    long replyBytes,
    StreamSnapshot streams,
    RecentSnapshot recent) {

  public EdgeSnapshot {
    failures = Collections.unmodifiableMap(failures);
  }

  /** Returns the number of completed calls, including failed calls. */
  public long calls() {
    return latency.count();
  }

  /** Returns the number of failed calls. */
  public long failed() {
    long failed = 0;
    for (long count : failures.values()) {
      failed += count;
    }
    return failed;
  }

  /** Returns the number of calls that have started but not completed. */
  public long inFlight() {
    return Math.max(0, started - calls());
  }
}
