package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.WorkflowStatus.Phase.ABANDONED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPENSATED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPENSATING;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPLETED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.FAILED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.RUNNING;
import static io.actormesh.test.Stages.get;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.RetryLater;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowBuilder;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus;
import io.actormesh.runtime.node.WorkflowStep;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class WorkflowRetriesTest {

  record Job() {}

  private static final Duration TIMEOUT = ofSeconds(30);
  private static final WorkflowStep<Job> DOWN = (job, run) -> failedFuture(new IOException("down"));
  private static final WorkflowStep<Job> UP = (job, run) -> completedFuture(job);

  /** The behavior of each instance's actions, by ID. */
  private static final Map<String, WorkflowStep<Job>> ACTIONS = new ConcurrentHashMap<>();

  private static final WorkflowStep<Job> ACTION =
      (job, run) -> ACTIONS.getOrDefault(run.id(), UP).run(job, run);

  private static final Map<String, Workflow<Job>> WORKFLOWS =
      Map.of(
          "plain", posting("plain").build(),
          "daily", posting("daily").retries(ofMinutes(5), ofDays(2)).build(),
          "daily-lanes",
              posting("daily-lanes")
                  .retries(ofMinutes(5), ofDays(2))
                  .lanes(LaneLimits.concurrency(2))
                  .build(),
          "quick", posting("quick").retries(ofMillis(50)).stepTimeout(ofSeconds(1)).build(),
          "quick-lanes",
              posting("quick-lanes")
                  .retries(ofMillis(50))
                  .stepTimeout(ofSeconds(1))
                  .lanes(LaneLimits.concurrency(2))
                  .build(),
          "limited", posting("limited").retries(ofDays(2)).giveUpAfter(ofHours(1), ACTION).build());

  private static final ServiceContract<Counters.Command> STOCK = Counters.contract("stock");

  private static MeshCluster mesh;

  private final String id = UUID.randomUUID().toString();
  private final List<Integer> attempts = new CopyOnWriteArrayList<>();
  private WorkflowClient<Job> jobs = clientOf("plain");

  private static WorkflowClient<Job> clientOf(String workflow) {
    return requireNonNull(WORKFLOWS.get(workflow)).client(mesh);
  }

  private static WorkflowBuilder<Job> posting(String name) {
    return Workflow.builder(name, Job.class).step("post", ACTION);
  }

  @BeforeAll
  static void startMesh() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config("actormesh.services.default.deadline = 30 s")
            .each(
                (node, index) -> {
                  Counters.host(node, STOCK);
                  WORKFLOWS.values().forEach(node::host);
                })
            .start();
  }

  @AfterAll
  static void stopMesh() {
    if (mesh != null) {
      mesh.close();
    }
  }

  private void behave(WorkflowStep<Job> action) {
    ACTIONS.put(
        id,
        (job, run) -> {
          attempts.add(run.attempt());
          return action.run(job, run);
        });
  }

  private void start(String workflow, WorkflowStep<Job> action) {
    behave(action);
    jobs = clientOf(workflow);
    get(jobs.start(id, new Job()));
  }

  private WorkflowStatus<Job> status() {
    return get(jobs.status(id)).orElseThrow();
  }

  private WorkflowStatus.Phase result() {
    return get(jobs.result(id, TIMEOUT)).phase();
  }

  private void awaitFailures(int count) {
    await().atMost(TIMEOUT).until(() -> status().failedAttempts() == count);
  }

  @ParameterizedTest
  @ValueSource(strings = {"daily", "daily-lanes"})
  void scheduleRunsOverDaysWithOneKeyAndStartsAgainAfterARetry(String workflow) {
    Set<String> keys = ConcurrentHashMap.newKeySet();
    start(
        workflow,
        (job, run) -> {
          keys.add(run.idempotencyKey());
          return DOWN.run(job, run);
        });
    mesh.advance(ofMinutes(4));
    assertThat(attempts).containsExactly(1);
    mesh.advance(ofDays(1));
    assertThat(status().phase()).isEqualTo(RUNNING);
    assertThat(status().lastError()).contains("down");
    Instant next = status().nextAttempt().orElseThrow();
    assertThat(Duration.between(mesh.clock().instant(), next)).isBetween(ofHours(24), ofHours(25));

    mesh.advance(ofDays(60));
    assertThat(result()).isEqualTo(FAILED);
    assertThat(status().nextAttempt()).isEmpty();
    assertThat(attempts).containsExactly(1, 2, 3);

    assertThat(get(jobs.retry(id)).orElseThrow().phase()).isEqualTo(RUNNING);
    awaitFailures(4);
    behave(UP);
    get(jobs.retry(id));
    assertThat(result()).isEqualTo(COMPLETED);
    assertThat(attempts).containsExactly(1, 2, 3, 4, 5);
    assertThat(keys).hasSize(1);
  }

  @Test
  void stageThatOutlastsItsTimeoutKeepsItsLanesSlot() {
    jobs = clientOf("quick-lanes");
    CompletableFuture<Job> request = new CompletableFuture<>();
    ACTIONS.put(
        id,
        (job, run) -> {
          attempts.add(run.attempt());
          return request;
        });
    jobs.lane(id).limit(LaneLimits.concurrency(1)).join();

    jobs.start(id, new Job(), id).join();
    await().atMost(TIMEOUT).until(() -> jobs.status(id).join().orElseThrow().failedAttempts() == 1);
    await().atMost(TIMEOUT).during(ofSeconds(1)).until(() -> attempts.size() == 1);

    request.completeExceptionally(new IOException("reset"));
    await().atMost(TIMEOUT).until(() -> attempts.size() == 2);
  }

  @Test
  void stepWithoutAScheduleCanAskForADelay() {
    start(
        "plain",
        (job, run) ->
            run.attempt() < 3 ? failedFuture(new RetryLater(ofDays(1), "busy")) : UP.run(job, run));

    mesh.advance(ofHours(47));
    assertThat(status().lastError()).contains("busy");
    assertThat(attempts).containsExactly(1, 2);
    mesh.advance(ofHours(2));

    assertThat(status().phase()).isEqualTo(COMPLETED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"quick", "quick-lanes"})
  void timeoutUsesARetryAndALateSuccessCompletesTheFailedInstance(String workflow) {
    CompletableFuture<Job> first = new CompletableFuture<>();
    start(workflow, (job, run) -> run.attempt() == 1 ? first : DOWN.run(job, run));
    assertThat(result()).isEqualTo(FAILED);
    assertThat(attempts).containsExactly(1, 2);

    first.complete(new Job());

    await().atMost(TIMEOUT).until(() -> status().phase() == COMPLETED);
  }

  @Test
  void refusalsWhileAThreadBlocksUseNoRetry() {
    CountDownLatch release = new CountDownLatch(1);
    start(
        "quick",
        (job, run) ->
            release.await(30, TimeUnit.SECONDS) && run.attempt() > 1
                ? UP.run(job, run)
                : DOWN.run(job, run));
    awaitFailures(1);
    assertThat(status().lastError()).contains("The step post has exceeded its stepTimeout");
    await().during(ofMillis(500)).atMost(TIMEOUT).until(() -> status().failedAttempts() == 1);

    release.countDown();

    assertThat(result()).isEqualTo(COMPLETED);
    assertThat(attempts).containsExactly(1, 2);
  }

  @Test
  void rejectionIsFinalUnlessAnEarlierAttemptIsInDoubt() {
    WorkflowStep<Job> gone = (job, run) -> failedFuture(new StatusReply.ErrorMessage("gone"));
    start("daily", gone);
    assertThat(result()).isEqualTo(COMPENSATED);

    start("quick", (job, run) -> (run.attempt() == 1 ? DOWN : gone).run(job, run));

    assertThat(result()).isEqualTo(FAILED);
    assertThat(status().lastError()).contains("gone");
  }

  @ParameterizedTest
  @ValueSource(strings = {"daily", "daily-lanes"})
  void canceledInstanceGetsNoFurtherAttempt(String workflow) {
    start(workflow, DOWN);
    awaitFailures(1);

    assertThat(get(jobs.cancel(id, "obsolete")).orElseThrow().phase()).isEqualTo(ABANDONED);
    mesh.advance(ofDays(3));

    assertThat(attempts).containsExactly(1);
  }

  @Test
  void retryThatWaitsForItsTurnIsCanceledWithoutOne() {
    start("daily-lanes", DOWN);
    awaitFailures(1);
    CompletableFuture<Job> held = new CompletableFuture<>();
    CountDownLatch running = new CountDownLatch(2);
    for (String other : List.of(id + "-1", id + "-2")) {
      ACTIONS.put(
          other,
          (job, run) -> {
            running.countDown();
            return held;
          });
      get(jobs.start(other, new Job()));
    }
    await().atMost(TIMEOUT).until(() -> running.getCount() == 0);

    try {
      get(jobs.retry(id));
      get(jobs.cancel(id, "obsolete"));
      assertThat(get(jobs.result(id, ofSeconds(20))).phase()).isEqualTo(ABANDONED);
      assertThat(attempts).containsExactly(1);
    } finally {
      held.complete(new Job());
    }
  }

  @Test
  void limitDoesNotWaitForTheRetryAndItsActionHasNoSchedule() {
    start(
        "limited",
        (job, run) ->
            run.reason().isEmpty() ? DOWN.run(job, run) : failedFuture(new RetryLater(ofHours(1))));

    mesh.advance(ofMinutes(210));
    assertThat(status().phase()).isEqualTo(COMPENSATING);
    assertThat(attempts).containsExactly(1, 1, 2, 3);
    behave(UP);
    mesh.advance(ofHours(1));

    assertThat(status().phase()).isEqualTo(COMPENSATED);
    assertThat(status().reason()).contains("post: gave up after PT1H");
  }

  @Test
  void retryRepeatsNoEffectAndEvaluatesTheRejectionThatCausedItsFailure() {
    start(
        "daily",
        (job, run) ->
            run.client(STOCK)
                .askWithStatus(Counters.Take::new, id + "-a", 1)
                .thenCompose(done -> run.client(STOCK).askWithStatus(Counters.Take::new, id, 25))
                .exceptionallyCompose(
                    rejection -> failedFuture(new IOException("no stock", rejection))));
    awaitFailures(1);

    get(mesh.client(STOCK).askWithStatus(Counters.Put::new, id, 5));
    get(jobs.retry(id));

    assertThat(result()).isEqualTo(COMPLETED);
    assertThat(get(mesh.client(STOCK).ask(Counters.Read::new, id + "-a")).units()).isEqualTo(19);
  }

  @ParameterizedTest
  @ValueSource(strings = {"daily", "daily-lanes"})
  void attemptsThatNeverStartedACallLeaveNothingInDoubt(String workflow) {
    start(
        workflow,
        (job, run) ->
            run.client(Counters.contract("absent"))
                .withDeadline(ofMillis(50))
                .askWithStatus(Counters.Take::new, id, 1));
    mesh.advanceThroughOutage(ofDays(3));
    assertThat(result()).isEqualTo(FAILED);

    assertThat(get(jobs.cancel(id, "obsolete")).orElseThrow().phase()).isEqualTo(COMPENSATED);
  }

  @Test
  void attemptThatACrashHasHiddenUsesNoRetry() {
    start(
        "daily",
        (job, run) -> attempts.size() == 1 ? new CompletableFuture<Job>() : DOWN.run(job, run));
    await().atMost(TIMEOUT).until(() -> attempts.size() == 1);

    mesh.kill(mesh.nodes().get(0));
    mesh.start();
    jobs = clientOf("daily");
    awaitFailures(1);

    assertThat(attempts).containsExactly(1, 1);
  }

  @Test
  void invalidSchedulesAndLanesAreRefused() {
    Duration[] tooMany = Collections.nCopies(1_001, ofHours(1)).toArray(Duration[]::new);

    assertThatThrownBy(() -> posting("a").retries(tooMany)).hasMessageContaining("at most 1000");
    assertThatThrownBy(() -> posting("a").retries(Duration.ZERO)).hasMessageContaining("1 ms to");
    assertThatThrownBy(() -> posting("a").retries().retries()).hasMessageContaining("at most once");
    assertThatThrownBy(() -> posting("a").delay("d", ofDays(1)).retries())
        .hasMessageContaining("after step");
    assertThatThrownBy(() -> get(jobs.start(id, new Job(), ""))).hasMessageContaining("1 to 100");
    assertThatThrownBy(() -> get(jobs.start(id, new Job(), "a")))
        .hasMessageContaining("has no lanes");
  }
}
