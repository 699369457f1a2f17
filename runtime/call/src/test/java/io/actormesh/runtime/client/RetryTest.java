package io.actormesh.runtime.client;

import static io.actormesh.membership.InstanceState.READY;
import static io.actormesh.runtime.client.TestClients.failure;
import static io.actormesh.runtime.client.TestClients.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.telemetry.CallerLimitsSnapshot;
import io.actormesh.throttle.AdmissionLevel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Tests the retries of failed attempts, in virtual time. */
class RetryTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));

  private static final Duration SECOND = Duration.ofSeconds(1);

  @AfterAll
  static void shutdownTestKit() {
    KIT.shutdownTestKit();
  }

  private static TestClients caller(String policies) {
    return new TestClients(KIT.system(), policies);
  }

  @Test
  void rejectedCallIsRetriedImmediatelyOnAnotherEndpoint() {
    try (TestClients caller = caller("").instances(READY, READY)) {
      caller.rejectWith(
          call -> call.attempt() == 1 ? refusal(RefusalReason.QUEUE_FULL, 300) : Optional.empty());

      assertThat(caller.call(SECOND)).isCompleted();

      assertThat(caller.called).hasSize(2).doesNotHaveDuplicates();
      assertThat(caller.timers()).isZero();
      assertThat(caller.failureCounts()).isEmpty();
    }
  }

  @Test
  void honorsRetryAfterOnceAllEndpointsHaveRejected() {
    try (TestClients caller = caller("").instances(READY, READY)) {
      caller.rejectWith(
          call -> call.attempt() < 3 ? refusal(RefusalReason.QUEUE_FULL, 300) : Optional.empty());

      CompletableFuture<?> call = caller.call(SECOND);

      caller.advance(Duration.ofMillis(299));
      assertThat(call).isNotDone();
      assertThat(caller.called).hasSize(2);
      caller.advance(Duration.ofMillis(52));
      assertThat(call).isCompleted();
      assertThat(caller.called).hasSize(3);
    }
  }

  @Test
  void onlyHigherPriorityCallWaitsToRetryWhenWholeServiceIsOverloaded() throws Exception {
    LoadReport busy = new LoadReport(5, 5, 5000, 1000, AdmissionLevel.SUBLEVELS + 1);
    try (TestClients caller = caller("").instances(READY, READY)) {
      caller.serve(
          call -> assertThat(call.replyLocal(new TestContract.Done(0), false, busy)).isTrue());
      for (int i = 0; i <= 10; i++) {
        assertThat(caller.nestedCall(Priority.HIGH, SECOND)).isCompleted();
        caller.advance(Duration.ofMillis(10));
      }
      caller.called.clear();
      Refusal refusal = refusal(RefusalReason.OVERLOADED, 100).orElseThrow();
      caller.serve(call -> assertThat(call.refuse(refusal, busy)).isTrue());

      MeshFailure failure = failure(caller.nestedCall(Priority.NORMAL, SECOND));
      assertThat(failure.code()).isEqualTo(FailureCode.OVERLOADED);
      assertThat(failure.getMessage()).contains("the whole service is overloaded");
      assertThat(caller.called).hasSize(2).doesNotHaveDuplicates();

      assertThat(caller.nestedCall(Priority.HIGH, SECOND)).isNotDone();
    }
  }

  @Test
  void failsImmediatelyWithRetryAfterIfDeadlineIsTooClose() throws Exception {
    try (TestClients caller = caller("").instances(READY)) {
      caller.rejectWith(call -> refusal(RefusalReason.QUEUE_FULL, 600));

      MeshFailure failure = failure(caller.call(SECOND));

      assertThat(failure.code()).isEqualTo(FailureCode.QUEUE_FULL);
      assertThat(failure.detail().retryAfter()).contains(Duration.ofMillis(600));
      assertThat(failure.getMessage()).contains("deadline would expire before another attempt");
      assertThat(caller.called).hasSize(1);
      assertThat(caller.failureCounts()).isEqualTo(Map.of("MESH-QUEUE-FULL", 1L));
    }
  }

  @Test
  void serviceFailureIsRetriedOnlyIfEnabledAndIdempotent() throws Exception {
    String[] policies = {
      "errands.idempotent = on", "errands.retry.failures = on", "errands.max-attempts = 3"
    };
    for (String policy : policies) {
      try (TestClients caller = caller(policy).instances(READY, READY)) {
        caller.rejectWith(call -> refusal(RefusalReason.FAILED, 0));

        assertThat(failure(caller.call(SECOND)).code()).isEqualTo(FailureCode.SERVICE_FAILED);
        assertThat(caller.called).hasSize(1);
      }
    }
    try (TestClients caller =
        caller("errands { idempotent = on, retry.failures = on }").instances(READY, READY)) {
      caller.rejectWith(
          call -> call.attempt() < 3 ? refusal(RefusalReason.FAILED, 0) : Optional.empty());
      CompletableFuture<?> call = caller.call(SECOND);
      assertThat(caller.timers()).isOne();
      caller.advance(Duration.ofMillis(75));
      assertThat(call).isCompleted();
      assertThat(caller.called.subList(0, 2)).doesNotHaveDuplicates();
    }
  }

  @Test
  void callCountsAsStartedIfAnEarlierAttemptStarted() throws Exception {
    String policy = "errands { idempotent = on, retry.failures = on, max-attempts = 2 }";
    try (TestClients caller = caller(policy).instances(READY, READY)) {
      caller.rejectWith(
          call ->
              refusal(call.attempt() == 1 ? RefusalReason.FAILED : RefusalReason.QUEUE_FULL, 0));

      CompletableFuture<?> call = caller.call(SECOND);
      caller.advance(Duration.ofMillis(75));

      MeshFailure failure = failure(call);
      assertThat(failure.code()).isEqualTo(FailureCode.QUEUE_FULL);
      assertThat(failure.attempts()).map(Attempt::started).containsExactly(Started.YES, Started.NO);
      assertThat(failure.started()).isEqualTo(Started.YES);
    }
  }

  @Test
  void explanationDescribesCurrentRetryBehavior() throws Exception {
    try (TestClients caller = caller("errands.max-attempts = 1").instances(READY)) {
      assertThat(caller.explain().retries()).contains("attempted once");
    }
    try (TestClients caller = caller("errands.retry.failures = on").instances(READY)) {
      assertThat(caller.explain().retries())
          .contains("never after it may have started", "retry budget: 100.");
    }
    try (TestClients caller = caller("errands.idempotent = on").instances(READY)) {
      assertThat(caller.explain().retries()).contains("not if the service fails");
    }
    String retryFailures =
        "errands { idempotent = on, retry { failures = on, budget = 0, per-second = 1 } }";
    try (TestClients caller = caller(retryFailures).instances(READY, READY)) {
      assertThat(caller.explain().retries()).contains("retry.failures is on", "retry budget: 10.");
      assertThat(caller.clients.retriesLeft("errands")).isEqualTo(10);
      caller.rejectWith(call -> refusal(RefusalReason.QUEUE_FULL, 2000));
      for (int i = 0; i < 10; i++) {
        failure(caller.call(SECOND));
      }
      assertThat(caller.explain().retries()).contains("retry budget is exhausted");
      assertThat(failure(caller.call(SECOND)).getMessage()).contains("retry budget is exhausted");
    }
  }

  @Test
  void failureReportsServerSideLimit() throws Exception {
    LimitReached full = new LimitReached("throttle.queue", 1024, false);
    try (TestClients caller = caller("").instances(READY)) {
      caller.rejectWith(
          call ->
              refusal(RefusalReason.QUEUE_FULL, 2000).map(rejection -> rejection.withLimit(full)));
      assertThat(failure(caller.call(SECOND)).detail().limit()).contains(full);

      caller.rejectWith(call -> refusal(RefusalReason.EXPIRED, 0));
      assertThat(failure(caller.call(SECOND)).detail().limit())
          .contains(new LimitReached("deadline", 1000, false));
    }
  }

  @Test
  void onlyDrainRejectionsAreRetriedWithoutBudget() throws Exception {
    String noBudget = "errands.retry { budget = 0, per-second = 0 }";
    try (TestClients caller = caller(noBudget).instances(READY, READY, READY, READY, READY)) {
      caller.rejectWith(call -> refusal(RefusalReason.QUEUE_FULL, 0));
      assertThat(failure(caller.call(SECOND)).getMessage())
          .contains("not retried: the retry budget is exhausted");
      assertThat(caller.clients.callerStats())
          .extracting(CallerLimitsSnapshot::retries, CallerLimitsSnapshot::retriesRejected)
          .containsExactly(tuple(0L, 1L));
      assertThat(caller.called).hasSize(1);

      caller.rejectWith(
          call -> call.attempt() < 5 ? refusal(RefusalReason.DRAINING, 0) : Optional.empty());
      assertThat(caller.call(SECOND)).isCompleted();
      assertThat(caller.called).hasSize(6);
    }
  }

  @Test
  void nestedCallOfRetryIsRetriedOnlyOnDrainRejection() throws Exception {
    try (TestClients caller = caller("").instances(READY, READY)) {
      caller.rejectWith(call -> refusal(RefusalReason.QUEUE_FULL, 0));
      assertThat(failure(caller.nestedCall(2, SECOND)).getMessage())
          .contains("parent call is already a retry");
      assertThat(caller.attempts).containsExactly(2);

      caller.rejectWith(
          call -> call.attempt() == 2 ? refusal(RefusalReason.DRAINING, 0) : Optional.empty());
      assertThat(caller.nestedCall(2, SECOND)).isCompleted();
      assertThat(caller.attempts).containsExactly(2, 2, 3);
    }
  }

  @Test
  void callCanceledDuringBackoffIsNotRetried() {
    try (TestClients caller = caller("").instances(READY)) {
      caller.rejectWith(call -> refusal(RefusalReason.QUEUE_FULL, 100));
      CompletableFuture<?> call = caller.call(SECOND);

      assertThat(call.cancel(true)).isTrue();
      caller.advance(SECOND);

      assertThat(caller.called).hasSize(1);
    }
  }

  @Test
  void unknownOperationFailsAfterAllEndpointsRejectIt() throws Exception {
    try (TestClients caller = caller("").instances(READY, READY)) {
      caller.rejectWith(call -> refusal(RefusalReason.UNKNOWN_OPERATION, 0));

      assertThat(failure(caller.call(SECOND)).code()).isEqualTo(FailureCode.UNKNOWN_OPERATION);
      assertThat(caller.called).hasSize(2);
    }
  }

  @Test
  void rejectedOperationLeavesPartOfTheRetryBudget() throws Exception {
    try (TestClients caller = caller("").instances(READY, READY)) {
      caller.rejectWith(call -> refusal(RefusalReason.QUEUE_FULL, 2000));
      for (int i = 0; i < 200; i++) {
        failure(caller.call(SECOND));
      }

      assertThat(failure(caller.call(SECOND)).getMessage())
          .containsPattern("retry budget is exhausted; errands/.* holds the largest share");
      assertThat(caller.clients.retriesLeft("errands")).isBetween(20L, 25L);

      caller.advance(Duration.ofSeconds(12));
      assertThat(failure(caller.call(SECOND)).attempts()).hasSize(2);
    }
  }
}
