package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneStatus;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus;
import io.actormesh.runtime.node.WorkflowStatus.Phase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.throttle.Rate;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A job queue with one job in each state. The ID of a job names the state in which the writer
 * leaves it, and is also the name of its lane.
 */
final class ParcelNotices {

  record Notice(String text) {}

  /** The job that has used the only permit of the lane {@link #METERED}. */
  private static final String SENT = "sent";

  private static final String METERED = "metered";
  private static final String PAUSED = "paused";
  private static final String CLAIMED = "claimed";
  private static final String SCHEDULED = "scheduled";
  private static final String FAILED = "failed";

  /** A time that outlasts every run of the test, but ends before {@link RecordedRelease#DUE}. */
  private static final Duration LONG = Duration.ofDays(20_000);

  private static final LaneLimits ONE_PERMIT =
      LaneLimits.concurrency(3).withRate(new Rate(1, LONG, 1));

  private final Map<String, String> keys = new ConcurrentHashMap<>();
  private final Map<String, Integer> attempts = new ConcurrentHashMap<>();
  private final boolean writer;
  private final Workflow<Notice> queue;

  ParcelNotices(boolean writer) {
    this.writer = writer;
    queue =
        Workflow.builder("notices", Notice.class)
            .lanes(LaneLimits.concurrency(8))
            .step("send", this::send)
            .retries(LONG)
            .stepTimeout(Duration.ofMinutes(5))
            .retention(Duration.ofDays(36_000))
            .build();
  }

  void host(MeshNodeBuilder node) {
    node.host(queue);
  }

  private CompletionStage<Notice> send(Notice notice, StepContext run) {
    keys.put("send " + run.id(), run.idempotencyKey());
    attempts.put(run.id(), run.attempt());
    if (!writer || run.id().equals(SENT)) {
      return completedFuture(new Notice(notice.text() + " by " + (writer ? "writer" : "reader")));
    }
    return run.id().equals(CLAIMED)
        ? new CompletableFuture<>()
        : failedFuture(new IllegalStateException("The mail server is down"));
  }

  /** Brings each job into its state. */
  void write(MeshCluster mesh, String url) throws SQLException {
    WorkflowClient<Notice> client = queue.client(mesh);
    get(client.lane(PAUSED).pause());
    get(client.lane(METERED).limit(ONE_PERMIT));
    get(client.start(SENT, new Notice(SENT), METERED));
    awaitPhase(mesh, SENT, Phase.COMPLETED);
    for (String id : List.of(METERED, PAUSED, CLAIMED, SCHEDULED, FAILED)) {
      get(client.start(id, new Notice(id), id));
    }
    for (String id : List.of(SCHEDULED, FAILED)) {
      await(id).atMost(30, SECONDS).until(() -> status(mesh, id).failedAttempts() == 1);
    }
    get(client.retry(FAILED));
    awaitPhase(mesh, FAILED, Phase.FAILED);
    for (String row :
        List.of(
            "actormesh_reminder where actor_key = 'scheduled' and message_type like '3/%'",
            "actormesh_pending where lane = 'claimed' and lane_queue = 2",
            "actormesh_pending where lane = 'paused'",
            "actormesh_pending where lane = 'metered'")) {
      await(row).atMost(30, SECONDS).until(() -> Sql.count(url, row) == 1);
    }
    await().atMost(30, SECONDS).until(() -> attempts.containsKey(CLAIMED));
    assertThat(attempts).containsOnlyKeys(SENT, CLAIMED, SCHEDULED, FAILED);
    RecordedKeys.write(url, keys);
  }

  /** Checks that only the claimed job continues by itself, and then releases the others. */
  void check(MeshCluster mesh, String url) throws SQLException {
    WorkflowClient<Notice> client = queue.client(mesh);
    assertThat(status(mesh, SENT).state().text()).isEqualTo("sent by writer");
    assertSent(mesh, CLAIMED, 1);
    assertThat(status(mesh, SCHEDULED).nextAttempt().orElseThrow())
        .isBetween(Instant.parse("2080-01-01T00:00:00Z"), RecordedRelease.DUE);
    assertThat(lane(mesh, SCHEDULED).retrying()).isOne();
    assertThat(lane(mesh, PAUSED).paused()).isTrue();
    assertThat(lane(mesh, METERED).limits()).isEqualTo(ONE_PERMIT);
    assertThat(get(client.failed(FAILED, 10)).instances())
        .map(job -> job.id() + " " + job.step() + " " + job.attempts())
        .containsExactly("failed send 2");
    assertThat(attempts).containsOnlyKeys(CLAIMED);

    get(client.lane(PAUSED).resume());
    get(client.lane(METERED).resetLimit());
    assertThat(get(client.retryFailed(FAILED))).isOne();

    assertSent(mesh, PAUSED, 1);
    assertSent(mesh, METERED, 1);
    awaitPhase(mesh, FAILED, Phase.COMPLETED);
    assertKey(url, CLAIMED);
    assertKey(url, FAILED);
  }

  /** Checks the scheduled retry, after the clock has passed {@link RecordedRelease#DUE}. */
  void checkAfterDueTime(MeshCluster mesh, String url) throws SQLException {
    assertSent(mesh, SCHEDULED, 2);
    assertKey(url, SCHEDULED);
  }

  private void assertSent(MeshCluster mesh, String id, int attempt) {
    awaitPhase(mesh, id, Phase.COMPLETED);
    assertThat(status(mesh, id).state().text()).isEqualTo(id + " by reader");
    assertThat(attempts).containsEntry(id, attempt);
  }

  private void assertKey(String url, String id) throws SQLException {
    assertThat(keys).containsEntry("send " + id, RecordedKeys.read(url, "send " + id));
  }

  private void awaitPhase(MeshCluster mesh, String id, Phase phase) {
    await(id).atMost(30, SECONDS).until(() -> status(mesh, id).phase(), phase::equals);
  }

  private LaneStatus lane(MeshCluster mesh, String name) {
    return get(queue.client(mesh).lane(name).status());
  }

  private WorkflowStatus<Notice> status(MeshCluster mesh, String id) {
    return get(queue.client(mesh).status(id)).orElseThrow();
  }
}
