package io.actormesh.runtime.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import io.actormesh.test.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the metrics reference page lists exactly the metrics that a node exports. */
class MetricsPageTest {

  private static final Path PAGE = page();
  private static final Pattern ROW =
      Pattern.compile("^\\| `([a-z0-9_]+)` \\| (counter|gauge|histogram|summary) \\|");
  private static final Pattern TYPE = Pattern.compile("^# TYPE (\\S+) (\\S+)$");

  @Test
  void everyExportedMetricIsDocumentedWithItsType() throws IOException {
    Map<String, String> documented = documented();
    assertThat(exported())
        .isNotEmpty()
        .allSatisfy(
            (name, type) ->
                assertThat(documented).as("docs/reference/metrics.md").containsEntry(name, type));
  }

  @Test
  void everyDocumentedMeshMetricIsExported() throws IOException {
    Map<String, String> exported = exported();
    documented()
        .forEach(
            (name, type) -> {
              if (name.startsWith("mesh_")) {
                assertThat(exported).containsEntry(name, type);
              }
            });
  }

  private static Map<String, String> exported() {
    try (PrometheusExporter exporter =
        new PrometheusExporter(SampleMetrics.create(new VirtualTime()))) {
      return matches(TYPE, exporter.scrape("").text());
    }
  }

  private static Map<String, String> documented() throws IOException {
    return matches(ROW, Files.readString(PAGE));
  }

  private static Map<String, String> matches(Pattern pattern, String text) {
    Map<String, String> types = new TreeMap<>();
    text.lines()
        .map(pattern::matcher)
        .filter(Matcher::find)
        .forEach(match -> types.put(match.group(1), match.group(2)));
    return types;
  }

  /**
   * Returns the path of the page. The working directory is either the module or the project root.
   */
  private static Path page() {
    Path inProject = Path.of("docs", "reference", "metrics.md");
    return Files.exists(inProject) ? inProject : Path.of("../..").resolve(inProject);
  }
}
