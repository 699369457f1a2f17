package io.actormesh.runtime.replay;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.replay.ActionEffects.Entry;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class EffectLogTest {

  private final RetryRecorder retry = new RetryRecorder(DeliveryAttempt.first(1));
  private final EffectLog log = new EffectLog(retry, "key-1");
  private final Object charge = new Object();

  @Test
  void failedActionWaitsForItsCallsAndStartsOnlyReads() {
    assertThat(log.tryBegin(charge, 7, false)).isTrue();

    CompletionStage<ActionEffects> closed = log.close();

    assertThat(closed).isNotDone();
    assertThat(log.tryBegin(new Object(), 8, false)).isFalse();
    assertThat(log.tryBegin(new Object(), 9, true)).isTrue();
    log.onEnded(charge, CallEffect.SUCCEEDED, null);
    assertThat(closed)
        .isCompletedWithValue(
            new ActionEffects(List.of(new Entry(7, CallEffect.SUCCEEDED)), false));
  }

  @Test
  void retryStateNamesACallWhileItIsInFlight() {
    assertThat(log.tryBegin(charge, 7, false)).isTrue();
    assertThat(retry.state().effectCall()).isEqualTo(7);

    log.onEnded(charge, CallEffect.NONE, null);

    assertThat(retry.state().effectCall()).isEqualTo(ActionEffects.NO_CALL);
  }

  @Test
  void keyThatNoCallContainsCountsAsTheActionsOwnEffect() {
    assertThat(log.readKey()).isEqualTo("key-1");
    log.onContent("another text"::contains);

    assertThat(log.close()).isCompletedWithValueMatching(ActionEffects::ownIo);
  }

  @Test
  void keyIsFoundInABodyThatHasNotBeenSent() {
    String body = "reference=" + log.readKey();
    log.onStreamedContent(
        () -> {
          log.onContent(body::contains);
          return completedFuture(true);
        });

    assertThat(log.close()).isCompletedWithValueMatching(effects -> !effects.ownIo());
  }
}
