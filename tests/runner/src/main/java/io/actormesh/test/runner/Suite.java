package io.actormesh.test.runner;

import static java.time.Duration.ofMinutes;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The selection and the limits of one run.
 *
 * @param full whether the tests use all their seeds, and all modules track every Netty buffer
 * @param budget the time after which the report warns, including the build
 * @param classTimeout the time after which the JVM of a class is stopped
 * @param seed the seed of a random order, or empty to start the longest classes first
 */
record Suite(
    Set<String> excludedTags,
    Gate gate,
    boolean full,
    Optional<Duration> budget,
    Duration classTimeout,
    OptionalLong seed) {

  /** Returns the suite of {@code ./test}, or that of one of its options. */
  static Suite named(String name, Gate gate, OptionalLong seed) {
    return switch (name) {
      case "basic" ->
          new Suite(
              Set.of("soak", TestClass.EXTENDED),
              Gate.EVERYTHING,
              false,
              Optional.of(ofMinutes(4)),
              ofMinutes(10),
              seed);
      case "ci" ->
          new Suite(Set.of("soak"), gate, false, Optional.of(ofMinutes(30)), ofMinutes(30), seed);
      case "all" ->
          new Suite(Set.of("soak"), Gate.EVERYTHING, true, Optional.empty(), ofMinutes(30), seed);
      case "soak" ->
          new Suite(Set.of(), Gate.EVERYTHING, true, Optional.empty(), Duration.ofHours(4), seed);
      default ->
          throw new IllegalArgumentException(
              "Unknown suite: '" + name + "' (expected: basic, ci, all or soak)");
    };
  }

  /** Returns the options that select the size of the tests and the order of their methods. */
  String jvmOptions() {
    String size = "-Dtest.short=" + !full;
    return seed.isEmpty()
        ? size
        : size
            + " -Djunit.jupiter.testmethod.order.default=org.junit.jupiter.api.MethodOrderer$Random"
            + " -Djunit.jupiter.execution.order.random.seed="
            + seed.getAsLong();
  }
}
