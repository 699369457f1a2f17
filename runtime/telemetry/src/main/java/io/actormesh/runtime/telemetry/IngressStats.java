package io.actormesh.runtime.telemetry;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * The request counters of an ingress route. Recording is thread-safe, lock-free and
 * allocation-free. Callers should cache this object with the route, and must pair every {@link
 * #recordStart} with exactly one {@link #recordEnd}.
 */
public final class IngressStats {

  private static final int MAX_STATUS = 599;

  private final String route;
  private final LongAdder received = new LongAdder();
  private final AtomicLongArray byStatus = new AtomicLongArray(MAX_STATUS + 1);
  private final LatencyRecorder durations = new LatencyRecorder();
  private final IngressStreamStats streams = new IngressStreamStats();

  IngressStats(String route) {
    this.route = route;
  }

  /** Records the arrival of a request. */
  public void recordStart() {
    received.increment();
  }

  /** Records the completion of a request. The status is 499 if the client canceled the request. */
  public void recordEnd(int status, long nanos) {
    byStatus.getAndIncrement(Math.max(0, Math.min(MAX_STATUS, status)));
    durations.record(nanos);
  }

  /** Returns the total number of requests received. */
  long received() {
    return received.sum();
  }

  /** Returns the stream counters of the route. */
  public IngressStreamStats streams() {
    return streams;
  }

  void writeMetrics(MetricWriter node) {
    MetricWriter out = node.with("route", route);
    LatencyDistribution latency = durations.distribution();
    out.counters(
        "mesh_ingress_requests",
        "Number of completed requests. `status` is 499 if the client canceled the request.",
        "status",
        statuses());
    out.gauge(
        "mesh_ingress_requests_in_flight",
        "Number of requests in flight.",
        Math.max(0, received.sum() - latency.count()));
    out.histogram(
        "mesh_ingress_request_duration_seconds",
        "Time from receiving a request to sending its response, or to the start of a streamed response.",
        latency,
        durations.sumNanos() / 1e9);
    streams.writeMetrics(out);
  }

  private Map<Integer, Long> statuses() {
    Map<Integer, Long> counts = new TreeMap<>();
    for (int status = 0; status < byStatus.length(); status++) {
      long count = byStatus.get(status);
      if (count != 0) {
        counts.put(status, count);
      }
    }
    return counts;
  }
}
