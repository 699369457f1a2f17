package io.actormesh.test.selection;

import static java.util.Collections.disjoint;

import java.util.List;
import java.util.Set;

/** The JUnit tags that assign a test to a tier. A test without one is in the quick suite. */
public final class Tiers {

  /** The tag of the slow tests that the gate adds to the quick suite. */
  public static final String EXTENDED = "extended";

  /** The tag of the tests that the full suite adds to the gate. */
  public static final String FULL = "full";

  /**
   * The tag of the tests of packaging and of other people's software, and the name of the suite
   * that consists of them.
   */
  public static final String RELEASE = "release";

  /** The tag of the long runs and the measurements, which only {@code --soak} runs. */
  public static final String SOAK = "soak";

  private Tiers() {}

  /** Returns the tags of the tests that a suite of {@code ./test} omits. */
  public static List<String> excludedFrom(String suite) {
    return switch (suite) {
      case "basic" -> List.of(EXTENDED, FULL, RELEASE, SOAK);
      case "ci" -> List.of(FULL, RELEASE, SOAK);
      case "all" -> List.of(RELEASE, SOAK);
      case RELEASE -> List.of(SOAK);
      case SOAK -> List.of();
      default ->
          throw new IllegalArgumentException(
              "Unknown suite: '" + suite + "' (expected: basic, ci, all, release or soak)");
    };
  }

  /** Returns JUnit's tag expression for the tests of a suite. */
  public static String expression(String suite) {
    StringBuilder expression =
        new StringBuilder(suite.equals(RELEASE) ? RELEASE : "(any()|none())");
    excludedFrom(suite).forEach(tag -> expression.append("&!").append(tag));
    return expression.toString();
  }

  /**
   * Returns whether a suite has to run a class.
   *
   * @param classTags the tags that apply to all tests of the class
   * @param tags the tags that apply to any of its tests
   */
  static boolean includes(String suite, Set<String> classTags, Set<String> tags) {
    return disjoint(classTags, excludedFrom(suite))
        && (!suite.equals(RELEASE) || tags.contains(RELEASE));
  }
}
