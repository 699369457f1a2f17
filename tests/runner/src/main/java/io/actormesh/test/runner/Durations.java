package io.actormesh.test.runner;

import io.actormesh.test.selection.Tiers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The recorded durations of the slow test classes, which decide the order of the classes and count
 * toward the budget of the gate.
 */
final class Durations {

  static final Path FILE = Path.of("build-config", "test-durations.txt");

  private static final Duration MIN_RECORDED = Duration.ofSeconds(2);

  /** The average duration of the classes that are too fast to be recorded. */
  private static final Duration UNRECORDED = Duration.ofMillis(400);

  private final Map<String, Duration> byLabel;

  private Durations(Map<String, Duration> byLabel) {
    this.byLabel = byLabel;
  }

  /** Parses the durations of complete classes. */
  static Durations parse(List<String> lines) {
    return parse(lines, true);
  }

  /**
   * Parses lines that consist of the label of a class and a number of seconds. If the gate runs
   * only a part of the class, the seconds of that part follow.
   *
   * @param full whether to return the durations of the full suite, or those of the gate
   */
  static Durations parse(List<String> lines, boolean full) {
    Map<String, Duration> byLabel = new TreeMap<>();
    for (String line : lines) {
      String[] fields = line.split(" ", -1);
      if (!line.matches("\\S+( \\d{1,6}){1,2}") || byLabel.containsKey(fields[0])) {
        throw new IllegalArgumentException(
            "Invalid line in %s: '%s' (expected: one line per class, such as router/SubsettingTest 3)"
                .formatted(FILE, line));
      }
      String seconds = fields[full ? 1 : fields.length - 1];
      byLabel.put(fields[0], Duration.ofSeconds(Long.parseLong(seconds)));
    }
    return new Durations(byLabel);
  }

  /**
   * Returns the lines that record the durations of a run. They are scaled so that the classes with
   * a record keep their total, which makes them independent of the machine's speed.
   */
  List<String> format(Map<TestClass, ClassResult> results) {
    double recorded = 1;
    double measured = 1;
    for (var each : results.entrySet()) {
      if (byLabel.containsKey(each.getKey().label())) {
        recorded += expected(each.getKey()).toMillis();
        measured += each.getValue().duration().toMillis();
      }
    }
    Map<String, Long> lines = new TreeMap<>();
    for (var each : results.entrySet()) {
      TestClass test = each.getKey();
      long seconds = Math.round(each.getValue().duration().toMillis() * recorded / measured / 1000);
      if (seconds >= MIN_RECORDED.toSeconds()
          || test.has(Tiers.EXTENDED)
          || test.has(Tiers.FULL)
          || byLabel.containsKey(test.label())) {
        lines.merge(test.label(), Math.max(1, seconds), Math::max);
      }
    }
    return lines.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList();
  }

  Set<String> labels() {
    return byLabel.keySet();
  }

  Duration expected(TestClass test) {
    return of(test.label());
  }

  Duration of(String label) {
    return byLabel.getOrDefault(label, UNRECORDED);
  }
}
