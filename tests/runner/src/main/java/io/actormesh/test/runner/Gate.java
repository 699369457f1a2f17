package io.actormesh.test.runner;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fixed selection of {@code ./test --ci}. A class without an entry runs completely. */
record Gate(Map<String, Gate.Entry> entries) {

  /** The file that has the entries and describes their syntax. */
  static final Path FILE = Path.of("build-config", "gate.txt");

  static final Gate EVERYTHING = new Gate(Map.of());

  private static final Pattern ENTRY = Pattern.compile("(\\S+/\\w+) (\\d{1,6})( .*|)");

  /** The part of a class that the gate runs, and the recorded duration of that part. */
  record Entry(Duration duration, Cases cases) {}

  static Gate parse(String text) {
    Map<String, Entry> entries = new TreeMap<>();
    String joined = text.replaceAll("#.*", "").replaceAll("\\R[ \\t]+", " ");
    for (String line : joined.lines().filter(each -> !each.isBlank()).toList()) {
      Matcher fields = ENTRY.matcher(line);
      if (!fields.matches() || entries.containsKey(fields.group(1))) {
        throw new IllegalArgumentException(
            "Invalid entry in %s: '%s' (expected: one entry per class, such as router/MaglevTest 3 spreadsKeys)"
                .formatted(FILE, line));
      }
      Duration duration = Duration.ofSeconds(Long.parseLong(fields.group(2)));
      entries.put(fields.group(1), new Entry(duration, Cases.parse(fields.group(3))));
    }
    return new Gate(entries);
  }

  Cases casesOf(String label) {
    Entry entry = entries.get(label);
    return entry == null ? Cases.ALL : entry.cases();
  }

  /** Returns whether any test of a class can be part of the gate. */
  boolean includes(TestClass test) {
    return !test.has(TestClass.EXTENDED) || !casesOf(test.label()).names().isEmpty();
  }
}
