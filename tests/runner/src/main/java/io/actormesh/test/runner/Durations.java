package io.actormesh.test.runner;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The recorded durations of the slow test classes in one suite, which decide the order of the
 * classes and count toward the budget of the gate. Each line of the file has the label of a class
 * and its seconds in each suite, as in {@code router/SubsettingTest all=60 ci=8}.
 */
final class Durations {

  static final Path FILE = Path.of("build-config", "test-durations.txt");

  private static final Pattern LINE = Pattern.compile("\\S+( [a-z]+=\\d{1,6})+");

  /** The average duration of the classes that are too fast to be recorded. */
  private static final Duration UNRECORDED = Duration.ofMillis(400);

  private static final long MIN_RECORDED_SECONDS = 2;

  /** Shorter classes do not show a machine's speed, because they depend on the JVM's warm-up. */
  private static final long MIN_COMPARED_SECONDS = 5;

  /** With fewer classes, one that has changed could be the median. */
  private static final int MIN_COMPARED_CLASSES = 10;

  private final String suite;

  /** The seconds by label and suite. */
  private final Map<String, Map<String, Long>> records;

  private Durations(String suite, Map<String, Map<String, Long>> records) {
    this.suite = suite;
    this.records = records;
  }

  static Durations parse(List<String> lines, String suite) {
    Map<String, Map<String, Long>> records = new TreeMap<>();
    for (String line : lines) {
      String[] fields = line.split("[ =]", -1);
      Map<String, Long> bySuite = new TreeMap<>();
      if (!LINE.matcher(line).matches() || records.put(fields[0], bySuite) != null) {
        throw new IllegalArgumentException(
            "Invalid line in %s: '%s' (expected: one line per class, such as router/SubsettingTest all=60 ci=8)"
                .formatted(FILE, line));
      }
      for (int field = 1; field < fields.length; field += 2) {
        bySuite.put(fields[field], Long.parseLong(fields[field + 1]));
      }
    }
    return new Durations(suite, records);
  }

  /**
   * Returns the lines of the file with this suite's new measurements. They are scaled by the median
   * ratio of recorded to measured time, which makes them independent of the machine's speed.
   *
   * @param measured the durations of the classes that have passed, by label
   * @param tagged the classes that have slow tests, which are recorded even if they are fast
   * @param existing the classes of the repository; the records of all others are dropped
   */
  List<String> update(Map<String, Duration> measured, Set<String> tagged, Set<String> existing) {
    Map<String, Map<String, Long>> updated = new TreeMap<>();
    records.forEach((label, bySuite) -> updated.put(label, new TreeMap<>(bySuite)));
    updated.keySet().retainAll(existing);
    double scale = scale(measured);
    measured.forEach(
        (label, duration) -> {
          long seconds = Math.round(duration.toMillis() * scale / 1000);
          Map<String, Long> bySuite = updated.computeIfAbsent(label, key -> new TreeMap<>());
          bySuite.remove(suite);
          if (seconds >= MIN_RECORDED_SECONDS || tagged.contains(label)) {
            bySuite.put(suite, Math.max(1, seconds));
          }
        });
    updated.values().removeIf(Map::isEmpty);
    return updated.entrySet().stream().map(each -> line(each.getKey(), each.getValue())).toList();
  }

  private double scale(Map<String, Duration> measured) {
    double[] ratios =
        measured.entrySet().stream()
            .filter(each -> of(each.getKey()).toSeconds() >= MIN_COMPARED_SECONDS)
            .mapToDouble(each -> (double) of(each.getKey()).toNanos() / each.getValue().toNanos())
            .sorted()
            .toArray();
    return ratios.length < MIN_COMPARED_CLASSES ? 1 : ratios[ratios.length / 2];
  }

  private static String line(String label, Map<String, Long> bySuite) {
    return bySuite.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .collect(joining(" ", label + " ", ""));
  }

  boolean has(String label) {
    return records.getOrDefault(label, Map.of()).containsKey(suite);
  }

  Duration expected(TestClass test) {
    return of(test.label());
  }

  Duration of(String label) {
    Long seconds = records.getOrDefault(label, Map.of()).get(suite);
    return seconds == null ? UNRECORDED : Duration.ofSeconds(seconds);
  }
}
