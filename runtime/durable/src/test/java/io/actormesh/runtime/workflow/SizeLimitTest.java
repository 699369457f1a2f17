package io.actormesh.runtime.workflow;

import static io.actormesh.runtime.workflow.Journal.await;
import static io.actormesh.runtime.workflow.Journal.call;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.failure.TooLarge;
import io.actormesh.runtime.workflow.Journal.Order;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalReply;
import org.junit.jupiter.api.Test;

class SizeLimitTest {

  private static final String HALF = "x".repeat(SizeLimit.MAX_BYTES / 2);
  private static final String WHOLE = HALF + HALF;

  private final Journal journal =
      new Journal(
          call("reserve"),
          await("a", ofDays(1), (order, signal) -> new Order(signal.text(), 0)),
          await("b", ofDays(1), (order, signal) -> order));

  @Test
  void startIsRefusedAndLeavesTheIdFree() {
    assertThatThrownBy(() -> journal.start(new Order(WHOLE, 0)))
        .isInstanceOf(TooLarge.class)
        .hasMessageContaining("maximum: 4177920");

    assertThat(journal.start(new Order(WHOLE.substring(4_000), 0)).status())
        .isEqualTo("RUNNING reserve");
  }

  @Test
  void eachMoveHasTheSizeOfItsState() {
    journal.start(new Order(HALF, 0)).succeed();
    assertThat(journal.lastMove().stateBytes()).isEqualTo(journal.plan.sizeOf(journal.state()));

    journal.signal("a", "small");

    assertThat(journal.lastMove().stateBytes()).isBetween(1, 100);
  }

  @Test
  void earlySignalsCountTogetherWithTheResultOfAStep() {
    journal.start().signal("b", HALF);

    assertThatThrownBy(() -> journal.signal("a", HALF)).isInstanceOf(TooLarge.class);
    assertThatThrownBy(() -> journal.report(Outcome.SUCCEEDED, new Order(HALF, 0)))
        .isInstanceOf(TooLarge.class);
    assertThat(journal.status()).isEqualTo("RUNNING reserve");
  }

  @Test
  void mergeCountsTogetherWithItsSignal() {
    journal.start().succeed();

    assertThatThrownBy(() -> journal.signal("a", HALF)).isInstanceOf(TooLarge.class);
    assertThat(journal.signal("a", "small")).isInstanceOf(SignalReply.Accepted.class);
    assertThatThrownBy(() -> journal.signal("b", WHOLE)).isInstanceOf(TooLarge.class);
  }

  @Test
  void earlySignalWhoseMergeIsTooLargeIsDiscarded() {
    journal.start().signal("a", HALF);

    journal.succeed();

    assertThat(journal.history()).endsWith("reserve SUCCEEDED", "a DISCARDED");
  }

  @Test
  void instanceThatFormat1HasStoredBeyondTheLimitContinues() {
    journal.startInFormat1(new Order(WHOLE, 0));

    journal.report(Outcome.SUCCEEDED, new Order(WHOLE, 1));

    assertThat(journal.status()).isEqualTo("RUNNING a");
  }

  @Test
  void inspectionHasANoticeInsteadOfALargeState() {
    InstanceViews views = new InstanceViews(journal.start(new Order(HALF, 0)).plan);

    assertThat(views.inspect(journal.instance, false).orElseThrow().state())
        .startsWith("\"The state has ")
        .hasSizeLessThan(200);
  }
}
