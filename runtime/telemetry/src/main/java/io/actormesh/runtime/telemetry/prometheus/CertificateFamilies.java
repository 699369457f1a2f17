package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.CertificateSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of reloadable certificates. */
final class CertificateFamilies {

  private CertificateFamilies() {}

  /**
   * Returns the metric families of a certificate.
   *
   * @param prefix the prefix of the metric names, such as {@code mesh_ingress}
   * @param kind the kind of certificate, such as {@code ingress}, for use in the help texts
   */
  static List<MetricFamily> of(String prefix, String kind, CertificateSnapshot certificate) {
    Gauge expiry =
        new Gauge(
            prefix + "_certificate_expiry_seconds",
            "Expiry time of the " + kind + " certificate, in seconds since the Unix epoch.");
    expiry.add(Labels.EMPTY, certificate.expiry().getEpochSecond());
    Gauge stale =
        new Gauge(
            prefix + "_certificate_stale",
            "Whether the certificate files have changed but could not be loaded (1) or not (0).");
    stale.add(Labels.EMPTY, certificate.stale() ? 1 : 0);
    Counter reloads =
        new Counter(
            prefix + "_certificate_reloads",
            "Number of times the " + kind + " certificate has been reloaded.");
    reloads.add(Labels.EMPTY, certificate.reloads());
    return List.of(expiry, stale, reloads);
  }
}
