package io.actormesh.durable.consumers;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Partitions;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus.Phase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.throttle.Rate;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The lanes of a consumer, a subscription and a workflow on two nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class LaneDeliveryContract {
  record Job(String key, String text) {}

  enum Kind {
    CONSUMER,
    SUBSCRIPTION,
    WORKFLOW
  }

  static final LaneLimits LIMITS = LaneLimits.concurrency(2);
  static final Topic<Job> TOPIC = Topic.of("posts", Job.class);
  private static final EventConsumer<Blog.Posted> CONSUMER =
      EventConsumer.fromNow("reader", Blog.CONTRACT, Blog.Posted.class).withLanes(":", LIMITS);
  static final Subscription<Job, Blog.Command> SUBSCRIPTION =
      Subscription.fromNow(TOPIC, Blog.CONTRACT)
          .withLanes(":", LIMITS.withRate(Rate.perSecond(500)));

  private final Workflow<Job> workflow =
      Workflow.builder("jobs", Job.class).lanes(LIMITS).step("run", (job, run) -> run(job)).build();
  final Map<String, List<String>> started = new ConcurrentHashMap<>();
  final Map<String, CompletableFuture<?>> gates = new ConcurrentHashMap<>();
  final Workflow<Job> retried =
      Workflow.builder("retried", Job.class)
          .lanes(LIMITS)
          .step(
              "run",
              (job, run) -> run.attempt() == 1 ? failedFuture(new IOException("down")) : run(job))
          .retries(Duration.ofMinutes(1))
          .build();
  String url;
  MeshCluster mesh;

  /** Starts the database and returns its JDBC URL. */
  abstract String startDatabase() throws Exception;

  abstract void stopDatabase();

  @BeforeAll
  void start() throws Exception {
    String settings =
        "actormesh.keyed.partitions = 16\nactormesh.services.default.deadline = 30 s\n";
    url = startDatabase();
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(Sql.settings(url) + settings)
            .each((node, index) -> describe(node))
            .start();
    List.of("blog", "posts", "jobs").forEach(name -> Partitions.awaitBalanced(mesh, name, 2));
  }

  private void describe(MeshNodeBuilder node) {
    Blog.host(node);
    node.host(TOPIC)
        .host(workflow)
        .host(retried)
        .consume(CONSUMER, this::read)
        .subscribe(SUBSCRIPTION, (message, blog) -> run(message.value()));
  }

  @AfterAll
  void stop() {
    if (mesh != null) {
      mesh.close();
    }
    stopDatabase();
  }

  private CompletionStage<?> read(Event<Blog.Posted> event, ServiceClients clients) {
    CompletionStage<?> done = run(new Job(event.key(), event.value().text()));
    return event.value().text().equals("erase")
        ? clients.entities("blog").erase(event.key())
        : done;
  }

  private CompletionStage<Job> run(Job job) {
    String lane = job.key().substring(0, job.key().indexOf(':'));
    started(lane).add(job.text());
    return gates.getOrDefault(lane, completedFuture(job)).thenApply(open -> job);
  }

  List<String> started(String lane) {
    return started.computeIfAbsent(lane, any -> new CopyOnWriteArrayList<>());
  }

  void submit(Kind kind, String lane, int jobs) {
    IntStream.range(0, jobs)
        .mapToObj(i -> new Job(lane + ":" + i, Integer.toString(i)))
        .<CompletionStage<?>>map(
            job ->
                switch (kind) {
                  case CONSUMER -> Blog.write(mesh, job.key(), job.text());
                  case SUBSCRIPTION -> mesh.asService().publisher(TOPIC).publish(job.key(), job);
                  case WORKFLOW -> workflow.client(mesh).start(job.key(), job, lane);
                })
        .toList()
        .forEach(stage -> get(stage));
  }

  Lane lane(Kind kind, String name) {
    return switch (kind) {
      case CONSUMER -> mesh.lane(CONSUMER, name);
      case SUBSCRIPTION -> mesh.lane(SUBSCRIPTION, name);
      case WORKFLOW -> workflow.client(mesh).lane(name);
    };
  }

  void awaitStarts(String lane, int count) {
    await()
        .atMost(30, SECONDS)
        .pollInterval(10, MILLISECONDS)
        .untilAsserted(() -> assertThat(started(lane)).hasSize(count));
  }

  @ParameterizedTest
  @EnumSource
  void rateAndPauseFollowTheClockOfTheTestKit(Kind kind) {
    String lane = kind + "-hourly";
    get(lane(kind, lane).limit(LIMITS.withRate(new Rate(1, Duration.ofHours(1), 1))));
    submit(kind, lane, 5);
    mesh.advance(Duration.ofMinutes(150));
    assertThat(started(lane)).hasSize(3);

    get(lane(kind, lane).pause());
    mesh.advance(Duration.ofDays(1));
    mesh.awaitConsumers();
    assertThat(started(lane)).hasSize(3);

    get(lane(kind, lane).resetLimit());
    get(lane(kind, lane).resume());
    mesh.awaitConsumers();
    assertThat(started(lane)).hasSize(5);
  }

  @Test
  void eventsOfAKeyStayInOrderAndOtherTypesUseNoTurn() {
    get(
        lane(Kind.CONSUMER, "ordered")
            .limit(LIMITS.withRate(new Rate(1, Duration.ofHours(1), 20))));
    for (int i = 0; i < 20; i += 2) {
      get(Blog.write(mesh, "ordered:key", "" + i, "" + (i + 1), "+1"));
    }
    mesh.awaitConsumers();
    assertThat(started("ordered"))
        .isEqualTo(IntStream.range(0, 20).mapToObj(Integer::toString).toList());
  }

  @Test
  void handlerErasesItsKeyFromTheNodeOfTheLane() {
    IntStream.range(0, 6).forEach(i -> get(Blog.write(mesh, "erased:" + i, "erase")));
    mesh.awaitConsumers();
    IntStream.range(0, 6)
        .forEach(i -> assertThat(get(Blog.write(mesh, "erased:" + i, "again"))).isOne());
    mesh.awaitConsumers();
    assertThat(started("erased")).hasSize(12);
  }

  @Test
  void largeEventsAreDelivered() {
    IntStream.range(0, 4).forEach(i -> get(Blog.write(mesh, "large:" + i, "x".repeat(100_000))));
    awaitStarts("large", 4);
  }

  @Test
  void canceledInstancesEndInAPausedLaneWithoutAnAttempt() {
    WorkflowClient<Job> jobs = workflow.client(mesh);
    get(jobs.lane("canceled").pause());
    submit(Kind.WORKFLOW, "canceled", 7);
    mesh.awaitConsumers();
    IntStream.range(0, 6).forEach(i -> get(jobs.cancel("canceled:" + i, "obsolete")));
    mesh.awaitConsumers();
    IntStream.range(0, 6)
        .forEach(
            i ->
                assertThat(get(jobs.status("canceled:" + i)).orElseThrow().phase())
                    .isEqualTo(Phase.COMPENSATED));

    get(jobs.lane("canceled").resume());
    mesh.awaitConsumers();
    assertThat(started("canceled")).containsExactly("6");
  }
}
