package io.actormesh.runtime.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.telemetry.prometheus.MetricsExposition;
import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.VirtualTime;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Needs("promtool")
class PrometheusTest {

  private final CallMetrics metrics = SampleMetrics.create(new VirtualTime());
  private final PrometheusExporter exporter = new PrometheusExporter(metrics);

  @AfterEach
  void close() {
    exporter.close();
  }

  @Test
  void exportsCallsByOutcome() {
    assertThat(lines())
        .contains(
            "mesh_calls_total{caller=\"cart\",endpoint=\"n1/0\",operation=\"reserve\",outcome=\"OK\",service=\"stock\"}"
                + " 1.0",
            "mesh_calls_total{caller=\"cart\",endpoint=\"n1/0\",operation=\"reserve\",outcome=\"MESH-DEADLINE\",service=\"stock\"}"
                + " 1.0",
            "mesh_calls_in_flight{caller=\"cart\",endpoint=\"n1/0\",operation=\"reserve\",service=\"stock\"}"
                + " 1.0");
  }

  @Test
  void exportsLimitsWithUsage() {
    assertThat(lines())
        .contains(
            "mesh_instance_bound{instance_id=\"0\",limit=\"throttle.queue\",service=\"stock\"}"
                + " 1024.0",
            "mesh_instance_bound_used{instance_id=\"0\",limit=\"throttle.queue\",service=\"stock\"}"
                + " 3.0",
            "mesh_caller_limit{limit=\"throttle.rate\",service=\"stock\"} 100.0");
  }

  @Test
  void histogramBucketsAreCumulativeWithInclusiveBounds() {
    String labels =
        "{caller=\"cart\",endpoint=\"n1/0\",operation=\"reserve\",service=\"stock\",le=\"";
    String name = "mesh_call_duration_seconds_bucket";
    assertThat(lines())
        .contains(
            name + labels + "5.12E-4\"} 0",
            name + labels + "0.001024\"} 1",
            name + labels + "16.777216\"} 2",
            name + labels + "+Inf\"} 2");
  }

  @Test
  void exportsOneSeriesPerLinkState() {
    assertThat(lines())
        .contains(
            "mesh_link_state{peer=\"n2\",state=\"UP\"} 1.0",
            "mesh_link_state{peer=\"n2\",state=\"CONNECTING\"} 0.0");
  }

  @Test
  void negotiatesOpenMetricsFormat() {
    MetricsExposition exposition =
        exporter.scrape("application/openmetrics-text;version=1.0.0;q=0.6,text/plain;q=0.3");
    assertThat(exposition.contentType()).startsWith("application/openmetrics-text");
    assertThat(exposition.text()).endsWith("# EOF\n");
  }

  @Test
  @Tag("extended")
  void metricsPassPromtoolLint() {
    Optional<Path> program = InstalledServers.findExecutable("promtool", "prometheus/usr/bin");
    Prerequisites.require(program.isPresent(), "promtool");
    Program promtool =
        Program.of(program.orElseThrow(), "check", "metrics").input(exporter.scrape("").text());

    assertThat(promtool.run().assertSuccess()).isEmpty();
  }

  private Iterable<String> lines() {
    return exporter.scrape("").text().lines().toList();
  }
}
