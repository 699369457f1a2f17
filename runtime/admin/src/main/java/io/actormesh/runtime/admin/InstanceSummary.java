package io.actormesh.runtime.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.actormesh.runtime.telemetry.LatencyDistribution;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The statistics of a hosted instance, as returned by the admin API.
 *
 * @param report the statistics that the hosting node reported; the enclosing JSON object names the
 *     instance, and the percentiles replace the histogram
 * @param serviceTimeP50Micros the median service time of recent calls, or null if no call completed
 *     recently
 * @param serviceTimeP99Micros the 99th percentile service time of recent calls, or null if no call
 *     completed recently
 */
record InstanceSummary(
    @JsonUnwrapped @JsonIgnoreProperties({"service", "instance", "recent"}) InstanceReport report,
    @Nullable Double serviceTimeP50Micros,
    @Nullable Double serviceTimeP99Micros) {

  static InstanceSummary of(InstanceReport report) {
    LatencyDistribution recent = LatencyHistograms.merge(List.of(report.recent()));
    return new InstanceSummary(
        report,
        LatencyHistograms.percentile(recent, 0.5),
        LatencyHistograms.percentile(recent, 0.99));
  }
}
