package io.actormesh.test.runner;

import static java.util.stream.Collectors.toMap;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The recorded durations of the slow test classes. They only decide the order of the classes, so an
 * outdated or missing value costs time but never changes a result.
 */
final class Durations {

  private static final Duration MIN_RECORDED = Duration.ofSeconds(2);

  /** The average duration of the classes that are too fast to be recorded. */
  private static final Duration UNRECORDED = Duration.ofMillis(400);

  private final Map<String, Duration> byLabel;

  private Durations(Map<String, Duration> byLabel) {
    this.byLabel = byLabel;
  }

  /** Parses lines that consist of the label of a class, a space and a number of seconds. */
  static Durations parse(List<String> lines) {
    Map<String, Duration> byLabel = new TreeMap<>();
    for (String line : lines) {
      if (!line.matches("\\S+ \\d{1,6}")) {
        throw new IllegalArgumentException(
            "Invalid test duration: '" + line + "' (expected: a line such as router/MaglevTest 3)");
      }
      String[] fields = line.split(" ", -1);
      byLabel.put(fields[0], Duration.ofSeconds(Long.parseLong(fields[1])));
    }
    return new Durations(byLabel);
  }

  /** Returns the lines that record the durations of a run. */
  static List<String> format(Map<TestClass, ClassResult> results) {
    Map<String, Long> seconds =
        results.entrySet().stream()
            .filter(each -> each.getValue().duration().compareTo(MIN_RECORDED) >= 0)
            .collect(
                toMap(
                    each -> each.getKey().label(),
                    each -> each.getValue().duration().toSeconds(),
                    Math::max,
                    TreeMap::new));
    return seconds.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList();
  }

  Duration expected(TestClass test) {
    return byLabel.getOrDefault(test.label(), UNRECORDED);
  }
}
