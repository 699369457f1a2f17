package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.failure.FailureCode;
import java.util.Collections;
import java.util.HashMap;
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

  void writeMetrics(MetricWriter node) {
    MetricWriter out =
        node.with("caller", id.caller())
            .with("service", id.service())
            .with("operation", id.operation())
            .with("endpoint", id.endpoint());
    Map<String, Long> outcomes = new HashMap<>(Map.of("OK", calls() - failed()));
    failures.forEach((code, count) -> outcomes.put(code.code(), count));
    out.counters(
        "mesh_calls",
        "Number of completed attempts. `outcome` is `OK` or an error code.",
        "outcome",
        outcomes);
    out.histogram(
        "mesh_call_duration_seconds",
        "Time from the selection of the endpoint to the completion of the call, including failed calls.",
        latency,
        latencyNanos / 1e9);
    out.gauge("mesh_calls_in_flight", "Number of calls in flight.", inFlight());
    out.counter(
        "mesh_call_request_bytes",
        "Total size of encoded requests. Calls within one process are not encoded.",
        requestBytes);
    out.counter("mesh_call_reply_bytes", "Total size of encoded replies.", replyBytes);
    if (streams.opened() > 0) {
      out.gauge(
          "mesh_call_streams_open",
          "Number of open request and reply streams, which the load balancer does not count as load.",
          streams.open());
      out.counters(
          "mesh_call_streams",
          "Number of terminated streams. `outcome` is `OK` or an error code, which is"
              + " `MESH-CANCELLED` if the reader canceled.",
          "outcome",
          streams.ended());
      out.counter(
          "mesh_call_stream_elements",
          "Number of stream elements sent and received.",
          streams.elements());
    }
  }
}
