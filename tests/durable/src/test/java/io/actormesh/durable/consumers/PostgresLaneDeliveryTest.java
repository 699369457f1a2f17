package io.actormesh.durable.consumers;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.throttle.Rate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs {@link LaneDeliveryContract} on PostgreSQL, and adds the tests of lanes whose logic is the
 * same on all databases.
 */
@Tag("full")
class PostgresLaneDeliveryTest extends LaneDeliveryContract {

  private @Nullable PostgresDatabase database;

  @Override
  String startDatabase() throws Exception {
    PostgresDatabase started = PostgresDatabase.create();
    database = started;
    return started.url();
  }

  @Override
  void stopDatabase() {
    if (database != null) {
      database.close();
    }
  }

  @Test
  void overdueRetryDoesNotWaitForThoseOfAnotherLane() throws Exception {
    for (String lane : List.of("dead", "quiet;é")) {
      get(retried.client(mesh).start(lane + ":1", new Job(lane + ":1", "retry"), lane));
    }
    String rows = "actormesh_reminder where service = 'retried' and name = 'due'";
    await().atMost(30, SECONDS).until(() -> Sql.count(url, rows) == 2);
    // As during downtime, both retries become overdue without being sent.
    String reschedule =
        "update actormesh_reminder set due = @, next_try = @ where service = 'retried'";
    Sql.execute(url, reschedule.replace("@", Long.toString(Long.MAX_VALUE / 2)));
    mesh.advance(Duration.ofMinutes(2));
    try {
      Sql.execute(
          url,
          "insert into actormesh_reminder select service, concat('copy', n), name, n, 0, n, 0,"
              + " message_type, message from actormesh_reminder, generate_series(1, 21000) g(n)"
              + " where service = 'retried' and actor_key = 'dead:1'");
      Sql.execute(url, reschedule.replace("@", "20000") + " and actor_key = 'quiet;é:1'");

      awaitStarts("quiet;é", 1);

      assertThat(Sql.count(url, rows + " and due < 20000")).isGreaterThan(1000);
    } finally {
      Sql.execute(url, "delete from " + rows);
    }
  }

  @ParameterizedTest
  @EnumSource
  void hangingLaneKeepsItsLimitOnBothNodesAndDelaysNoOtherLane(Kind kind) {
    String lane = kind + "-hanging";
    CompletableFuture<Boolean> gate = new CompletableFuture<>();
    gates.put(lane, gate);
    try {
      submit(kind, lane, 30);
      for (int i = 0; i < 4; i++) {
        submit(kind, kind + "-quiet" + i, 3);
        awaitStarts(kind + "-quiet" + i, 3);
      }
      awaitStarts(lane, 2);
      get(lane(kind, lane).limit(LaneLimits.concurrency(5)));
      awaitStarts(lane, 5);
    } finally {
      gate.complete(true);
    }
    mesh.awaitConsumers();
    assertThat(started(lane)).hasSize(30).doesNotHaveDuplicates();
  }

  @Test
  void messagesWithoutAnOrderingKeyShareTheDefaultLane() {
    get(lane(Kind.SUBSCRIPTION, "default").pause());
    get(mesh.asService().publisher(TOPIC).publish(new Job("unordered:1", "text")));
    mesh.awaitConsumers();
    assertThat(started("unordered")).isEmpty();

    get(lane(Kind.SUBSCRIPTION, "default").resume());
    awaitStarts("unordered", 1);
  }

  @Test
  void hostsOfTheTopicKnowTheLimitsOfTheSubscription() {
    await()
        .atMost(30, SECONDS)
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(get(lane(Kind.SUBSCRIPTION, "idle").status()).limits())
                    .isEqualTo(LIMITS.withRate(Rate.perSecond(500))));
  }

  @Test
  void keyWithAnInvalidLaneIsParked() {
    get(Blog.write(mesh, ":nameless", "text"));
    var consumers = mesh.node(0).consumers();
    await().atMost(30, SECONDS).until(() -> !get(consumers.parked("reader", 1)).isEmpty());
    assertThat(get(consumers.parked("reader", 1)).get(0).error())
        .contains("invalid lane", "0 characters", "separator");
    assertThat(get(consumers.skip("reader", ":nameless", 1))).isTrue();
  }
}
