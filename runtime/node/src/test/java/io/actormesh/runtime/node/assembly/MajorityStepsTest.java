package io.actormesh.runtime.node.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class MajorityStepsTest {

  private final CompletableFuture<Void> withoutMajority = new CompletableFuture<>();
  private final CompletableFuture<Void> join = new CompletableFuture<>();
  private final List<Throwable> lateFailures = new ArrayList<>();
  private final AtomicBoolean hosted = new AtomicBoolean();
  private final MajoritySteps steps =
      new MajoritySteps(withoutMajority, () -> false, lateFailures::add);

  @Test
  void startupContinuesWithoutAMajorityAndTheStepsFollowTheJoin() {
    CompletionStage<Boolean> joined = steps.run(() -> join);
    assertThat(joined).isNotDone();

    withoutMajority.complete(null);
    assertThat(joined).isCompletedWithValue(false);
    assertThat(steps.run(this::host)).isCompletedWithValue(false);
    assertThat(hosted).isFalse();

    join.complete(null);
    assertThat(hosted).isTrue();
  }

  @Test
  void failureAfterTheStartupHasContinuedIsReportedOnce() {
    withoutMajority.complete(null);
    steps.run(() -> join);
    steps.run(this::host);

    join.completeExceptionally(new IllegalStateException("wrong database"));

    assertThat(lateFailures).singleElement().asString().contains("wrong database");
    assertThat(hosted).isFalse();
  }

  private CompletionStage<?> host() {
    return CompletableFuture.completedFuture(hosted.getAndSet(true));
  }
}
