package io.actormesh.runtime.telemetry;

/**
 * The disk usage of uploaded files.
 *
 * @param rejections the number of uploads that did not fit or could not be written
 */
public record SpoolStats(long usedBytes, long maxBytes, long rejections) {

  /** Writes the metrics of the ingress's spool. */
  public void writeMetrics(MetricWriter out) {
    out.gauge("mesh_ingress_spool_used_bytes", "Size of the uploaded files on disk.", usedBytes);
    out.gauge(
        "mesh_ingress_spool_budget_bytes",
        "Disk budget for uploaded files (`ingress.spool.max-size`).",
        maxBytes);
    out.counter(
        "mesh_ingress_spool_rejections",
        "Number of uploads that did not fit in the disk budget or could not be written.",
        rejections);
  }
}
