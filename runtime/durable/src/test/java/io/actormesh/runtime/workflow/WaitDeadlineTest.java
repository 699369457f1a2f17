package io.actormesh.runtime.workflow;

import static io.actormesh.runtime.workflow.Journal.START;
import static io.actormesh.runtime.workflow.Journal.await;
import static io.actormesh.runtime.workflow.Journal.call;
import static io.actormesh.runtime.workflow.Journal.delay;
import static io.actormesh.runtime.workflow.Journal.step;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.workflow.Journal.Order;
import io.actormesh.runtime.workflow.PlannedStep.Delay;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalReply;
import java.time.Instant;
import java.util.Optional;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.Test;

class WaitDeadlineTest {

  private static Optional<Instant> shownDeadline(Journal journal) {
    return new InstanceViews(journal.plan).inspect(journal.instance, true).orElseThrow().deadline();
  }

  @Test
  void raisedTimeoutDoesNotApplyToAWaitThatHasBegun() {
    Journal journal = new Journal(await("approval", ofSeconds(200))).start();
    journal.release(await("approval", ofDays(7)));
    assertThat(shownDeadline(journal)).contains(START.plusSeconds(200));

    journal.advance(ofSeconds(200));
    journal.remind();

    assertThat(journal.status()).isEqualTo("COMPENSATED");
    assertThat(journal.position().reason()).isEqualTo("approval: no signal within PT3M20S");
  }

  @Test
  void reducedTimeoutDoesNotApplyToAWaitThatHasBegun() {
    Journal journal = new Journal(await("approval", ofDays(7))).start();
    journal.release(await("approval", ofSeconds(5)));
    journal.advance(ofDays(6));

    assertThat(shownDeadline(journal)).contains(START.plus(ofDays(7)));
    assertThat(journal.signal("approval", "1")).isInstanceOf(SignalReply.Accepted.class);
    assertThat(journal.status()).isEqualTo("COMPLETED");
  }

  @Test
  void changedDurationsApplyToLaterStepsOnly() {
    Journal journal = new Journal(delay("a", ofDays(1)), delay("b", ofDays(1))).start();
    journal.release(delay("a", ofDays(5)), delay("b", ofDays(5)));

    journal.advance(ofDays(1));
    journal.remind();

    assertThat(journal.status()).isEqualTo("RUNNING b");
    assertThat(shownDeadline(journal)).contains(START.plus(ofDays(6)));
  }

  @Test
  void earlyReminderFailsSoThatItIsSentAgain() {
    Journal journal = new Journal(await("approval", ofDays(1))).start();
    journal.advance(ofDays(1).minusSeconds(2));

    assertThatThrownBy(journal::remind)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("before the deadline");
    assertThat(journal.signal("approval", "1")).isInstanceOf(SignalReply.Accepted.class);
  }

  @Test
  void signalAfterTheDeadlineIsTooLateEvenIfTheReminderIsLate() {
    Journal journal = new Journal(call("reserve"), await("approval", ofDays(1))).start();
    journal.succeed();
    long waitTurn = journal.turn();
    journal.advance(ofDays(1).plusMillis(1));

    assertThat(journal.signal("approval", "1")).isInstanceOf(SignalReply.TooLate.class);
    journal.decide(it -> it.due(waitTurn));

    assertThat(journal.status()).isEqualTo("COMPENSATING reserve");
    assertThat(journal.lastMove().endsWait()).isTrue();
  }

  @Test
  void waitInFormat1AcceptsItsSignalUntilItsReminder() {
    Journal journal = new Journal(await("approval", ofDays(7))).startInFormat1(new Order("", 0));
    journal.release(await("approval", ofSeconds(5)));
    journal.advance(ofDays(1));

    assertThat(journal.signal("approval", "1")).isInstanceOf(SignalReply.Accepted.class);
  }

