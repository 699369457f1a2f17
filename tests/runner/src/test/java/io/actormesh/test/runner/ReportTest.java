package io.actormesh.test.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReportTest {

  private static final Duration ELAPSED = Duration.ofSeconds(250);
  private static final TestClass FIRST = Fixtures.testClass("router/FirstTest");
  private static final TestClass SECOND = Fixtures.testClass("router/SecondTest");

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @Test
  void summaryListsThePhasesAndTheTenSlowestClasses() {
    List<TestClass> classes =
        IntStream.range(0, 12).mapToObj(index -> Fixtures.testClass("a/T" + index)).toList();
    Report report = report(classes);
    report.addPhase("Compilation", Duration.ofSeconds(65));
    classes.forEach(test -> report.add(test, passed(classes.indexOf(test))));

    assertThat(summary(report, ELAPSED))
        .containsSubsequence("1:05  Compilation", "0:11  a/T11", "0:02  a/T2")
        .doesNotContain("0:01  a/T1", "Warning")
        .endsWith("12 passed, 0 failed, 0 skipped\n");
  }

  @Test
  void exceededBudgetWarnsButPasses() {
    Report report = report(List.of(FIRST));
    report.add(FIRST, passed(1));

    assertThat(summary(report, Duration.ofSeconds(210))).contains("Warning", "4:10", "3:30");
    assertThat(report.passed()).isTrue();
  }

  @Test
  void failedTestFailsTheRunAndNamesItsOutput() {
    Report report = report(List.of(FIRST, SECOND));
    report.add(FIRST, passed(1));
    report.add(SECOND, ClassResult.failed("adds(): expected 2", Duration.ZERO));

    assertThat(summary(report, ELAPSED))
        .contains("adds(): expected 2", "SecondTest-output.txt", "1 passed, 1 failed");
    assertThat(report.passed()).isFalse();
  }

  @Test
  void leakFailsAClassThatHasPassed() {
    Report report = report(List.of(FIRST));
    report.add(FIRST, passed(1));
    report.addFailure(FIRST, "Netty reported a leak");

    assertThat(summary(report, ELAPSED)).contains("reported a leak", "1 passed, 1 failed");
    assertThat(report.passed()).isFalse();
  }

  @Test
  void runFailsIfAClassOrEveryTestWasOmitted() {
    Report report = report(List.of(FIRST, SECOND));
    report.add(FIRST, passed(1));

    assertThat(report.passed()).isFalse();
    assertThat(report(List.of()).passed()).isFalse();
  }

  @Test
  void missingPrerequisiteIsListedOnce() {
    Report report = report(List.of(FIRST));
    List<String> skips = List.of("Missing prerequisite: Consul", "Missing prerequisite: Consul");
    report.add(FIRST, new ClassResult(1, List.of(), skips, Duration.ZERO));

    assertThat(summary(report, ELAPSED)).containsOnlyOnce("tests that need Consul");
  }

  private Report report(List<TestClass> classes) {
    return new Report(new PrintStream(output, true, UTF_8), () -> ELAPSED, classes);
  }

  private String summary(Report report, Duration budget) {
    report.printSummary(Optional.of(budget));
    return output.toString(UTF_8);
  }

  private static ClassResult passed(int seconds) {
    return new ClassResult(1, List.of(), List.of(), Duration.ofSeconds(seconds));
  }
}
