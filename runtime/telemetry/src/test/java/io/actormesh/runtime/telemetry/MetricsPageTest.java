package io.actormesh.runtime.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import io.actormesh.test.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each metric is declared once, and that the reference lists exactly these metrics. */
class MetricsPageTest {

  private static final Path ROOT = Path.of(Files.exists(Path.of("docs")) ? "." : "../..");

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([a-z0-9_]+)` \\| (counter|gauge|histogram|summary) \\|");
  private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\S+) (\\S+)$");
  private static final Pattern DECLARATION =
      Pattern.compile("\\.(counter|gauge|histogram|info)s?\\(\\s*\"(mesh_\\w+)\",");

  @Test
  void everyExportedMetricIsDocumentedWithItsType() throws IOException {
    try (PrometheusExporter exporter =
        new PrometheusExporter(SampleMetrics.create(new VirtualTime()))) {
      assertThat(documented()).containsAll(namesAndTypes(TYPE, exporter.scrape("").text()));
    }
  }

  @Test
  void everyDocumentedMeshMetricIsDeclaredExactlyOnce() throws IOException {
    List<String> declared = new ArrayList<>();
    for (Path source : sources()) {
      DECLARATION
          .matcher(Files.readString(source))
          .results()
          .forEach(match -> declared.add(exported(match)));
    }

    assertThat(declared)
        .containsExactlyInAnyOrderElementsOf(
            documented().stream().filter(row -> row.startsWith("mesh_")).toList());
  }

  private static String exported(MatchResult declaration) {
    return declaration.group(2)
        + switch (declaration.group(1)) {
          case "counter" -> "_total counter";
          case "info" -> "_info gauge";
          default -> " " + declaration.group(1);
        };
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> modules = Files.list(ROOT.resolve("runtime"))) {
      for (Path folder :
          modules.map(module -> module.resolve("src/main/java")).filter(Files::exists).toList()) {
        try (Stream<Path> files = Files.walk(folder)) {
          files.filter(Files::isRegularFile).forEach(sources::add);
        }
      }
    }
    return sources;
  }

  private static List<String> documented() throws IOException {
    return namesAndTypes(ROW, Files.readString(ROOT.resolve("docs/reference/metrics.md")));
  }

  private static List<String> namesAndTypes(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .results()
        .map(match -> match.group(1) + " " + match.group(2))
        .toList();
  }
}
