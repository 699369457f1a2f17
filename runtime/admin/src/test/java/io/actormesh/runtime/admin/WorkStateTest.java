package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.events.admin.WorkflowReport;
import io.actormesh.runtime.state.WorkflowIndex.Counts;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first column of each case lists the facts that hold. */
class WorkStateTest {

  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                            | running, [pause]
          partial                       | partly running, [pause]
          failing partial               | failing, [retry, pause]
          workflow scheduled            | retrying, [pause]
          workflow scheduled dead       | has failed instances, [pause]
          workflow failing stuck        | stuck, [retry, pause]
          workflow failing stuck paused | paused, [resume]
          failing stopped               | not running, [retire]
          paused stopped                | not running, [resume, retire]
          """)
  void consumerOrWorkflow(String facts, String expected) {
    assertState(WorkState.of(consumer(facts)), expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''         | failing, now, [retry, skip]
          later      | failing, 2030-01-01T00:00:08Z, [retry, skip]
          workflow   | failing, now, [retry]
          paused     | paused, [skip]
          lanePaused | paused, [skip]
          stopped    | not running, [skip]
          """)
  void key(String facts, String expected) {
    var key = new ParkedKey("ann", 7, 2, next(facts), "no", facts.contains("lanePaused"));

    assertState(WorkState.of(consumer(facts), key, NOW), expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                           | RUNNING      | running, [cancel]
          paused                       | RUNNING      | paused, [cancel]
          waiting paused               | RUNNING      | waiting, [cancel]
          failing                      | RUNNING      | failing, now, [retry, resolve-succeeded, resolve-rejected, cancel]
          failing stuck canceled       | RUNNING      | stuck, now, [retry, resolve-succeeded, resolve-rejected]
          failing stuck paused         | RUNNING      | paused, [resolve-succeeded, resolve-rejected, cancel]
          failing scheduled later      | RUNNING      | retrying, 2030-01-01T00:00:08Z, [retry, resolve-succeeded, resolve-rejected, cancel]
          failing scheduled lanePaused | RUNNING      | paused, [resolve-succeeded, resolve-rejected, cancel]
          failing                      | FAILED       | failed, [retry, resolve-succeeded, resolve-rejected, cancel]
          undo                         | COMPENSATING | compensating, []
          failing undo                 | COMPENSATING | failing, now, [retry, resolve-succeeded]
          failing finished paused      | ABANDONED    | abandoned, []
          finished                     | UNKNOWN      | no response, []
          """)
  void instance(String facts, String phase, String expected) {
    var details =
        new WorkflowReport.Details(
            facts.contains("canceled") ? "canceled" : "",
            List.of(),
            facts.contains("finished")
                ? List.of()
                : List.of(facts.contains("undo") ? "undo:pay" : "pay"),
            "{}");
    var instance =
        new WorkflowReport(
            "ann",
            phase,
            "pay",
            NOW,
            facts.contains("failing") ? 2 : 0,
            "",
            next(facts),
            facts.contains("waiting") ? NOW : null,
            facts.contains("stuck"),
            details,
            facts.contains("scheduled"),
            null,
            facts.contains("lanePaused"));

    assertState(WorkState.of(consumer("workflow " + facts), instance, NOW), expected);
  }

  private static int count(String facts, String fact) {
    return facts.contains(fact) ? 1 : 0;
  }

  private static Instant next(String facts) {
    return facts.contains("later") ? NOW.plusSeconds(8) : Instant.EPOCH;
  }

  private static ConsumerStatus consumer(String facts) {
    return new ConsumerStatus(
        "mail",
        "orders",
        3,
        NOW,
        facts.contains("failing") ? 1 : 0,
        facts.contains("stopped") ? List.of() : List.of("n1"),
        facts.contains("partial") ? List.of("n2") : List.of(),
        facts.contains("paused"),
        facts.contains("workflow")
            ? new Counts(1, count(facts, "scheduled"), count(facts, "stuck"), count(facts, "dead"))
            : null,
        null,
        NOW,
        false);
  }

  private static void assertState(WorkState state, String expected) {
    Map<String, Object> json = new LinkedHashMap<>();
    state.addTo(json);
    assertThat(json.values()).hasToString("[" + expected + "]");
  }
}
