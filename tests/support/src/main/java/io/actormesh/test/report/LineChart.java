package io.actormesh.test.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * An SVG line chart. The same data always produces the same file. The first series is drawn with a
 * thick solid line, on top of the others, so it should be the default algorithm.
 */
public final class LineChart {

  @SuppressWarnings("ArrayRecordComponent") // Series are never compared or hashed.
  private record Series(String name, double[] xs, double[] ys) {}

  // The Okabe-Ito palette, which readers with a color vision deficiency can distinguish.
  private static final List<String> COLORS =
      List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#000", "#56b4e9", "#888");
  private static final List<String> DASHES = List.of("none", "6 3", "2 3", "9 3 2 3");

  private static final int WIDTH = 760;
  private static final int HEIGHT = 340;
  private static final int LEFT = 64;
  private static final int RIGHT = 550;
  private static final int TOP = 40;
  private static final int BOTTOM = 292;

  private final String title;
  private final String xLabel;
  private final String yLabel;
  private final List<Series> series = new ArrayList<>();
  private boolean logarithmicY;

  public LineChart(String title, String xLabel, String yLabel) {
    this.title = title;
    this.xLabel = xLabel;
    this.yLabel = yLabel;
  }

  /** Makes the y-axis logarithmic. By default it is linear and starts at 0. */
  public LineChart logarithmicY() {
    logarithmicY = true;
    return this;
  }

  /** Adds a line. The legend has room for names of about 24 characters. */
  public LineChart series(String name, double[] xs, double[] ys) {
    if (xs.length != ys.length || !Arrays.stream(ys).allMatch(Double::isFinite)) {
      throw new IllegalArgumentException(
          "y values of %s: %s (expected: %d finite numbers)"
              .formatted(name, Arrays.toString(ys), xs.length));
    }
    series.add(new Series(name, xs.clone(), ys.clone()));
    return this;
  }

  /**
   * Writes the chart to {@code <name>.svg} in the directory that the system property {@code
   * tail.charts} names. The default is {@code target/charts}.
   */
  public void write(String name) {
    Path file = Path.of(System.getProperty("tail.charts", "target/charts"), name + ".svg");
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Files.writeString(file, toSvg());
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to write the chart " + file, e);
    }
    System.out.println("\nChart: " + file);
  }

  String toSvg() {
    DoubleSummaryStatistics xs = range(Series::xs);
    DoubleSummaryStatistics ys = range(Series::ys);
    Axis x = Axis.linear(xs.getMin(), xs.getMax());
    Axis y =
        logarithmicY ? Axis.logarithmic(ys.getMin(), ys.getMax()) : Axis.linear(0, ys.getMax());
    StringBuilder svg = new StringBuilder();
    svg.append(
        format(
            "<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' viewBox='0 0 %1$d %2$d'"
                + " font-family='sans-serif' font-size='13' role='img'>\n<title>%s</title>\n",
            WIDTH, HEIGHT, escape(title)));
    // The background is opaque so that the chart is readable on a dark page.
    svg.append("<rect width='100%' height='100%' fill='#fff'/>\n");
    svg.append(text(LEFT, 22, "font-weight='bold'", title));
    appendAxes(svg, x, y);
    for (int i = series.size() - 1; i >= 0; i--) {
      appendSeries(svg, i, x, y);
    }
    return svg.append("</svg>\n").toString();
  }

  private void appendAxes(StringBuilder svg, Axis x, Axis y) {
    for (double tick : y.ticks()) {
      svg.append(format("<path d='M%d %.1fH%d' stroke='#ddd'/>\n", LEFT, y(y, tick), RIGHT));
      svg.append(text(LEFT - 6, y(y, tick) + 4, "text-anchor='end'", Axis.label(tick)));
    }
    for (double tick : x.ticks()) {
      svg.append(text(x(x, tick), BOTTOM + 18, "text-anchor='middle'", Axis.label(tick)));
    }
    svg.append(text((LEFT + RIGHT) / 2.0, HEIGHT - 10, "text-anchor='middle'", xLabel));
    svg.append(
        text(-(TOP + BOTTOM) / 2.0, 16, "text-anchor='middle' transform='rotate(-90)'", yLabel));
  }

  private void appendSeries(StringBuilder svg, int index, Axis x, Axis y) {
    Series line = series.get(index);
    int legendY = TOP + 8 + 22 * index;
    svg.append(format("<path d='M%d %dh30", RIGHT + 16, legendY));
    for (int i = 0; i < line.xs().length; i++) {
      svg.append(format("%s%.1f %.1f", i == 0 ? "M" : "L", x(x, line.xs()[i]), y(y, line.ys()[i])));
    }
    svg.append(
        format(
            "' fill='none' stroke='%s' stroke-width='%d' stroke-dasharray='%s'/>\n",
            COLORS.get(index % COLORS.size()),
            index == 0 ? 3 : 2,
            DASHES.get(index % DASHES.size())));
    svg.append(text(RIGHT + 52, legendY + 4, "text-anchor='start'", line.name()));
  }

  private DoubleSummaryStatistics range(Function<Series, double[]> values) {
    return series.stream().map(values).flatMapToDouble(Arrays::stream).summaryStatistics();
  }

  private static double x(Axis axis, double value) {
    return LEFT + (RIGHT - LEFT) * axis.position(value);
  }

  private static double y(Axis axis, double value) {
    return BOTTOM - (BOTTOM - TOP) * axis.position(value);
  }

  private static String text(double x, double y, String attributes, String content) {
    return format("<text x='%.0f' y='%.0f' %s>%s</text>\n", x, y, attributes, escape(content));
  }

  private static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;");
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static String format(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }
}
