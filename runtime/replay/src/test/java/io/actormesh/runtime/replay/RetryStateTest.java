package io.actormesh.runtime.replay;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests which facts a failed attempt leaves for the next one. */
class RetryStateTest {
  private static final String REFUSAL =
      "The step 'pay' was already used for a different message in this delivery. Use a different one for each call.";
  private static final String MARK = " [reused/1 a9d06d9b 572ce775]";

  private static DeliveryAttempt after(RetryState state, long tenure) {
    return new DeliveryAttempt(1, 1, "", state, tenure, false, false, false);
  }

  private static DeliveryScope scope(String event, RetryState state) {
    return DeliveryScope.of(after(state, 7), event);
  }

  private static ScopedCall pay(String card) {
    CallContent content = new CallContent(MessageFingerprint.ofText(card), 0, List.of());
    return new ScopedCall("bank/pay", true, "pay", null, content, field -> "ann");
  }

  private static @Nullable String refusal(DeliveryScope scope, ScopedCall call) {
    scope.add(call);
    return scope.identify(call, "");
  }

  private static MeshFailure fail(
      DeliveryScope scope, ScopedCall call, FailureCode code, String text) {
    MeshFailure failure = MeshFailure.of(FailureDetail.of(code, "bank", "pay", text));
    scope.onCompleted(call, failure, failure);
    return failure;
  }

  /** Lets the handler fail, and returns the description of the failure. */
  private static String failHandler(DeliveryScope scope, Throwable thrown) {
    CallContext call =
        new CallContext(
            "orders", "ship", "orders", Priority.SHEDDABLE, 0, 1, null, null, Baggage.EMPTY);
    var outcome = HandlerOutcome.of(scope.bind(call, "orders"), () -> failedFuture(thrown));
    return String.valueOf(catchThrowable(outcome.toCompletableFuture()::join).getCause());
  }

  @Test
  void refusedRequestOutlastsAnUnrelatedFailureAndConcernsOnlyItsDelivery() {
    DeliveryScope first = scope("event", RetryState.UNKNOWN);
    assertThat(refusal(first, pay("visa"))).isNull();
    assertThat(refusal(first, pay("amex"))).isEqualTo(REFUSAL);
    DeliveryScope second = scope("event", first.retry().state());
    assertThat(failHandler(second, new IllegalStateException("other"))).endsWith("other");
    RetryState state = second.retry().state();

    assertThat(refusal(scope("event", state), pay("amex"))).isEqualTo(REFUSAL);
    assertThat(refusal(scope("event", state), pay("visa"))).isNull();
    assertThat(refusal(scope("next event", state), pay("amex"))).isNull();
  }

  @Test
  void refusalByAnIntermediateServiceIsRecordedAndNotShown() {
    DeliveryScope scope = scope("event", RetryState.UNKNOWN);
    MeshFailure failure =
        fail(scope, pay("amex"), FailureCode.IDEMPOTENCY_KEY_REUSED, REFUSAL + MARK);

    assertThat(failHandler(scope, failure)).contains(REFUSAL).doesNotContain("[reused");
    assertThat(refusal(scope("event", scope.retry().state()), pay("amex"))).isEqualTo(REFUSAL);
  }

  @Test
  void storedMarksOfBothVersionsRefuseOnlyTheirRequest() {
    for (String error : List.of("Other words." + MARK, REFUSAL + " [request 81e0095f]")) {
      RetryState state = RetryMarks.stateOf(error);
      assertThat(refusal(scope("event", state), pay("amex"))).isEqualTo(REFUSAL);
      assertThat(refusal(scope("event", state), pay("visa"))).isNull();
    }
  }

  @Test
  void rejectionThatTheHandlerPassesOnIsIdentifiedByItsHashes() {
    DeliveryScope scope = scope("event", RetryState.UNKNOWN);
    ScopedCall call = pay("visa");
    assertThat(refusal(scope, call)).isNull();
    MeshFailure rejected =
        fail(scope, call, FailureCode.REJECTED, "Checkout failed: no funds (order 7)");
    int id = Objects.requireNonNull(call.id());

    assertThat(failHandler(scope, rejected)).isEqualTo(rejected.toString());
    DeliveryAttempt next = after(scope.retry().state(), 7);
    assertThat(next.retry().group()).isEqualTo("bank");
    assertThat(next.failedBecauseOf(id, "")).isTrue();
    assertThat(next.failedBecauseOf(id, "no funds")).isTrue();
    assertThat(next.failedBecauseOf(id, "no coupon")).isFalse();
    assertThat(next.failedBecauseOf(id + 1, "no funds")).isFalse();
    assertThat(after(next.retry().reevaluated(), 7).failedBecauseOf(id, "no coupon")).isTrue();
  }

  @Test
  void textOfAnExceptionChangesNoState() {
    DeliveryScope scope = scope("event", RetryState.UNKNOWN);
    failHandler(
        scope, new IllegalStateException("[unstarted/1] x" + MARK + " [caused by call 00000001]"));

    assertThat(scope.retry().state()).isEqualTo(RetryState.UNKNOWN);
  }

  @Test
  void attemptIsUnstartedOnlyIfAllEarlierOnesWereInTheSameTenure() {
    RetryRecorder first =
        new RetryRecorder(
            new DeliveryAttempt(1, 0, "", RetryState.INITIAL, 7, false, false, false));
    assertThat(first.state().started()).isTrue();
    first.markUnstarted();
    first.setNotBefore(Instant.ofEpochSecond(5));
    assertThat(first.state().started()).isFalse();

    RetryState same = new RetryRecorder(after(first.state(), 7)).state();
    assertThat(same.tenure()).isEqualTo(7);
    assertThat(same.notBefore()).isEqualTo(Instant.ofEpochSecond(5));
    RetryRecorder other = new RetryRecorder(after(same.reevaluated(), 8));
    other.markUnstarted();
    assertThat(other.state()).isEqualTo(RetryState.UNKNOWN);
  }
}
