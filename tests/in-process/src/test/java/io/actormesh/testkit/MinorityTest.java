package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.throttle.Rate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/** Tests singletons, entity management and stream quotas on the smaller side of a partition. */
@Tag("full")
@Execution(CONCURRENT)
class MinorityTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void entityManagementFailsWithItsCause() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(3)
            .each((node, index) -> node.host(Counter.CONTRACT, Placement.keyed(), Counter::create))
            .start()) {
      Entities counters = mesh.node(2).asService().entities(Counter.CONTRACT.name());

      mesh.network().isolate(mesh.node(2));

      await().atMost(TIMEOUT).untilAsserted(() -> assertRejected(counters.passivate("ann")));
      assertRejected(counters.erase("ann"));
      assertRejected(counters.releaseKeys("ann"));
    }
  }

  @Test
  void removedNodeRunsThrottledStreamsUntilItsTurnToRestart() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(5)
            .each(
                (node, index) -> {
                  if (index >= 3) {
                    node.host(Greeter.CONTRACT, Greeter::create);
                  }
                })
            .start()) {
      List<MeshNode> nodes = mesh.nodes();
      mesh.network().partition(nodes.subList(0, 3), nodes.subList(3, 5));
      await().atMost(TIMEOUT).until(() -> cluster(nodes.get(0)).state().members().size() == 3);
      for (MeshNode node : nodes.subList(3, 5)) {
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() -> assertRejected(node.asService().entities("any").erase("ann")));
      }

      mesh.network().heal();

      await().atMost(TIMEOUT).until(() -> mesh.nodes().size() == 4);
      MeshNode last = mesh.nodes().get(3);
      await()
          .atMost(TIMEOUT)
          .until(() -> !cluster(last).selfMember().status().equals(MemberStatus.up()));
      Source<Integer, NotUsed> stream =
          Source.range(1, 20).via(last.throttle("partner", Rate.perSecond(50)));
      assertThat(stream.run(last.system())).succeedsWithin(TIMEOUT);
      mesh.kill(last);
    }
  }

  @Test
  void minorityNodeStopsSingletonBeforeMajorityCanStartAnother() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(3)
            .config(
                """
                actormesh.cluster {
                  failure-detector { heartbeat-interval = 200 ms, acceptable-pause = 1 s }
                  split-brain.stable-after = 30 s
                }
                """)
            .each((node, index) -> node.host(Post.CONTRACT, Placement.single(), Post::create))
            .start()) {
      mesh.awaitVisible("post", 1);
      MeshNode host = singletonHost(mesh);

      // MeshCluster.kill is not used here, because it would notify the surviving node of the
      // crashes.
      mesh.nodes().stream().filter(node -> node != host).toList().forEach(MeshNode::kill);

      // The lease lasts 9 s with these settings, and up to 35 s on a busy machine.
      await().atMost(45, SECONDS).until(() -> Post.RUNNING.get() == 0);
      await().atMost(20, SECONDS).until(() -> host.services().lookup("post").isEmpty());
      assertThat(host.whenTerminated().toCompletableFuture()).isNotDone();
    }
  }

  private static MeshNode singletonHost(MeshCluster mesh) {
    String name = mesh.node(0).services().lookup("post").get(0).endpoint();
    return mesh.nodes().stream()
        .filter(node -> name.startsWith(node.name() + "/"))
        .findFirst()
        .orElseThrow();
  }

  private static Cluster cluster(MeshNode node) {
    return Cluster.get(node.system());
  }

  private static void assertRejected(CompletionStage<?> request) {
    assertThat(request)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(IllegalStateException.class)
        .withMessageContaining("MESH-NO-MAJORITY");
  }
}
