package io.actormesh.runtime.telemetry;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A key for statistics that a component computes on demand, for example during a scrape.
 *
 * @param <T> the type of the statistics
 * @see MetricSources
 */
public final class MetricSource<T> {

  /** The current load of each instance that this node hosts. */
  public static final MetricSource<List<InstanceLoad>> INSTANCE_LOADS =
      new MetricSource<>(List.of());

  /** The endpoints that this node has ejected, by service. */
  public static final MetricSource<List<OutlierSnapshot>> OUTLIERS = new MetricSource<>(List.of());

  /** The client-side limits and retry budget of each service that this node calls. */
  public static final MetricSource<List<CallerLimitsSnapshot>> CALLERS =
      new MetricSource<>(List.of());

  /** The client-side limits of each external HTTP service. */
  public static final MetricSource<List<ExternalLimitsSnapshot>> EXTERNAL_SERVICES =
      new MetricSource<>(List.of());

  /** The server-side limits of each service that this node hosts. */
  public static final MetricSource<List<ServedLimitsSnapshot>> SERVER_LIMITS =
      new MetricSource<>(List.of());

  /** The fixed limits of the ingress and their current usage. */
  public static final MetricSource<List<HardLimitUsage>> INGRESS_LIMITS =
      new MetricSource<>(List.of());

  /** The zone, version and labels of each instance that this node hosts. */
  public static final MetricSource<List<InstanceAttributes>> INSTANCE_ATTRIBUTES =
      new MetricSource<>(List.of());

  /** The results of mirrored calls, by service. */
  public static final MetricSource<List<MirrorSnapshot>> MIRRORS = new MetricSource<>(List.of());

  /** The hedging counters, by operation. */
  public static final MetricSource<List<HedgeSnapshot>> HEDGES = new MetricSource<>(List.of());

  /** This node's share and usage of each cluster-wide quota. */
  public static final MetricSource<List<QuotaSnapshot>> QUOTAS = new MetricSource<>(List.of());

  /** This node's share and usage of each quota that streams share. */
  public static final MetricSource<List<StreamQuotaSnapshot>> STREAM_QUOTAS =
      new MetricSource<>(List.of());

  /** The current status of each health check of the hosted services. */
  public static final MetricSource<List<HealthCheckSnapshot>> HEALTH_CHECKS =
      new MetricSource<>(List.of());

  /** The certificate of the ingress. Empty if the ingress does not use TLS. */
  public static final MetricSource<Optional<CertificateSnapshot>> INGRESS_CERTIFICATE =
      new MetricSource<>(Optional.empty());

  /** The certificate that this node presents to its peers. Empty if the mesh does not use TLS. */
  public static final MetricSource<Optional<CertificateSnapshot>> CLUSTER_CERTIFICATE =
      new MetricSource<>(Optional.empty());

  /** The JVM pauses and thread pool delays of this node. */
  public static final MetricSource<VitalsSnapshot> VITALS =
      new MetricSource<>(new VitalsSnapshot(0, Map.of()));

  /** The stuck handlers of this node, by operation. */
  public static final MetricSource<List<StuckHandlerCount>> STUCK_HANDLERS =
      new MetricSource<>(List.of());

  /** The statistics of persistent actors and their database. */
  public static final MetricSource<StateSnapshot> STATE = new MetricSource<>(StateSnapshot.NONE);

  /** The backlogs of the event consumers that this node reports for the whole mesh. */
  public static final MetricSource<List<ConsumerBacklogSnapshot>> CONSUMER_BACKLOGS =
      new MetricSource<>(List.of());

  /** The deliveries of the event consumers that run on this node. */
  public static final MetricSource<List<ConsumerDeliverySnapshot>> CONSUMER_DELIVERIES =
      new MetricSource<>(List.of());

  private final T defaultValue;

  private MetricSource(T defaultValue) {
    this.defaultValue = defaultValue;
  }

  T defaultValue() {
    return defaultValue;
  }
}
