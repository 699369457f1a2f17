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
import io.actormesh.runtime.failure.Started;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReuseMarkTest {
  /** The refusal of the second request, with an unversioned mark. */
  private static final String UNVERSIONED =
      "The step 'pay' was already used for a different message in this delivery. Use a different one for each call. [request 81e0095f]";

  private static final String MARK = " [reused/1 a9d06d9b 572ce775]";

  private static DeliveryScope scope(String event, String lastError) {
    return DeliveryScope.of(new DeliveryAttempt(1, 1, lastError, false, false), event);
  }

  private static ScopedCall pay(String card) {
    CallContent content = new CallContent(MessageFingerprint.ofText(card), 0, List.of());
    return new ScopedCall("bank/pay", true, "pay", null, content, field -> "ann");
  }

  private static @Nullable String refusal(DeliveryScope scope, ScopedCall call) {
    scope.add(call);
    return scope.identify(call, "");
  }

  /** Returns the error that is stored for a handler that fails with a long message. */
  private static String storedError(DeliveryScope scope) {
    CallContext context =
        scope.bind(
            new CallContext(
                "orders", "ship", "orders", Priority.SHEDDABLE, 0, 1, null, null, Baggage.EMPTY),
            "orders");
    var outcome =
        HandlerOutcome.of(context, () -> failedFuture(new IllegalStateException("x".repeat(2000))));
    String error = String.valueOf(catchThrowable(outcome.toCompletableFuture()::join).getCause());
    return error.substring(0, Math.min(error.length(), 1000));
  }

  @Test
  void refusalEndsWithTheMark() {
    DeliveryScope scope = scope("event", "");

    assertThat(refusal(scope, pay("visa"))).isNull();
    assertThat(refusal(scope, pay("amex")))
        .isEqualTo(UNVERSIONED.replace(" [request 81e0095f]", MARK));
  }

  @Test
  void markAloneRefusesOnlyItsRequestInItsDelivery() {
    assertThat(refusal(scope("event", "Other words." + MARK), pay("amex"))).contains(MARK);
    assertThat(refusal(scope("event", MARK), pay("visa"))).isNull();
    assertThat(refusal(scope("next event", MARK), pay("amex"))).isNull();
  }

  @Test
  void unversionedMarkRefusesOnlyItsRequest() {
    assertThat(refusal(scope("event", UNVERSIONED), pay("amex"))).contains(MARK);
    assertThat(refusal(scope("event", UNVERSIONED), pay("visa"))).isNull();
  }

  @Test
  void markOutlastsALongErrorAndAnUnrelatedFailure() {
    DeliveryScope first = scope("event", "");
    ScopedCall call = pay("amex");
    MeshFailure failure =
        MeshFailure.of(
            new FailureDetail(
                FailureCode.IDEMPOTENCY_KEY_REUSED,
                "bank",
                "pay",
                "x".repeat(2000) + MARK,
                List.of(),
                Started.NO,
                null));
    first.onCompleted(call, failure, failure);

    String later = storedError(scope("event", storedError(first)));

    assertThat(refusal(scope("event", later), pay("amex"))).contains(MARK);
  }
}
