package io.actormesh.test.runner;

import static java.util.Comparator.comparing;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Prints the progress and the summary of a run. Thread-safe. */
final class Report {

  private static final int SLOWEST_CLASSES = 10;
  private static final int MAX_LISTED_FAILURES = 50;

  private final PrintStream out;
  private final Supplier<Duration> elapsed;
  private final List<TestClass> classes;
  private final Map<TestClass, ClassResult> results = new LinkedHashMap<>();
  private final Map<String, Duration> phases = new LinkedHashMap<>();

  /**
   * Creates a report for the given classes.
   *
   * @param elapsed supplies the time since the start of {@code ./test}
   */
  Report(PrintStream out, Supplier<Duration> elapsed, List<TestClass> classes) {
    this.out = out;
    this.elapsed = elapsed;
    this.classes = classes;
  }

  static String format(Duration duration) {
    return "%d:%02d".formatted(duration.toMinutes(), duration.toSecondsPart());
  }

  synchronized void addPhase(String name, Duration duration) {
    phases.put(name, duration);
  }

  /** Records a result. Prints a line for a failed class, and for a module that has finished. */
  synchronized void add(TestClass test, ClassResult result) {
    results.put(test, result);
    if (!result.failures().isEmpty()) {
      out.printf("%6s  FAILED %s%n", format(elapsed.get()), test.label());
    }
    String module = test.module().name();
    List<ClassResult> ofModule = new ArrayList<>();
    for (TestClass each : classes) {
      if (each.module().name().equals(module)) {
        ClassResult finished = results.get(each);
        if (finished == null) {
          return;
        }
        ofModule.add(finished);
      }
    }
    out.printf("%6s  %-20s %s%n", format(elapsed.get()), module, counts(ofModule));
  }

  /** Fails a class that has already finished. */
  synchronized void addFailure(TestClass test, String message) {
    results.computeIfPresent(test, (key, result) -> result.withFailure(message));
  }

  synchronized Map<TestClass, ClassResult> results() {
    return Map.copyOf(results);
  }

  /** Returns whether every class has run, at least one test has passed, and none has failed. */
  synchronized boolean passed() {
    return results.size() == classes.size()
        && results.values().stream().anyMatch(result -> result.passed() > 0)
        && results.values().stream().allMatch(result -> result.failures().isEmpty());
  }

  /** Prints the summary. A run that exceeds its budget gets a warning, but does not fail. */
  synchronized void printSummary(Optional<Duration> budget) {
    printTimes();
    printFailures();
    results.values().stream()
        .flatMap(result -> result.missingPrerequisites().stream())
        .distinct()
        .sorted()
        .forEach(missing -> out.println("Did not run the tests that need " + missing + "."));
    Duration total = elapsed.get();
    budget
        .filter(limit -> total.compareTo(limit) > 0)
        .ifPresent(
            limit ->
                out.printf(
                    "Warning: the run took %s, and its budget is %s on two cores without downloads."
                        + " This does not fail the run.%n",
                    format(total), format(limit)));
    out.printf("The tests %s after %s.%n", passed() ? "passed" : "FAILED", format(total));
    out.println(counts(results.values()));
  }

  private void printTimes() {
    out.printf("%nTime by phase:%n");
    phases.forEach((name, duration) -> out.printf("%6s  %s%n", format(duration), name));
    if (!results.isEmpty()) {
      out.printf("%nSlowest classes:%n");
    }
    results.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(comparing(ClassResult::duration).reversed()))
        .limit(SLOWEST_CLASSES)
        .forEach(
            each ->
                out.printf("%6s  %s%n", format(each.getValue().duration()), each.getKey().label()));
    out.println();
  }

  private void printFailures() {
    results.entrySet().stream()
        .flatMap(
            each ->
                each.getValue().failures().stream()
                    .map(failure -> describe(each.getKey(), failure)))
        .limit(MAX_LISTED_FAILURES)
        .forEach(out::println);
  }

  private static String describe(TestClass test, String failure) {
    return "FAILED %s %s%n  Output and stack trace: %s%n"
        .formatted(test.label(), failure, test.module().outputOf(test.name()));
  }

  private static String counts(Collection<ClassResult> results) {
    return "%d passed, %d failed, %d skipped"
        .formatted(
            results.stream().mapToInt(ClassResult::passed).sum(),
            results.stream().mapToInt(result -> result.failures().size()).sum(),
            results.stream().mapToInt(result -> result.skips().size()).sum());
  }
}
