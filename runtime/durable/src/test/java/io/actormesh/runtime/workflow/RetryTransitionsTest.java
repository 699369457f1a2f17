package io.actormesh.runtime.workflow;

import static io.actormesh.runtime.replay.EarlierAttempts.NONE;
import static io.actormesh.runtime.replay.EarlierAttempts.STARTED;
import static io.actormesh.runtime.replay.EarlierAttempts.UNRECORDED;
import static io.actormesh.runtime.workflow.Journal.START;
import static io.actormesh.runtime.workflow.Journal.call;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.replay.ActionEffects;
import io.actormesh.runtime.replay.EarlierAttempts;
import io.actormesh.runtime.replay.FailedCall;
import io.actormesh.runtime.replay.RefusedReuse;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.workflow.PlannedStep.Call;
import io.actormesh.runtime.workflow.WorkflowInstance.Origin;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.InstanceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RetryTransitionsTest {

  private static final Duration HOUR = ofHours(1);
  private static final PlannedStep POST =
      Journal.step("post", new Call((state, run) -> state, null, null, null, List.of(HOUR)));

  private static PlannedStep limited(Duration limit) {
    return Journal.step(
        "post", new Call((state, run) -> state, null, limit, (state, run) -> state, List.of(HOUR)));
  }

  /** Stores a failed attempt, which is the last one if it has no delay. */
  private static void fail(Journal journal, EarlierAttempts earlier, @Nullable Duration delay) {
    Optional<FailedAttempts> before = journal.instance.failures();
    FailedAttempts failures =
        new FailedAttempts(
            before.map(FailedAttempts::firstTurn).orElse(journal.turn()),
            before.map(FailedAttempts::count).orElse(0) + 1,
            before.map(FailedAttempts::scheduled).orElse(0) + 1,
            "down",
            Optional.ofNullable(delay).map(journal.now::plus),
            new FailedAttempts.Facts(
                earlier,
                0,
                1,
                Optional.of(FailedCall.causing(1, "no")),
                List.of(new RefusedReuse(1, 2))));
    journal.decide(it -> it.fail(journal.turn(), failures, "java.io.IOException: down"));
  }

  private static InstanceStatus statusOf(Journal journal) {
    return new InstanceViews(journal.plan).status("o-1", journal.instance).orElseThrow();
  }

  private static Journal withLanes(PlannedStep... steps) {
    Journal journal = new Journal(steps);
    journal.plan =
        new WorkflowPlan(
            "orders",
            Journal.Order.class,
            List.of(steps),
            HOUR,
            List.of(),
            Optional.of(LaneLimits.concurrency(1)));
    return journal;
  }

  private static void start(Journal journal, @Nullable String lane) {
    Origin origin =
        new Origin(new StateValue(new Journal.Order("", 0)), Optional.empty(), Optional.empty());
    journal.decide(it -> it.start(origin, Optional.ofNullable(lane)));
  }

  @Test
  void retryIsDueAtItsDeadlineWithANewProofOfItsAttempts() {
    Journal journal = new Journal(POST).start();
    fail(journal, NONE, HOUR);
    assertThat(journal.position().deadline()).contains(START.plus(HOUR));
    assertThat(statusOf(journal).attempts())
        .contains(new WorkflowProtocol.Attempts(1, "down", Optional.of(START.plus(HOUR))));
    assertThatThrownBy(journal::remind).hasMessageContaining("before the deadline");

    journal.advance(HOUR);
    journal.remind();

    assertThat(journal.lastMove().isBetweenAttempts()).isFalse();
    assertThat(journal.lastMove().tenure()).isEqualTo(Journal.TENURE);
    assertThat(journal.position().since()).isEqualTo(START);
  }

  @Test
  void retryRestartsTheScheduleOnlyOfAFailedInstance() {
    Journal journal = new Journal(POST).start();
    fail(journal, STARTED, HOUR);
    journal.decide(Transitions::retry);
    journal.decide(Transitions::retry);
    assertThat(journal.events).hasSize(3);
    assertThat(journal.instance.failures().orElseThrow().scheduled()).isEqualTo(1);

    fail(journal, STARTED, null);
    assertThat(journal.status()).isEqualTo("FAILED post");
    assertThat(journal.position().deadline()).isEmpty();
    journal.decide(Transitions::retry);

    assertThat(journal.status()).isEqualTo("RUNNING post");
    assertThat(journal.instance.failures().orElseThrow())
        .matches(it -> it.scheduled() == 0 && it.count() == 2);
  }

  @Test
  void onlyALateSuccessOfTheCurrentTaskCounts() {
    Journal journal = new Journal(POST, call("next")).start();
    fail(journal, STARTED, HOUR);
    journal.decide(Transitions::retry);
    fail(journal, STARTED, null);

    journal.decide(it -> it.report(1, Outcome.REJECTED, "", "", Optional.empty()));
    assertThat(journal.status()).isEqualTo("FAILED post");
    journal.decide(it -> it.report(1, Outcome.SUCCEEDED, "", "", Optional.empty()));
    assertThat(journal.status()).isEqualTo("RUNNING next");
    assertThat(statusOf(journal).attempts()).isEmpty();

    fail(journal, STARTED, HOUR);
    journal.decide(it -> it.report(3, Outcome.SUCCEEDED, "", "", Optional.empty()));
    assertThat(journal.status()).isEqualTo("RUNNING next");
  }

  @Test
  void cancellationWithoutAPossibleEffectCompensates() {
    Journal journal = new Journal(call("reserve"), POST).start();
    journal.succeed();
    fail(journal, NONE, null);

    journal.decide(it -> it.cancel("obsolete"));

    assertThat(journal.status()).isEqualTo("COMPENSATING reserve");
    assertThat(statusOf(journal).reason()).contains("canceled: obsolete");
  }

  @Test
  void cancellationWithNothingToCompensateAbandonsAStepThatMayHaveRun() {
    Journal waiting = new Journal(POST, call("next")).start();
    fail(waiting, UNRECORDED, HOUR);
    waiting.decide(it -> it.cancel("obsolete"));
    Journal running = new Journal(POST).start();
    running.decide(it -> it.cancel("obsolete"));
    fail(running, STARTED, HOUR);

    assertThat(List.of(waiting.status(), running.status())).containsOnly("ABANDONED");
    assertThat(statusOf(running).reason()).contains("canceled: obsolete");
  }

  @Test
  void canceledInstanceStaysFailedUntilTheOutcomeOfItsStepIsKnown() {
    Journal journal = new Journal(call("charge"), POST).start();
    fail(journal, STARTED, null);

    journal.decide(it -> it.cancel("obsolete"));
    journal.decide(it -> it.cancel("again"));
    assertThat(journal.status()).isEqualTo("FAILED charge");
    assertThat(statusOf(journal).reason().orElseThrow()).contains("obsolete", "Retry the instance");
    journal.decide(Transitions::retry);
    journal.succeed();

    assertThat(journal.position().todo()).containsExactly(new Task("charge", Task.Kind.UNDO));
  }

  @Test
  void limitEndsTheWaitForARetryAndTheFailedPhase() {
    Journal waiting = new Journal(limited(HOUR)).start();
    fail(waiting, STARTED, ofDays(3));
    Journal failed = new Journal(limited(HOUR)).start();
    fail(failed, STARTED, null);

    for (Journal journal : List.of(waiting, failed)) {
      assertThat(journal.position().deadline()).contains(START.plus(HOUR));
      journal.advance(HOUR.minusMillis(300));
      journal.remind();
      assertThat(journal.position().todo()).containsExactly(new Task("post", Task.Kind.SETTLE));
      assertThat(statusOf(journal).reason()).contains("post: gave up after PT1H");
    }
  }

  @Test
  void cancellationRunsTheActionOfALimit() {
    Journal journal = new Journal(limited(HOUR)).start();
    fail(journal, STARTED, null);

    journal.decide(it -> it.cancel("obsolete"));

    assertThat(journal.position().todo()).containsExactly(new Task("post", Task.Kind.SETTLE));
  }

  @Test
  void raisedLimitDoesNotStartARetryEarly() {
    Journal journal = new Journal(limited(HOUR)).start();
    fail(journal, STARTED, ofDays(1));
    journal.release(limited(ofDays(2)));

    journal.advance(HOUR);
    journal.remind();

    assertThat(journal.position().deadline()).contains(START.plus(ofDays(1)));
  }

  @Test
  void stepThatHasBecomeAWaitBeginsInsteadOfItsRetry() {
    Journal journal = new Journal(POST).start();
    fail(journal, STARTED, HOUR);
    journal.release(Journal.await("post", ofDays(1)));

    journal.advance(HOUR);
    journal.remind();

    assertThat(journal.instance.failures()).isEmpty();
    assertThat(journal.position().deadline()).contains(journal.now.plus(ofDays(1)));
  }

  @Test
  void compensationWaitsForARequestedDelayDespiteACancellation() {
    Journal journal = new Journal(call("reserve"), POST).start();
    journal.decide(it -> it.cancel("obsolete"));
    journal.succeed();
    fail(journal, NONE, HOUR);
    assertThat(journal.status()).isEqualTo("COMPENSATING reserve");

    journal.advance(HOUR);
    journal.remind();
    journal.succeed();

    assertThat(journal.status()).isEqualTo("COMPENSATED");
  }

  @Test
  void historyKeepsOnlyTheLatestFailedAttempts() {
    Journal journal = new Journal(call("reserve"), POST).start();
    journal.succeed();

    for (int i = 0; i < 50; i++) {
      fail(journal, STARTED, null);
      journal.decide(Transitions::retry);
    }

    assertThat(journal.history()).hasSize(21).startsWith("reserve SUCCEEDED");
  }

  @Test
  void attemptsOfEarlierTurnsStayInDoubt() {
    AttemptRules clean = new AttemptRules(AttemptRules.Action.STEP, NONE, true, 0);
    AttemptRules hidden = new AttemptRules(AttemptRules.Action.STEP, UNRECORDED, false, 4);
    var started = new FailedAttempts.Facts(STARTED, 3, 1, Optional.empty(), List.of());
    var unstarted = new FailedAttempts.Facts(NONE, 0, 1, Optional.empty(), List.of());

    assertThat(clean.after(started)).isEqualTo(new AttemptRules(clean.action(), STARTED, false, 3));
    assertThat(hidden.after(started).effectCall()).isEqualTo(ActionEffects.ANY_CALL);
    assertThat(hidden.after(unstarted)).isEqualTo(hidden);
  }

  @Test
  void onlyAMoveToAnActionWaitsInTheLane() {
    Journal journal = withLanes(POST, Journal.delay("pause", HOUR));
    start(journal, "ep-7");
    assertThat(journal.lastMove().tenure()).isEqualTo(RetryState.LANE_TENURE);
    fail(journal, STARTED, null);
    journal.decide(Transitions::retry);
    journal.succeed();

    assertThat(journal.events.stream().map(it -> ((WorkflowEvent.Movement) it).actionLane()))
        .containsExactly("ep-7", null, "ep-7", null);
    assertThat(statusOf(journal).lane()).contains("ep-7");
  }

  @Test
  void startHasTheDefaultLaneAndItsRepeatMustAgree() {
    Journal journal = withLanes(POST);
    start(journal, null);
    start(journal, "default");

    assertThat(journal.lastMove().actionLane()).isEqualTo("default");
    assertThatThrownBy(() -> start(journal, "ep-7")).hasMessageContaining("another lane");
    assertThatThrownBy(() -> start(new Journal(POST), "ep-7")).hasMessageContaining("has no lanes");
  }
}
