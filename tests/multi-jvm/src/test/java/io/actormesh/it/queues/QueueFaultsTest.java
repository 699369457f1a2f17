package io.actormesh.it.queues;

import static io.actormesh.it.queues.Producer.poll;
import static io.actormesh.it.queues.Receiver.FAILING;
import static io.actormesh.it.queues.Receiver.FLOODED;
import static io.actormesh.it.queues.Receiver.HANGING;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.client.HttpLane.Limits;
import io.actormesh.it.queues.Receiver.Request;
import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs queues on three JVMs with PostgreSQL, and checks the records of their {@link Receiver}. */
@JvmMeshTest(JobNode.class)
@Tag("full")
@StartsJvms
@Timeout(600)
class QueueFaultsTest {
  private static final int RATE = 5;
  private static final int FLOOD = 2_000;
  private static final Limits SLOW = Limits.concurrency(2).withRate(RATE, ofSeconds(1));

  /** Adds a million jobs behind those of the flooded lane. The test never reaches them. */
  private static final String ADD_BACKLOG =
      """
      INSERT INTO actormesh_pending (consumer_id, partition_id, entity_key, first_number,
          last_number, since, lane, lane_partition, lane_queue, ready_at, hidden_attempt)
        SELECT consumer_id, n % 12, 'backlog-' || n, 1, 1, since, lane, lane_partition, 0,
            ready_at + 1, false
          FROM generate_series(1, 1000000) n, (SELECT * FROM actormesh_pending
            WHERE lane = 'flooded' AND lane_queue = 0 ORDER BY ready_at DESC LIMIT 1) newest
      """;

  @Test
  void lanesKeepTheirJobsAndLimitsThroughACrashAndADrain(JvmMesh mesh) throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create();
        Receiver receiver = new Receiver();
        Producer producer =
            new Producer(receiver, start(mesh, database, receiver, "a", "b", "c"))) {
      report(producer.serveQuietLane("idle", 100));
      poll().until(() -> producer.jobs().lane(FLOODED).limit(SLOW).join().customLimits());
      Map<String, List<String>> started =
          Map.of(
              FLOODED, producer.start(FLOODED, FLOOD),
              HANGING, producer.start(HANGING, 300),
              FAILING, producer.start(FAILING, 200));
      report(producer.serveQuietLane("flood, hang and failures", 100));

      mesh.nodes().get(0).kill9();
      report(producer.serveQuietLane("crash", 50));
      start(mesh, database, receiver, "d");
      producer.useNodes(mesh.nodes().stream().filter(JvmNode::alive).toList());
      mesh.nodes().get(1).sigterm();
      report(producer.serveQuietLane("drain", 100));
      mesh.nodes().get(1).awaitEnd(ofMinutes(2));
      poll().until(() -> producer.jobs().lane(FAILING).status().join().failed() == 200);

      assertThat(receiver.accepted(FLOODED)).hasSizeBetween(1, FLOOD - 1);
      assertThat(receiver.maxInFlight(FLOODED)).isLessThanOrEqualTo(SLOW.concurrency());
      // Each attempt in flight can reach the receiver after the period in which it has started.
      assertThat(receiver.maxArrivals(FLOODED, ofSeconds(10)))
          .isLessThanOrEqualTo(10 * RATE + 1 + SLOW.concurrency());
      // A hanging attempt holds its slot until the deadline of 5 s.
      assertThat(receiver.maxArrivals(HANGING, ofSeconds(2))).isBetween(1, JobNode.CONCURRENCY);

      receiver.repair();
      poll().until(() -> !producer.jobs().lane(FLOODED).resetLimit().join().customLimits());
      for (String lane : started.keySet()) {
        poll()
            .alias(lane)
            .pollInterval(ofSeconds(1))
            .until(
                () -> {
                  producer.jobs().retryFailed(lane).join();
                  return receiver.accepted(lane).containsAll(started.get(lane));
                });
        assertThat(receiver.maxInFlight(lane)).isLessThanOrEqualTo(JobNode.CONCURRENCY);
        assertThat(
                receiver.requests(lane).stream()
                    .collect(groupingBy(Request::job, mapping(Request::key, toSet()))))
            .allSatisfy((job, keys) -> assertThat(keys).as(job).hasSize(1));
      }
    }
  }

  @Test
  void waitingJobsAndIdleLanesNeedNoMemoryAndDelayNoQuietLane(JvmMesh mesh) throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create();
        Receiver receiver = new Receiver();
        Producer producer =
            new Producer(receiver, start(mesh, database, receiver, "a", "b", "c"))) {
      poll().until(() -> producer.jobs().lane(FLOODED).limit(SLOW).join().customLimits());
      producer.start("once", 3_000, number -> "lane-" + number);
      poll().until(() -> receiver.accepted("once").size() == 3_000);
      producer.start(FLOODED, FLOOD);
      database.execute(ADD_BACKLOG);
      report(producer.serveQuietLane("a million waiting jobs", 200));

      mesh.nodes().forEach(JvmNode::sigterm);
      mesh.nodes().forEach(node -> node.awaitEnd(ofMinutes(2)));
      try (JvmMesh restarted = JvmMesh.of(JobNode.class, 1)) {
        producer.useNodes(start(restarted, database, receiver, "d"));
        int flooded = receiver.accepted(FLOODED).size();
        report(producer.serveQuietLane("the same after a restart", 200));
        poll().until(() -> receiver.accepted(FLOODED).size() > flooded);
        producer.start("again", 3_000, number -> "lane-" + number);
        poll().until(() -> receiver.accepted("again").size() == 3_000);

        poll().untilAsserted(() -> assertThat(engineObjects(restarted)).isBetween(1L, 1_000L));
      }
    }
  }

  @CanIgnoreReturnValue
  private static List<JvmNode> start(
      JvmMesh mesh, PostgresDatabase database, Receiver receiver, String... names) {
    return mesh.start(
        Stream.of(names)
            .map(
                name ->
                    mesh.node(name)
                        .jvm("-Xmx256m", "-Dactormesh.keyed.partitions=12")
                        .arguments(receiver.address())
                        .env("MESH_STATE_URL", database.url())
                        .env("MESH_STATE_USER", "shop"))
            .toList());
  }

  /** Returns the number of live objects of the delivery engine in the only node of a mesh. */
  private static long engineObjects(JvmMesh mesh) {
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    return Program.of(jcmd, Long.toString(mesh.nodes().get(0).pid()), "GC.class_histogram")
        .run()
        .assertSuccess()
        .lines()
        .filter(line -> line.contains("io.actormesh.runtime.events.delivery."))
        .mapToLong(line -> Long.parseLong(line.strip().split(" +", -1)[1]))
        .sum();
  }

  private static void report(String latency) {
    System.out.println("RESULT the quiet lane, " + latency);
  }
}
