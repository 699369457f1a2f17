package io.actormesh.test.runner;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The selection and the limits of one run.
 *
 * @param budget the time after which the report warns, including the build
 * @param classTimeout the time after which the JVM of a class is stopped
 * @param seed the seed of a random order, or empty to start the longest classes first
 */
record Suite(
    Set<String> excludedTags, Optional<Duration> budget, Duration classTimeout, OptionalLong seed) {

  /** Returns the suite of {@code ./test}, {@code ./test --all} or {@code ./test --soak}. */
  static Suite named(String name, OptionalLong seed) {
    return switch (name) {
      case "basic" ->
          new Suite(
              Set.of("soak", "extended"),
              Optional.of(Duration.ofSeconds(210)),
              Duration.ofMinutes(10),
              seed);
      case "all" ->
          new Suite(
              Set.of("soak"), Optional.of(Duration.ofMinutes(30)), Duration.ofMinutes(30), seed);
      case "soak" -> new Suite(Set.of(), Optional.empty(), Duration.ofHours(4), seed);
      default ->
          throw new IllegalArgumentException(
              "Unknown suite: '" + name + "' (expected: basic, all or soak)");
    };
  }

  /**
   * Returns the options that put the methods of each class in a random order, if there is a seed.
   */
  String jvmOptions() {
    return seed.isEmpty()
        ? ""
        : "-Djunit.jupiter.testmethod.order.default=org.junit.jupiter.api.MethodOrderer$Random"
            + " -Djunit.jupiter.execution.order.random.seed="
            + seed.getAsLong();
  }
}
