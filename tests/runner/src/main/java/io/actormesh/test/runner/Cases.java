package io.actormesh.test.runner;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The slow tests of one class that a run includes. The tests of the quick suite always run.
 *
 * @param names method names, or {@code *} for all. A name such as {@code exits[1,3]} selects
 *     invocations of a parameterized test, counted from 1
 */
record Cases(List<String> names) {

  private static final Pattern NAME = Pattern.compile("\\*|\\w+(\\[[1-9]\\d?(,[1-9]\\d?)*])?");

  static final Cases ALL = new Cases(List.of("*"));

  Cases {
    for (String name : names) {
      if (!NAME.matcher(name).matches() || (name.equals("*") && names.size() > 1)) {
        throw new IllegalArgumentException(
            "Invalid test case: '" + name + "' (expected: method, method[1,3], or * alone)");
      }
    }
  }

  /** Parses names that are separated by whitespace. */
  static Cases parse(String text) {
    return new Cases(text.isBlank() ? List.of() : List.of(text.strip().split("\\s+", -1)));
  }

  String format() {
    return String.join(" ", names);
  }

  /** Returns the numbers of the selected invocations by method. An empty list selects all. */
  Map<String, List<String>> invocations() {
    Map<String, List<String>> byMethod = new LinkedHashMap<>();
    for (String name : names) {
      List<String> parts = Pattern.compile("\\W").splitAsStream(name).toList();
      if (!parts.isEmpty()) {
        byMethod.put(parts.get(0), parts.subList(1, parts.size()));
      }
    }
    return byMethod;
  }
}
