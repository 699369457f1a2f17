package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.CallMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

/** Exports the metrics of a node and its JVM in the Prometheus formats. Thread-safe. */
public final class PrometheusExporter implements AutoCloseable {

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmMetrics jvm = new JvmMetrics(registry);

  /** Creates an exporter for {@code metrics} and starts observing the JVM. */
  public PrometheusExporter(CallMetrics metrics) {
    registry.getPrometheusRegistry().register(new MeshCollector(metrics));
  }

  /**
   * Returns the current values of all metrics.
   *
   * @param accept the scraper's {@code Accept} header, or an empty string for the text format
   */
  public MetricsExposition scrape(String accept) {
    return MetricsExposition.of(registry, accept);
  }

  @Override
  public void close() {
    jvm.close();
    registry.close();
  }
}
