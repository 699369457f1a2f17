package io.actormesh.runtime.telemetry;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The expiry times of the certificates on which this node's ports depend. Thread-safe. */
public final class CertificateExpiries {

  private final Map<String, Supplier<Optional<Instant>>> expiries = new ConcurrentHashMap<>();

  CertificateExpiries() {}

  /**
   * Registers a certificate.
   *
   * @param purpose the name in metrics and findings, such as {@code admin port}
   * @param expiry supplies the current expiry time, which changes when the file is reloaded
   */
  public void add(String purpose, Supplier<Optional<Instant>> expiry) {
    expiries.put(purpose, expiry);
  }

  /** Returns the current expiry times by purpose. */
  public Map<String, Instant> expiries() {
    Map<String, Instant> current = new TreeMap<>();
    expiries.forEach(
        (purpose, expiry) -> expiry.get().ifPresent(time -> current.put(purpose, time)));
    return current;
  }

  void writeMetrics(MetricWriter out) {
    expiries()
        .forEach(
            (purpose, expiry) ->
                out.with("certificate", purpose)
                    .gauge(
                        "mesh_certificate_expiry_seconds",
                        "Unix time at which a certificate expires: `cluster and link`, `cluster CA`,"
                            + " `ingress`, `admin port` or `<cluster> client CA`.",
                        expiry.getEpochSecond()));
  }
}
