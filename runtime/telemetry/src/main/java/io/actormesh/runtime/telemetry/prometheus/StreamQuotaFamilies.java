package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.StreamQuotaSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of the quotas that streams share. */
final class StreamQuotaFamilies {

  private StreamQuotaFamilies() {}

  static List<MetricFamily> of(List<StreamQuotaSnapshot> quotas) {
    Gauge rate =
        new Gauge("mesh_stream_quota_rate", "Cluster-wide limit in effect, in permits per second.");
    Gauge share =
        new Gauge(
            "mesh_stream_quota_share",
            "Share of the quota allocated to this node, in permits per second.");
    Counter permits =
        new Counter("mesh_stream_quota_permits", "Number of permits granted on this node.");
    Gauge conflict =
        new Gauge(
            "mesh_stream_quota_conflict",
            "1 while another node declares a different rate or burst.");
    for (StreamQuotaSnapshot quota : quotas) {
      Labels labels = Labels.of("limit", quota.name());
      rate.add(labels, quota.rate());
      share.add(labels, quota.share());
      permits.add(labels, quota.permits());
      conflict.add(labels, quota.conflict() ? 1 : 0);
    }
    return List.of(rate, share, permits, conflict);
  }
}
