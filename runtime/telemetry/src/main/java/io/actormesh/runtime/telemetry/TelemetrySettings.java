package io.actormesh.runtime.telemetry;

import java.time.Duration;

/**
 * The settings that limit the memory usage of metrics.
 *
 * @param maxEdges the maximum number of combinations of caller, operation and endpoint that this
 *     node tracks separately; at least 1. Additional combinations share the endpoint label {@code
 *     other}
 * @param retention how long the metrics of an endpoint, instance or link are retained after it has
 *     been removed
 */
public record TelemetrySettings(int maxEdges, Duration retention) {

  /** The default settings: at most 2,000 edges and a retention period of five minutes. */
  public static final TelemetrySettings DEFAULTS =
      new TelemetrySettings(2000, Duration.ofMinutes(5));

  public TelemetrySettings {
    require(maxEdges >= 1, "maxEdges: " + maxEdges + " (expected: >= 1)");
    require(!retention.isNegative(), "retention: " + retention + " (expected: >= 0)");
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
