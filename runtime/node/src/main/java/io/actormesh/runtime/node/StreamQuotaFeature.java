package io.actormesh.runtime.node;

import io.actormesh.membership.cluster.Membership;
import io.actormesh.runtime.node.StartedParts.StopPhase;
import io.actormesh.runtime.telemetry.MetricSource;
import io.actormesh.runtime.telemetry.StreamQuotaSnapshot;
import io.actormesh.throttle.quota.QuotaNode;
import io.actormesh.throttle.quota.StreamQuota;

/** The cluster-wide quotas of streams. {@link CallFeature} starts the exchange of their shares. */
record StreamQuotaFeature(Membership membership, QuotaNode quotas, StreamThrottles throttles)
    implements Feature {

  @Override
  public void install(FeatureHooks hooks) {
    hooks.started.addSync("stream quotas", StopPhase.CALLER, throttles, StreamThrottles::close);
    var unused = membership.subscribe(throttles::onMembersChanged);
    hooks.warnings(
        "limits",
        () -> quotas.streamQuotas().stream().flatMap(quota -> quota.warnings().stream()).toList());
    hooks.metric(
        MetricSource.STREAM_QUOTAS,
        () -> quotas.streamQuotas().stream().map(StreamQuotaFeature::snapshot).toList());
  }

  private static StreamQuotaSnapshot snapshot(StreamQuota quota) {
    return new StreamQuotaSnapshot(
        quota.name(),
        quota.clusterPerSecond(),
        quota.sharePerSecond(),
        quota.granted(),
        !quota.warnings().isEmpty());
  }
}
