package io.actormesh.runtime.tracing;

import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Suppresses the repeated error logs of OpenTelemetry's exporters; {@link SpanExport} logs only the
 * start and end of an outage instead. A log level that the application has set is left unchanged.
 */
final class ExporterLog {

  /**
   * A strong reference to the logger. The JDK references loggers weakly, so the configured level
   * would otherwise be lost on garbage collection.
   */
  private static final Logger EXPORTERS = Logger.getLogger("io.opentelemetry.exporter");

  private ExporterLog() {}

  static void silence() {
    if (EXPORTERS.getLevel() == null) {
      EXPORTERS.setLevel(Level.OFF);
    }
  }
}
