package io.actormesh.test.runner;

import static java.time.Duration.ofMinutes;

import io.actormesh.test.selection.Tiers;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The selection and the limits of one run.
 *
 * @param full whether the tests use all their seeds, and all modules track every Netty buffer
 * @param budget the time after which the report warns, including the build
 * @param hangTimeout the time after which a JVM is stopped if none of its tests has finished
 * @param seed the seed of a random order, or empty to start the longest classes first
 */
record Suite(
    Set<String> excludedTags,
    boolean full,
    Optional<Duration> budget,
    Duration hangTimeout,
    OptionalLong seed) {

  /** Returns the suite of {@code ./test}, or that of one of its options. */
  static Suite named(String name, OptionalLong seed) {
    Set<String> excluded = Tiers.excludedFrom(name);
    return switch (name) {
      case "basic" -> new Suite(excluded, false, Optional.of(ofMinutes(4)), ofMinutes(10), seed);
      case "ci" -> new Suite(excluded, false, Optional.of(ofMinutes(30)), ofMinutes(30), seed);
      case "all" -> new Suite(excluded, true, Optional.empty(), ofMinutes(30), seed);
      default -> new Suite(excluded, true, Optional.empty(), Duration.ofHours(4), seed);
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
