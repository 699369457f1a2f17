package io.actormesh.runtime.telemetry;

import java.util.List;

/**
 * A key for statistics that a component computes on demand, and that both the metrics and the admin
 * API show. A component whose values appear only in the metrics implements {@link Metered} instead.
 *
 * @param <T> the type of the statistics
 * @see MetricSources
 */
public final class MetricSource<T> {

  /** The current load of each instance that this node hosts. */
  public static final MetricSource<List<InstanceLoad>> INSTANCE_LOADS =
      new MetricSource<>(List.of());

  /** The client-side limits and retry budget of each service that this node calls. */
  public static final MetricSource<List<CallerLimitsSnapshot>> CALLERS =
      new MetricSource<>(List.of());

  /** The server-side limits of each service that this node hosts. */
  public static final MetricSource<List<ServedLimitsSnapshot>> SERVER_LIMITS =
      new MetricSource<>(List.of());

  /** This node's share and usage of each cluster-wide quota. */
  public static final MetricSource<List<QuotaSnapshot>> QUOTAS = new MetricSource<>(List.of());

  private final T defaultValue;

  private MetricSource(T defaultValue) {
    this.defaultValue = defaultValue;
  }

  T defaultValue() {
    return defaultValue;
  }
}
