package io.actormesh.runtime.node.feature;

import io.actormesh.membership.cluster.Membership;
import io.actormesh.runtime.node.client.StreamThrottles;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.process.StartedParts.StopPhase;
import io.actormesh.runtime.telemetry.MetricWriter;
import io.actormesh.throttle.quota.QuotaNode;
import io.actormesh.throttle.quota.StreamQuota;

/** The cluster-wide quotas of streams. {@link CallFeature} starts the exchange of their shares. */
record StreamQuotaFeature(Membership membership, QuotaNode quotas, StreamThrottles throttles)
    implements Feature {

  @Override
  public void install(FeatureHooks hooks) {
    hooks.started.addSync("stream quotas", StopPhase.CALLER, throttles, StreamThrottles::close);
    // A removed node remains among its own peers, and completes its calls with a minority's share.
    var unused = membership.subscribe(view -> throttles.onMembersChanged(membership.peers()));
    hooks.warnings(
        "limits",
        () -> quotas.streamQuotas().stream().flatMap(quota -> quota.warnings().stream()).toList());
    hooks.metrics(out -> quotas.streamQuotas().forEach(quota -> writeMetrics(quota, out)));
  }

  private static void writeMetrics(StreamQuota quota, MetricWriter node) {
    MetricWriter out = node.with("limit", quota.name());
    out.gauge(
        "mesh_stream_quota_rate",
        "Cluster-wide limit in effect, in permits per second.",
        quota.clusterPerSecond());
    out.gauge(
        "mesh_stream_quota_share",
        "This node's share of the quota, in permits per second. An idle node reports its equal share.",
        quota.sharePerSecond());
    out.counter(
        "mesh_stream_quota_permits",
        "Number of permits granted on this node, which is the total cost of the elements.",
        quota.granted());
    out.gauge(
        "mesh_stream_quota_conflict",
        "Whether another node declares a different rate or burst.",
        !quota.warnings().isEmpty());
  }
}
