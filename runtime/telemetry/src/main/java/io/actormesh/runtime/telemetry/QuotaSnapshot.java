package io.actormesh.runtime.telemetry;

/**
 * A snapshot of this node's share and usage of a cluster-wide quota.
 *
 * @param service the service whose calls the quota limits
 * @param name the name of the quota, as used in rejection messages
 * @param key the call attribute by which the quota is partitioned, with the full limit applying to
 *     each value; an empty string if all calls share one limit
 * @param rate the cluster-wide limit for each key, in calls per second
 * @param burst the maximum burst size, in calls
 * @param share the rate that is currently allocated to this node, in calls per second, summed over
 *     all keys
 * @param keys the number of recently active keys
 * @param admitted the number of calls that the quota admitted on this node
 * @param refused the number of calls that exceeded the quota on this node, including those admitted
 *     in shadow mode
 */
public record QuotaSnapshot(
    String service,
    String name,
    String key,
    long rate,
    long burst,
    double share,
    int keys,
    long admitted,
    long refused) {

  void writeMetrics(MetricWriter node) {
    MetricWriter out = node.with("service", service).with("limit", name);
    out.gauge(
        "mesh_quota_rate",
        "Cluster-wide limit of the quota for each key, in calls per second.",
        rate);
    out.gauge(
        "mesh_quota_share",
        "This node's share of the quota, in calls per second, summed over all keys.",
        share);
    out.gauge("mesh_quota_keys", "Number of recently active quota keys.", keys);
    out.counter(
        "mesh_quota_admitted",
        "Number of calls that the quota admitted. Another limit may have rejected them afterward.",
        admitted);
    out.counter(
        "mesh_quota_refused",
        "Number of calls that exceeded the quota, including those admitted in shadow mode.",
        refused);
  }
}
