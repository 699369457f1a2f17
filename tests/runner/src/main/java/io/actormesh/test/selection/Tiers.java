package io.actormesh.test.selection;

import java.util.Set;

/** The JUnit tags that assign a test to a tier. A test without one is in the quick suite. */
public final class Tiers {

  /** The tag of the slow tests that the gate adds to the quick suite. */
  public static final String EXTENDED = "extended";

  /** The tag of the tests that the full suite adds to the gate. */
  public static final String FULL = "full";

  /** The tag of the long runs and the measurements, which only {@code --soak} runs. */
  public static final String SOAK = "soak";

  private Tiers() {}

  /** Returns the tags of the tests that a suite of {@code ./test} omits. */
  public static Set<String> excludedFrom(String suite) {
    return switch (suite) {
      case "basic" -> Set.of(EXTENDED, FULL, SOAK);
      case "ci" -> Set.of(FULL, SOAK);
      case "all" -> Set.of(SOAK);
      case "soak" -> Set.of();
      default ->
          throw new IllegalArgumentException(
              "Unknown suite: '" + suite + "' (expected: basic, ci, all or soak)");
    };
  }
}
