package io.actormesh.runtime.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.InheritedValues;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkScopeTest {
  private static final RequestOrigin ANN =
      new OutsideRequest(OutsideRequest.contextOf("ann", null, InheritedValues.NONE), null);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyAnAmbientScopeNoticesAForeignCallbackOnTheStack(boolean explicit) {
    CompletableFuture<String> foreign = new CompletableFuture<>();
    CompletableFuture<WorkScope> captured = foreign.thenApply(value -> WorkScope.captureVerified());

    WorkScope.continuing(ANN, explicit).run(() -> foreign.complete(""));

    assertThat(captured.join().origin()).isEqualTo(explicit ? ANN : null);
  }

  @Test
  void startupCheckFailsForWorkThatLeavesNoKnownFrame() {
    assertThat(StackAssumptions.hidesContext(Runnable::run)).isFalse();
  }
}
