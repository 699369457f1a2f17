package io.actormesh.demo;

import static io.actormesh.demo.WindowTest.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.demo.Outcome.Kind;
import io.actormesh.demo.Scenario.Result;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportTest {

  private final Report report = new Report();

  @Test
  void slowResponsesAndTypedFailuresBreakNoGuarantee() {
    Window all =
        Window.of(List.of(outcome(1, 0, 40_000, Kind.SUCCEEDED), outcome(1, 0, 1, Kind.FAILED)));

    assertThat(report.violations(all)).isEmpty();
  }

  @Test
  void missingResponsesAndFailuresWithoutACodeAreViolations() {
    Window all =
        Window.of(
            List.of(outcome(1, 0, 1, Kind.NO_ERROR_CODE), outcome(1, 0, 1, Kind.NO_RESPONSE)));

    assertThat(report.violations(all))
        .satisfiesExactly(
            untyped -> assertThat(untyped).contains("1 request failed without an error code"),
            noResponse -> assertThat(noResponse).contains("1 request got no response"));
  }

  @Test
  void violationNamesItsStep() {
    report.add("Drain", Result.aborted("n3 did not exit."));

    assertThat(report.violations(Window.of(List.of()))).containsExactly("Drain: n3 did not exit.");
  }
}
