package io.actormesh.runtime.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import io.actormesh.test.GeneratedPage;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.VirtualTime;
import io.actormesh.test.report.MarkdownTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Generates the tables of the metrics reference from the calls to {@link MetricWriter}. The marker
 * of a table lists name prefixes, and a metric belongs to the table with its longest prefix.
 */
class MetricsPageTest {

  private static final Path PAGE = ModuleFiles.path("../../docs/reference/metrics.md");
  private static final Pattern DECLARATION =
      Pattern.compile("\\.(counter|gauge|histogram|info)s?\\(\\s*\"mesh_");

  private record Metric(String name, String type, Set<String> labels, String help) {}

  @Test
  void pageMatchesDeclarations() throws IOException {
    Map<String, Metric> metrics = declarations();
    // The samples have the labels that a writer already has when it is passed to a method.
    SampleMetrics.create(new VirtualTime())
        .writeMetrics(
            new MetricWriter(
                sample ->
                    requireNonNull(metrics.get(sample.name()))
                        .labels()
                        .addAll(sample.labels().keySet()),
                Map.of()));
    List<String> markers = matches("<!-- Generated from (.+)\\. -->", Files.readString(PAGE));
    for (String marker : markers) {
      MarkdownTable table = new MarkdownTable("Metric", "Type", "Labels", "Description");
      for (Metric metric : metrics.values()) {
        if (List.of(marker.split(" ")).contains(longestPrefix(metric, markers))) {
          String labels =
              metric.labels().stream().map(it -> "`" + it + "`").collect(Collectors.joining(", "));
          table.row("`" + metric.name() + "`", metric.type(), labels, metric.help());
        }
      }
      GeneratedPage.check("reference/metrics.md", marker, table.toString());
    }
  }

  @Test
  void pageCoversEveryExportedMetric() throws IOException {
    String page = Files.readString(PAGE);
    List<String> jvmPrefixes = matches("`((?:jvm|process|system)_\\w+)\\*?`", page);
    try (var exporter = new PrometheusExporter(SampleMetrics.create(new VirtualTime()))) {
      assertThat(matches("(?m)^# TYPE (.+)$", exporter.scrape("").text()))
          .filteredOn(metric -> jvmPrefixes.stream().noneMatch(metric::startsWith))
          .allMatch(metric -> page.contains("| `" + metric.replace(" ", "` | ") + " |"));
    }
  }

  private static String longestPrefix(Metric metric, List<String> markers) {
    return markers.stream()
        .flatMap(marker -> Stream.of(marker.split(" ")))
        .filter(metric.name()::startsWith)
        .max(Comparator.comparingInt(String::length))
        .orElseThrow(() -> new AssertionError("No marker has a prefix of " + metric.name()));
  }

  private static Map<String, Metric> declarations() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> modules = Files.list(ModuleFiles.path(".."))) {
      for (Path root :
          modules.map(it -> it.resolve("src/main/java")).filter(Files::exists).toList()) {
        try (Stream<Path> files = Files.walk(root)) {
          for (Path file : files.filter(Files::isRegularFile).toList()) {
            if (DECLARATION.matcher(Files.readString(file)).find()) {
              sources.add(file);
            }
          }
        }
      }
    }
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    try (var files = javac.getStandardFileManager(null, null, UTF_8)) {
      var task =
          javac.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
      Declarations declarations = new Declarations();
      declarations.scan(((JavacTask) task).parse(), null);
      return declarations.metrics;
    }
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static final class Declarations extends TreeScanner<Void, Void> {
    private final Map<String, Metric> metrics = new TreeMap<>();
    private final Map<String, Set<String>> labelsOfVariables = new HashMap<>();

    @Override
    public Void visitVariable(VariableTree variable, Void unused) {
      labelsOfVariables.put(variable.getName().toString(), labels(variable.getInitializer()));
      return super.visitVariable(variable, null);
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
      if (call.getMethodSelect() instanceof MemberSelectTree method
          && method.getIdentifier().toString().matches("counters?|gauges?|histogram|info")
          && literal(call, 0).startsWith("mesh_")) {
        String name = literal(call, 0);
        String help = literal(call, 1);
        Set<String> labels = labels(method.getExpression());
        if (method.getIdentifier().toString().endsWith("s")) {
          labels.add(literal(call, 2));
        }
        Metric metric =
            switch (method.getIdentifier().toString()) {
              case "counter", "counters" -> new Metric(name + "_total", "counter", labels, help);
              case "histogram" -> new Metric(name, "histogram", labels, help);
              case "info" -> new Metric(name + "_info", "gauge", labels, help);
              default -> new Metric(name, "gauge", labels, help);
            };
        assertThat(help).as("help text of %s", name).isNotEmpty();
        assertThat(metrics.put(name, metric)).as("other declaration of %s", name).isNull();
      }
      return super.visitMethodInvocation(call, null);
    }

    private Set<String> labels(@Nullable Tree writer) {
      Set<String> labels = new TreeSet<>();
      if (writer instanceof IdentifierTree variable) {
        labels.addAll(labelsOfVariables.getOrDefault(variable.toString(), Set.of()));
      } else if (writer instanceof MethodInvocationTree call
          && call.getMethodSelect() instanceof MemberSelectTree method
          && method.getIdentifier().contentEquals("with")) {
        labels.addAll(labels(method.getExpression()));
        labels.add(literal(call, 0));
      }
      return labels;
    }

    private static String literal(MethodInvocationTree call, int index) {
      return index < call.getArguments().size()
              && call.getArguments().get(index) instanceof LiteralTree literal
          ? String.valueOf(literal.getValue())
          : "";
    }
  }
}