  @Test
  void waitInFormat1EndsWithItsReminder() {
    Journal journal = new Journal(await("approval", ofSeconds(5))).startInFormat1(new Order("", 0));
    journal.release(await("approval", ofDays(7)));
    journal.advance(ofSeconds(5));

    journal.remind();

    assertThat(journal.position().reason()).isEqualTo("approval: no signal before the deadline");
  }

  @Test
  void waitInFormat1WithoutAReminderCountsFromItsStart() {
    Journal journal = new Journal(await("approval", ofDays(7))).startInFormat1(new Order("", 0));
    journal.advance(ofDays(1));

    journal.beginWait();

    assertThat(shownDeadline(journal)).contains(START.plus(ofDays(7)));
  }

  @Test
  void waitThatHasBecomeACallRunsItAtTheDeadline() {
    Journal journal = new Journal(await("check", ofDays(1))).start();
    journal.release(call("check"));
    journal.advance(ofDays(1));

    journal.remind();

    assertThat(journal.status()).isEqualTo("RUNNING check");
    assertThat(journal.position().deadline()).isEmpty();
    // The limit of giveUpAfter counts from this time.
    assertThat(journal.position().since()).isEqualTo(journal.now);
  }

  @Test
  void waitThatHasBecomeACallIsCanceledImmediately() {
    Journal journal = new Journal(await("check", ofDays(1))).start();
    journal.release(call("check"));

    journal.decide(it -> it.cancel("no"));

    assertThat(journal.status()).isEqualTo("COMPENSATED");
  }

  @Test
  void callThatHasBecomeAWaitHasTheWholeTimeoutAndLosesItsTenure() {
    Journal journal = new Journal(call("check")).start();
    assertThat(journal.lastMove().tenure()).isEqualTo(Journal.TENURE);
    journal.advance(ofDays(2));
    journal.release(await("check", ofDays(1)));

    journal.beginWait();
    assertThat(shownDeadline(journal)).contains(START.plus(ofDays(3)));
    journal.release(call("check"));
    journal.advance(ofDays(1));
    journal.remind();

    assertThat(journal.lastMove().tenure()).isEqualTo(WorkflowEvent.NO_TENURE);
  }

  @Test
  void cancellationOfACallThatHasBecomeAWaitTakesEffect() {
    Journal journal = new Journal(call("check")).start();
    journal.decide(it -> it.cancel("no"));
    journal.release(await("check", ofDays(1)));

    journal.beginWait();

    assertThat(journal.status()).isEqualTo("COMPENSATED");
  }

  @Test
  void missingWaitKeepsItsDeadline() {
    Journal journal = new Journal(await("approval", ofDays(1))).start();
    journal.release(call("other"));
    journal.advance(ofDays(2));

    journal.remind();

    assertThat(journal.status()).isEqualTo("RUNNING approval");
    assertThat(shownDeadline(journal)).contains(START.plus(ofDays(1)));
  }

  @Test
  void failingDelayFunctionKeepsThePreviousOutcomeAndIsReported() {
    Delay failing =
        new Delay(
            (state, since) -> {
              throw new IllegalArgumentException("no date");
            });
    Journal journal = new Journal(call("reserve"), step("pack", failing)).start();

    journal.succeed();
    assertThat(journal.status()).isEqualTo("RUNNING pack");
    assertThatThrownBy(journal::beginWait)
        .isInstanceOf(StatusReply.ErrorMessage.class)
        .hasMessageContaining("no date");
    journal.release(call("reserve"), delay("pack", ofDays(1)));
    journal.beginWait();

    assertThat(shownDeadline(journal)).contains(START.plus(ofDays(1)));
  }

  @Test
  void endOfADelayIsLimitedToTheRangeOfAReminder() {
    Journal past = new Journal(step("pack", new Delay((state, since) -> Instant.MIN))).start();
    Journal never = new Journal(step("pack", new Delay((state, since) -> Instant.MAX))).start();

    assertThat(shownDeadline(past)).contains(START);
    assertThat(shownDeadline(never)).contains(START.plus(ofDays(36_500)));
  }
}
