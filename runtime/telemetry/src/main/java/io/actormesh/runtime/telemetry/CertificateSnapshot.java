package io.actormesh.runtime.telemetry;

import java.time.Instant;

/**
 * A snapshot of the status of a reloadable certificate.
 *
 * @param expiry the expiry time of the certificate in use
 * @param reloads the number of successful reloads since startup
 * @param stale whether the files have changed but could not be loaded, so that the previous
 *     certificate is still in use
 */
public record CertificateSnapshot(Instant expiry, long reloads, boolean stale) {

  /** Writes the metrics of the ingress's certificate. */
  public void writeIngressMetrics(MetricWriter out) {
    out.gauge(
        "mesh_ingress_certificate_expiry_seconds",
        "Unix time at which the ingress certificate expires.",
        expiry.getEpochSecond());
    out.gauge(
        "mesh_ingress_certificate_stale",
        "Whether the certificate files have changed but could not be loaded.",
        stale);
    out.counter(
        "mesh_ingress_certificate_reloads",
        "Number of reloads of the ingress certificate.",
        reloads);
  }
}
