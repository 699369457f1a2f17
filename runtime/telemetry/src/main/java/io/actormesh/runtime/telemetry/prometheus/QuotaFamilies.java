package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.QuotaSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of cluster-wide quotas. */
final class QuotaFamilies {

  private QuotaFamilies() {}

  static List<MetricFamily> of(List<QuotaSnapshot> quotas) {
    Gauge rate =
        new Gauge(
            "mesh_quota_rate",
            "Cluster-wide limit of the quota for each key, in calls per second.");
    Gauge share =
        new Gauge(
            "mesh_quota_share", "Share of the quota allocated to this node, in calls per second.");
    Gauge keys = new Gauge("mesh_quota_keys", "Number of recently active quota keys.");
    Counter admitted = new Counter("mesh_quota_admitted", "Number of calls admitted by the quota.");
    Counter rejected =
        new Counter("mesh_quota_refused", "Number of calls that exceeded the quota.");
    for (QuotaSnapshot quota : quotas) {
      Labels labels = Labels.of("service", quota.service(), "limit", quota.name());
      rate.add(labels, quota.rate());
      share.add(labels, quota.share());
      keys.add(labels, quota.keys());
      admitted.add(labels, quota.admitted());
      rejected.add(labels, quota.refused());
    }
    return List.of(rate, share, keys, admitted, rejected);
  }
}
