package io.actormesh.test.runner;

import static io.actormesh.test.runner.TestClass.SHARES_MESH;
import static java.util.Comparator.comparing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Hands out test classes to lanes, each of which runs one class at a time. A lane keeps its JVM
 * while that JVM has classes left, and then switches to the JVM with the most work. Thread-safe.
 */
final class Schedule {

  /** The time that a new JVM needs to load and compile the libraries. */
  private static final Duration WARM_UP = Duration.ofSeconds(20);

  private final List<TestClass> pending;
  private final Durations durations;

  /** The number of lanes that use each JVM, by its name. */
  private final Map<String, Integer> lanes = new HashMap<>();

  /** Creates a schedule in which the classes of each JVM start in the given order. */
  Schedule(List<TestClass> classes, Durations durations) {
    this.pending = new ArrayList<>(classes);
    this.durations = durations;
  }

  static Schedule longestFirst(List<TestClass> classes, Durations durations) {
    return new Schedule(
        classes.stream().sorted(comparing(durations::expected).reversed()).toList(), durations);
  }

  /**
   * Returns the next classes for a lane, or none if the lane should end. The result is a single
   * class, or all classes that share a mesh.
   *
   * @param previous the JVM of the lane's previous class, or null for its first class
   */
  synchronized List<TestClass> next(@Nullable TestJvm previous) {
    Optional<TestClass> first = Optional.empty();
    if (previous != null) {
      lanes.merge(previous.name(), -1, Integer::sum);
      first = firstOf(previous.name());
    }
    return first.or(() -> busiestJvm().flatMap(this::firstOf)).map(this::take).orElse(List.of());
  }

  private List<TestClass> take(TestClass first) {
    List<TestClass> batch =
        first.has(SHARES_MESH)
            ? pending.stream()
                .filter(test -> test.has(SHARES_MESH) && test.jvm().equals(first.jvm()))
                .toList()
            : List.of(first);
    pending.removeAll(batch);
    lanes.merge(first.jvm().name(), 1, Integer::sum);
    return batch;
  }

  private Optional<TestClass> firstOf(String jvm) {
    return pending.stream().filter(test -> test.jvm().name().equals(jvm)).findFirst();
  }

  /**
   * Prefers a JVM without a lane, so that the run ends with short classes in warm JVMs. Skips a JVM
   * whose current lanes would finish before another process has warmed up.
   */
  private Optional<String> busiestJvm() {
    Map<String, Duration> work = new HashMap<>();
    pending.forEach(
        test -> work.merge(test.jvm().name(), durations.expected(test), Duration::plus));
    return work.entrySet().stream()
        .filter(jvm -> jvm.getValue().compareTo(WARM_UP.multipliedBy(lanesOf(jvm.getKey()))) >= 0)
        .max(
            comparing((Map.Entry<String, Duration> jvm) -> lanesOf(jvm.getKey()) == 0)
                .thenComparing(jvm -> jvm.getValue().dividedBy(lanesOf(jvm.getKey()) + 1L)))
        .map(Map.Entry::getKey);
  }

  private int lanesOf(String jvm) {
    return lanes.getOrDefault(jvm, 0);
  }
}
