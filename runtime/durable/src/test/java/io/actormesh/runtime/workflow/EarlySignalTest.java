package io.actormesh.runtime.workflow;

import static io.actormesh.runtime.workflow.Journal.START;
import static io.actormesh.runtime.workflow.Journal.await;
import static io.actormesh.runtime.workflow.Journal.call;
import static io.actormesh.runtime.workflow.Journal.delay;
import static io.actormesh.runtime.workflow.Journal.step;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.workflow.Journal.Order;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowEvent.Noted;
import io.actormesh.runtime.workflow.WorkflowEvent.Received;
import io.actormesh.runtime.workflow.WorkflowInstance.HistoryEntry;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalReply;
import java.util.Optional;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.Test;

class EarlySignalTest {

  private final Journal journal = new Journal(call("reserve"), await("amount", ofDays(1))).start();

  @Test
  void badSignalIsDiscardedAtItsStepAndCanBeCorrected() {
    assertThat(journal.signal("amount", "1O")).isInstanceOf(SignalReply.Accepted.class);
    journal.succeed();
    assertThat(journal.instance.history().get(2).detail()).contains("NumberFormatException");

    assertThatThrownBy(() -> journal.signal("amount", "1O"))
        .isInstanceOf(NumberFormatException.class);
    assertThat(journal.signal("amount", "10")).isInstanceOf(SignalReply.Accepted.class);

    assertThat(journal.state().amount()).isEqualTo(10);
    assertThat(journal.history())
        .containsExactly(
            "amount RECEIVED", "reserve SUCCEEDED", "amount DISCARDED", "amount SUCCEEDED");
  }

  @Test
  void timeoutFiresAfterADiscardedSignal() {
    journal.signal("amount", "1O");
    journal.succeed();
    assertThat(journal.position().deadline()).contains(START.plus(ofDays(1)));

    journal.advance(ofDays(1));
    journal.remind();

    assertThat(journal.status()).isEqualTo("COMPENSATING reserve");
    assertThat(journal.position().reason()).contains("within PT24H", "could not be merged");
  }

  @Test
  void badSignalCanBeCorrectedBeforeItsStepButAGoodOneCannot() {
    journal.signal("amount", "1O");

    assertThat(journal.signal("amount", "2O")).isInstanceOf(SignalReply.Conflict.class);
    assertThat(journal.signal("amount", "10")).isInstanceOf(SignalReply.Accepted.class);
    assertThat(journal.signal("amount", "20")).isInstanceOf(SignalReply.Conflict.class);
    journal.succeed();

    assertThat(journal.status()).isEqualTo("COMPLETED");
    assertThat(journal.state().amount()).isEqualTo(10);
  }

  @Test
  void signalWhoseMergeNeedsALaterStateIsKept() {
    journal.release(
        call("reserve"),
        await(
            "amount", ofDays(1), (order, signal) -> new Order(signal.text(), 8 / order.amount())));

    assertThat(journal.signal("amount", "first")).isInstanceOf(SignalReply.Accepted.class);
    assertThat(journal.signal("amount", "second")).isInstanceOf(SignalReply.Conflict.class);
    journal.report(Outcome.SUCCEEDED, new Order("", 2));

    assertThat(journal.state()).isEqualTo(new Order("first", 4));
  }

  @Test
  void signalWhoseMergeFailsOnlyWithTheLaterStateIsDiscarded() {
    journal.release(
        call("reserve"),
        await("amount", ofDays(1), (order, signal) -> new Order("", 8 / (order.amount() - 1))));
    journal.signal("amount", "any");

    journal.report(Outcome.SUCCEEDED, new Order("", 1));

    assertThat(journal.status()).isEqualTo("RUNNING amount");
    assertThat(journal.instance.signals()).isEmpty();
    assertThat(journal.state().amount()).isEqualTo(1);
  }

  @Test
  void badSignalFailsImmediatelyIfNoStepCanChangeTheState() {
    Journal delayed = new Journal(delay("pack", ofDays(1)), await("amount", ofDays(1))).start();

    assertThatThrownBy(() -> delayed.signal("amount", "1O"))
        .isInstanceOf(NumberFormatException.class);
    assertThat(delayed.signal("amount", "10")).isInstanceOf(SignalReply.Accepted.class);
  }

  @Test
  void rejectedSignalCannotBeCorrected() {
    journal.release(
        call("reserve"),
        await(
            "amount",
            ofDays(1),
            (order, signal) -> {
              if (signal.text().equals("no")) {
                throw new StatusReply.ErrorMessage("declined");
              }
              return order;
            }));
    journal.signal("amount", "no");

    assertThat(journal.signal("amount", "yes")).isInstanceOf(SignalReply.Conflict.class);
    journal.succeed();

    assertThat(journal.position().reason()).isEqualTo("amount: declined");
  }

  @Test
  void instanceThatFormat1HasParkedWithABadSignalGetsItsDeadline() {
    Journal parked = new Journal(await("amount", ofDays(1))).startInFormat1(new Order("", 0));
    var bad = new Received("amount", parked.plan.encodeSignal("amount", new Journal.Amount("1O")));
    var entry =
        new HistoryEntry(new Task("amount", Task.Kind.STEP), Outcome.RECEIVED, START, START, "");
    parked.store(new Noted(Optional.of(bad), Optional.empty(), entry));

    parked.beginWait();

    assertThat(parked.position().deadline()).contains(START.plus(ofDays(1)));
    assertThat(parked.signal("amount", "10")).isInstanceOf(SignalReply.Accepted.class);
  }

  record OlderAmount(int other) {}

  @Test
  void signalThatThisReleaseCannotReadWaitsForTheReleaseThatCan() {
    journal.signal("amount", "10");
    journal.release(
        call("reserve"),
        step("amount", new Wait(OlderAmount.class, ofDays(1), (state, signal) -> state)));

    journal.succeed();
    assertThatThrownBy(journal::beginWait).isInstanceOf(StatusReply.ErrorMessage.class);
    journal.release(call("reserve"), await("amount", ofDays(1)));
    journal.beginWait();

    assertThat(journal.state().amount()).isEqualTo(10);
  }
}
