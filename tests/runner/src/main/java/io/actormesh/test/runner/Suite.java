package io.actormesh.test.runner;

import static java.time.Duration.ofMinutes;

import io.actormesh.test.selection.Tiers;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The selection and the limits of one run.
 *
 * @param name the name that {@link Tiers} knows
 * @param full whether the tests use all their seeds, and all modules track every Netty buffer
 * @param budget the time after which the report warns, including the build
 * @param hangTimeout the time after which a JVM is stopped if none of its tests has finished
 * @param seed the seed of a random order, or empty to start the longest classes first
 */
record Suite(
    String name, boolean full, Optional<Duration> budget, Duration hangTimeout, OptionalLong seed) {

  /** Returns the suite of {@code ./test}, or that of one of its options. */
  static Suite named(String name, OptionalLong seed) {
    return switch (name) {
      case "basic" -> new Suite(name, false, Optional.of(ofMinutes(5)), ofMinutes(10), seed);
      case "ci" -> new Suite(name, false, Optional.of(ofMinutes(16)), ofMinutes(15), seed);
      case Tiers.SOAK -> new Suite(name, true, Optional.empty(), Duration.ofHours(4), seed);
      default -> new Suite(name, true, Optional.of(ofMinutes(45)), ofMinutes(30), seed);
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
