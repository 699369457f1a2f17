package io.actormesh.runtime.telemetry.prometheus;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Locale;

/**
 * The response to a scrape, in the Prometheus text format or the OpenMetrics format.
 *
 * @param contentType the media type of the text, including the version and the charset
 * @param text the rendered metrics
 */
public record MetricsExposition(String contentType, String text) {

  private static final String PLAIN = "text/plain; version=0.0.4; charset=utf-8";
  private static final String OPEN_METRICS =
      "application/openmetrics-text; version=1.0.0; charset=utf-8";

  public static MetricsExposition of(PrometheusMeterRegistry registry, String accept) {
    boolean openMetrics = accept.toLowerCase(Locale.ROOT).contains("application/openmetrics-text");
    String type = openMetrics ? OPEN_METRICS : PLAIN;
    return new MetricsExposition(type, registry.scrape(type));
  }
}
