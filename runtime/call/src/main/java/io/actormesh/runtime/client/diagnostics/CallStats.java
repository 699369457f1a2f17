package io.actormesh.runtime.client.diagnostics;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.EdgeStats;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** A cache of the counters for the calls to one operation, keyed by caller and endpoint. */
public final class CallStats {

  private record Edge(String caller, String endpoint) {}

  private final CallMetrics metrics;
  private final String service;
  private final String operation;
  private final ConcurrentMap<Edge, EdgeStats> edges = new ConcurrentHashMap<>();

  public CallStats(CallMetrics metrics, String service, String operation) {
    this.metrics = metrics;
    this.service = service;
    this.operation = operation;
  }

  public EdgeStats edge(String caller, String endpoint) {
    Edge key = new Edge(caller, endpoint);
    EdgeStats cached = edges.get(key);
    return cached == null ? edges.computeIfAbsent(key, this::register) : cached;
  }

  /** Counts a call that has failed and will not be retried. */
  public void recordFailure(String caller, FailureCode code) {
    metrics.failedCalls().record(caller, service, code.code());
  }

  /**
   * Clears the cached statistics of caller-endpoint pairs, so that the entries of removed callers
   * and endpoints can be garbage collected.
   */
  public void clearEdgeCache() {
    edges.clear();
  }

  private EdgeStats register(Edge edge) {
    return metrics.edge(edge.caller(), service, operation, edge.endpoint());
  }
}
