package io.actormesh.it.checker;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.DynamicTest;

/** The verdicts of a run. Each becomes a test, so that no failure hides another. Thread-safe. */
public final class Verdicts {

  private static final int MAX_LISTED_VIOLATIONS = 10;

  private final Map<String, Optional<Throwable>> verdicts = new ConcurrentSkipListMap<>();

  /** Runs a verifier that returns the violations of a guarantee. */
  public void verify(String guarantee, Callable<List<?>> verifier) {
    check(
        guarantee,
        () -> {
          List<?> violations = verifier.call();
          if (!violations.isEmpty()) {
            List<?> first = violations.stream().limit(MAX_LISTED_VIOLATIONS).toList();
            throw new AssertionError(violations.size() + " violations: " + first);
          }
        });
  }

  /** Runs assertions. If a name is used repeatedly, its first failure is the verdict. */
  public void check(String guarantee, Run.Action assertions) {
    try {
      assertions.run();
      verdicts.putIfAbsent(guarantee, Optional.empty());
    } catch (Exception | AssertionError failure) {
      System.out.println("Checker, FAILED: " + guarantee + ": " + failure);
      verdicts.merge(guarantee, Optional.of(failure), (first, next) -> first.or(() -> next));
    }
  }

  boolean hasFailed(String guarantee) {
    return verdicts.getOrDefault(guarantee, Optional.empty()).isPresent();
  }

  boolean hasFailures() {
    return verdicts.values().stream().anyMatch(Optional::isPresent);
  }

  /** Returns a test for each verdict, whose failure names the schedule that repeats it. */
  List<DynamicTest> tests(Schedule schedule) {
    return verdicts.entrySet().stream()
        .map(
            verdict ->
                dynamicTest(
                    verdict.getKey(),
                    () -> {
                      if (verdict.getValue().isPresent()) {
                        Throwable cause = verdict.getValue().get();
                        throw new AssertionError(
                            verdict.getKey() + ": " + cause.getMessage() + " in " + schedule,
                            cause);
                      }
                    }))
        .toList();
  }
}
