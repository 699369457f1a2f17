package io.actormesh.runtime.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.replay.ActionEffects;
import io.actormesh.runtime.replay.ActionEffects.Entry;
import io.actormesh.runtime.replay.CallEffect;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.EarlierAttempts;
import io.actormesh.runtime.replay.RetryRecorder;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.workflow.AttemptRules.Action;
import io.actormesh.runtime.workflow.AttemptRules.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AttemptRulesTest {

  /** Parses the effects of the calls 1, 2 and so on. The word "own" stands for the action's I/O. */
  private static ActionEffects effects(String text) {
    List<Entry> calls = new ArrayList<>();
    for (String word : text.split(" ", -1)) {
      if (!word.equals("own") && !word.equals("-")) {
        calls.add(new Entry(calls.size() + 1, CallEffect.valueOf(word)));
      }
    }
    return new ActionEffects(calls, text.contains("own"));
  }

  /** Each row has the verdicts without and with {@code giveUpAfter}. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # earlier  | its call | this attempt           | failure            | plain    | limited
          NONE       |  0 | REJECTED               | CALL_REJECTION     | REJECTED | REJECTED
          NONE       |  0 | -                      | OWN_REJECTION      | REJECTED | REJECTED
          NONE       |  0 | NONE REJECTED          | CALL_REJECTION     | REJECTED | REJECTED
          NONE       |  0 | UNCHANGED_NOW          | OWN_REJECTION      | REJECTED | REJECTED
          NONE       |  0 | INVALID                | CALL_REJECTION     | REJECTED | REJECTED
          NONE       |  0 | own                    | OWN_REJECTION      | REJECTED | REJECTED
          NONE       |  0 | own NONE               | CALL_REJECTION     | STUCK    | SETTLE
          NONE       |  0 | SUCCEEDED NONE         | CALL_REJECTION     | STUCK    | SETTLE
          NONE       |  0 | REJECTED SUCCEEDED     | CALL_REJECTION     | STUCK    | SETTLE
          NONE       |  0 | UNKNOWN REJECTED       | CALL_REJECTION     | STUCK    | SETTLE
          NONE       |  0 | SUCCEEDED              | OWN_REJECTION      | STUCK    | SETTLE
          NONE       |  0 | UNKNOWN                | OWN_REJECTION      | STUCK    | SETTLE
          NONE       |  0 | SUCCEEDED NONE         | CALL_FAILURE       | RUN      | RUN
          NONE       |  0 | -                      | OTHER              | RUN      | RUN
          UNRECORDED |  0 | REJECTED               | CALL_REJECTION     | REJECTED | SETTLE
          UNRECORDED |  0 | UNCHANGED REJECTED     | CALL_REJECTION     | REJECTED | SETTLE
          UNRECORDED |  0 | -                      | OWN_REJECTION      | REJECTED | SETTLE
          UNRECORDED |  0 | own                    | OWN_REJECTION      | STUCK    | SETTLE
          UNRECORDED |  0 | NONE                   | CALL_REJECTION     | STUCK    | SETTLE
          UNRECORDED |  0 | UNCHANGED              | OWN_REJECTION      | STUCK    | SETTLE
          UNRECORDED |  0 | UNCHANGED_NOW REJECTED | CALL_REJECTION     | STUCK    | SETTLE
          UNRECORDED |  0 | UNKNOWN                | CALL_FAILURE       | RUN      | RUN
          STARTED    |  1 | REJECTED               | CALL_REJECTION     | REJECTED | REJECTED
          STARTED    |  1 | REJECTED               | OWN_REJECTION      | REJECTED | REJECTED
          STARTED    |  1 | UNCHANGED              | OWN_REJECTION      | REJECTED | REJECTED
          STARTED    |  2 | UNCHANGED_NOW REJECTED | CALL_REJECTION     | REJECTED | REJECTED
          STARTED    |  0 | REJECTED               | CALL_REJECTION     | REJECTED | REJECTED
          STARTED    |  1 | UNKNOWN                | DOUBTFUL_REJECTION | STUCK    | SETTLE
          STARTED    |  1 | UNCHANGED_NOW          | OWN_REJECTION      | STUCK    | SETTLE
          STARTED    |  2 | REJECTED               | CALL_REJECTION     | STUCK    | SETTLE
          STARTED    |  2 | NONE                   | CALL_REJECTION     | STUCK    | SETTLE
          STARTED    | -1 | REJECTED               | CALL_REJECTION     | STUCK    | SETTLE
          STARTED    |  0 | -                      | OWN_REJECTION      | STUCK    | SETTLE
          """)
  void rejectionEndsAStepCleanlyOnlyWithoutAnEffect(
      EarlierAttempts earlier,
      long effectCall,
      String calls,
      ActionFailure failure,
      Verdict plain,
      Verdict limited) {
    List<Verdict> verdicts =
        List.of(Action.STEP, Action.LIMITED_STEP, Action.COMPENSATION).stream()
            .map(action -> new AttemptRules(action, earlier, false, effectCall))
            .map(rules -> rules.afterFailure(failure, effects(calls)))
            .toList();

    assertThat(verdicts).containsExactly(plain, limited, Verdict.RUN);
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, -, OWN_REJECTION, REJECTED",
    "UNRECORDED, -, OWN_REJECTION, STUCK",
    "UNRECORDED, REJECTED, CALL_REJECTION, REJECTED"
  })
  void onlyItsTargetCanRuleOutTheHiddenEffectOfAStepWithUndo(
      EarlierAttempts earlier, String calls, ActionFailure failure, Verdict verdict) {
    AttemptRules rules =
        new AttemptRules(Action.UNDOABLE_STEP, earlier, false, ActionEffects.NO_CALL);

    assertThat(rules.afterFailure(failure, effects(calls))).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, CALL_FAILURE, false",
    "UNCHANGED NONE, CALL_FAILURE, false",
    "SUCCEEDED NONE, CALL_FAILURE, true",
    "NONE UNKNOWN, CALL_FAILURE, true",
    "own NONE, CALL_FAILURE, true",
    "-, OTHER, true"
  })
  void failedAttemptHasStartedUnlessAllItsCallsAreWithoutEffect(
      String calls, ActionFailure failure, boolean started) {
    assertThat(AttemptRules.mayHaveEffect(failure, effects(calls))).isEqualTo(started);
  }

  @ParameterizedTest
  @CsvSource({
    "0, NONE REJECTED, 0",
    "0, NONE UNKNOWN, 2",
    "2, NONE UNKNOWN, 2",
    "2, NONE, 2",
    "1, NONE UNKNOWN, -1",
    "0, UNKNOWN UNKNOWN, -1",
    "0, SUCCEEDED, -1",
    "0, own, -1",
    "-1, UNKNOWN, -1"
  })
  void retryStateNamesTheOnlyCallInDoubt(long earlier, String calls, long expected) {
    assertThat(effects(calls).effectCall(earlier)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Tenures of the move, of the failure (-1: none) and of the attempt
          7 | -1 | 7 | false | NONE       | NOT_STARTED | NOT_STARTED
          7 |  7 | 7 | false | NONE       | NOT_STARTED | SETTLE
          7 |  7 | 7 | true  | STARTED    | RUN         | SETTLE
          7 | -1 | 8 | false | UNRECORDED | RUN         | SETTLE
          7 |  7 | 8 | false | UNRECORDED | RUN         | SETTLE
          7 |  8 | 8 | false | UNRECORDED | RUN         | SETTLE
          7 |  0 | 7 | false | UNRECORDED | RUN         | SETTLE
          0 | -1 | 0 | false | UNRECORDED | RUN         | SETTLE
          """)
  void cancellationSkipsAStepOnlyWithProofThatItHasNotStarted(
      long moved,
      long failed,
      long current,
      boolean started,
      EarlierAttempts earlier,
      Verdict plain,
      Verdict limited) {
    DeliveryAttempt attempt = attempt(0, RetryState.INITIAL, current);
    if (failed >= 0) {
      RetryRecorder recorder = new RetryRecorder(attempt(0, RetryState.INITIAL, failed));
      if (!started) {
        recorder.markUnstarted();
      }
      attempt = attempt(1, recorder.state(), current);
    }

    AttemptRules step = AttemptRules.of(Action.STEP, attempt, moved);
    AttemptRules limitedStep = AttemptRules.of(Action.LIMITED_STEP, attempt, moved);

    assertThat(step.earlier()).isEqualTo(earlier);
    assertThat(step.beforeAction(true, false)).isEqualTo(plain);
    assertThat(limitedStep.beforeAction(true, false)).isEqualTo(limited);
    assertThat(limitedStep.beforeAction(false, true)).isEqualTo(limited);
    assertThat(limitedStep.beforeAction(false, false)).isEqualTo(Verdict.RUN);
    assertThat(AttemptRules.of(Action.COMPENSATION, attempt, moved).beforeAction(true, true))
        .isEqualTo(Verdict.RUN);
  }

  private static DeliveryAttempt attempt(int failures, RetryState retry, long tenure) {
    return new DeliveryAttempt(1, failures, "", retry, tenure, false, false, false);
  }
}
