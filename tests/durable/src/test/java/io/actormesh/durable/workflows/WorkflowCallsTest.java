package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPLETED;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.test.CapturedLogs;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests actions that make several unnamed calls to one target. */
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WorkflowCallsTest {
  record Job(String id) {}

  record Next(ActorRef<Integer> replyTo) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String STEP = "post";
  private static final ServiceContract<Next> SEQUENCE = ServiceContract.of("sequence", Next.class);
  private static final Topic<Job> JOBS = Topic.of("jobs", Job.class);

  private final AtomicInteger attempts = new AtomicInteger();
  private final AtomicInteger sequence = new AtomicInteger();
  private volatile BiFunction<StepContext, Integer, CompletionStage<?>> action =
      (run, attempt) -> completedFuture(true);
  private final Workflow<Job> workflow =
      Workflow.builder("postings", Job.class)
          .step(STEP, (job, run) -> action.apply(run, attempts.incrementAndGet()))
          .build();

  private MeshCluster mesh;
  private String id;

  @BeforeAll
  void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config("actormesh.services.default.deadline = 30 s")
            .each(
                (node, index) -> {
                  Ledger.host(node);
                  node.host(workflow)
                      .host(JOBS)
                      .subscribe(
                          Subscription.fromNow(JOBS, Ledger.CONTRACT),
                          (message, ledger) -> Ledger.post(ledger, message.value().id(), "job", 1))
                      .host(
                          SEQUENCE,
                          () ->
                              Behaviors.receiveMessage(
                                  next -> {
                                    next.replyTo().tell(sequence.incrementAndGet());
                                    return Behaviors.same();
                                  }));
                })
            .start();
  }

  @AfterAll
  void stop() {
    if (mesh != null) {
      mesh.close();
    }
  }

  @BeforeEach
  void reset() {
    id = UUID.randomUUID().toString();
    attempts.set(0);
  }

  /** Runs an instance whose action fails after its calls in each attempt but the last. */
  private void complete(
      int lastAttempt, BiFunction<StepContext, Integer, CompletionStage<?>> calls) {
    action =
        (run, attempt) ->
            calls
                .apply(run, attempt)
                .thenRun(
                    () -> {
                      if (attempt < lastAttempt) {
                        throw new IllegalStateException("The attempt fails after its calls");
                      }
                    });
    get(workflow.client(mesh).start(id, new Job(id)));
    assertThat(get(workflow.client(mesh).result(id, TIMEOUT)).phase()).isEqualTo(COMPLETED);
    assertThat(attempts).hasValue(lastAttempt);
  }

  private CompletableFuture<Balance> post(
      ServiceClient<Ledger.Command> client, boolean declared, long cents) {
    return declared
        ? Ledger.postOnce(client, id, "post", cents)
        : Ledger.post(client, id, "post", cents);
  }

  private CompletableFuture<Balance> post(StepContext run, boolean declared, long cents) {
    return post(run.client(Ledger.CONTRACT), declared, cents);
  }

  private Balance balance() {
    return get(Ledger.read(mesh.client(Ledger.CONTRACT), id));
  }

  @ParameterizedTest
  @CsvSource({"false, 10, 1", "false, 10, 2", "false, 11, 2", "true, 10, 2", "true, 11, 2"})
  void eachCallTakesEffectOnce(boolean declared, long second, int lastAttempt) {
    complete(
        lastAttempt,
        (run, attempt) ->
            post(run, declared, 10).thenCompose(first -> post(run, declared, second)));

    assertThat(balance().cents()).isEqualTo(10 + second);
  }

  @Test
  void oneWayCallsTakeEffectOnceAndInOrder() {
    List<String> names = List.of("a", "a", "b", "c", "a");
    complete(
        2,
        (run, attempt) -> {
          for (String name : names) {
            var unused = run.client(Ledger.CONTRACT).tell(new Ledger.Note(id, name));
          }
          return completedFuture(true);
        });

    Balance expected = Balance.EMPTY;
    for (String name : names) {
      expected = expected.after(new Ledger.Posted(name, 0));
    }
    assertThat(balance()).isEqualTo(expected);
  }

  @Test
  void repeatedReadReturnsTheCurrentState() {
    List<Long> read = new CopyOnWriteArrayList<>();
    complete(
        1,
        (run, attempt) ->
            Ledger.read(run.client(Ledger.CONTRACT), id)
                .thenAccept(before -> read.add(before.cents()))
                .thenCompose(done -> post(run, false, 10))
                .thenCompose(posted -> Ledger.read(run.client(Ledger.CONTRACT), id))
                .thenAccept(after -> read.add(after.cents())));

    assertThat(read).containsExactly(0L, 10L);
  }

  @Test
  void repeatedCallReachesAStatelessService() {
    complete(
        1,
        (run, attempt) ->
            run.client(SEQUENCE)
                .ask(Next::new)
                .thenCompose(first -> run.client(SEQUENCE).ask(Next::new)));

    assertThat(sequence).hasValue(2);
  }

  @Test
  void equalMessagesArePublishedOnceEach() {
    complete(
        2,
        (run, attempt) ->
            run.publisher(JOBS)
                .publish(new Job(id))
                .thenCompose(first -> run.publisher(JOBS).publish(new Job(id))));

    await().atMost(TIMEOUT).until(() -> balance().cents() >= 2);
    mesh.awaitConsumers();
    assertThat(balance().cents()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void firstCallHasTheKeyOfTheStepsNameAndMayChangeItsMessage(boolean declared) {
    complete(
        2,
        (run, attempt) ->
            attempt == 1
                ? post(run.client(Ledger.CONTRACT).step(STEP), declared, 10)
                : post(run, declared, 11));

    assertThat(balance().cents()).isEqualTo(10);
  }

  @Test
  void firstCallOfAnEarlierAttemptDoesNotRunAgainAsALaterCall() {
    complete(
        3,
        (run, attempt) ->
            switch (attempt) {
              case 1 -> post(run, true, 10);
              case 2 -> post(run, true, 11).thenCompose(first -> post(run, true, 10));
              default -> post(run, true, 10).thenCompose(first -> post(run, true, 11));
            });

    assertThat(balance().cents()).isEqualTo(21);
  }

  @Test
  void callAsTheServiceLogsNoWarningAboutAStepName() {
    try (CapturedLogs logs = CapturedLogs.root().start()) {
      complete(1, (run, attempt) -> post(run.client(Ledger.CONTRACT).asService(), false, 10));

      assertThat(logs.messages()).noneMatch(message -> message.contains("step name"));
    }
  }
}
