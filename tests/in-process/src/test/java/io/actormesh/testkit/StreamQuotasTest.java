package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.throttle.Rate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

/** Tests {@link MeshNode#throttle} on two nodes. */
@SharesMesh
class StreamQuotasTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static double metric(MeshNode node, String quota, String suffix) {
    return node.metrics().samples().stream()
        .filter(sample -> sample.name().equals("mesh_stream_quota_" + suffix))
        .filter(sample -> sample.labels().containsValue(quota))
        .findAny()
        .orElseThrow()
        .value();
  }

  private static UniqueKillSwitch runEndlessStream(MeshNode node, String name, Rate rate) {
    return Source.repeat(1)
        .via(node.throttle(name, rate))
        .viaMat(KillSwitches.single(), Keep.right())
        .to(Sink.ignore())
        .run(node.system());
  }

  @Test
  void streamsOnSeveralNodesDeliverAllElementsInOrder(MeshCluster mesh) {
    List<CompletionStage<List<Integer>>> results =
        List.of(mesh.node(0), mesh.node(0), mesh.node(1)).stream()
            .map(
                node ->
                    Source.range(1, 30)
                        .via(node.throttle("ordered", Rate.perSecond(200)))
                        .runWith(Sink.seq(), node.system()))
            .toList();

    for (CompletionStage<List<Integer>> result : results) {
      assertThat(result)
          .succeedsWithin(TIMEOUT)
          .isEqualTo(IntStream.rangeClosed(1, 30).boxed().toList());
    }
    assertThat(metric(mesh.node(0), "ordered", "permits")).isEqualTo(60);
  }

  @Test
  void costFunctionDeterminesThePermits(MeshCluster mesh) {
    MeshNode node = mesh.node(0);
    List<String> documents = List.of("four", "", "eleven more");
    Source<String, ?> uploads =
        Source.from(documents)
            .via(node.throttle("uploads", Rate.perSecond(1_000_000), String::length));

    assertThat(uploads.runWith(Sink.seq(), node.system()))
        .succeedsWithin(TIMEOUT)
        .isEqualTo(documents);
    assertThat(metric(node, "uploads", "permits")).isEqualTo(15);
  }

  @Test
  void onlyStreamGetsTheWholeRate(MeshCluster mesh) {
    for (MeshNode node : mesh.nodes()) {
      UniqueKillSwitch stream = runEndlessStream(node, "alone", Rate.perSecond(10));
      try {
        await().atMost(TIMEOUT).until(() -> metric(node, "alone", "share") > 9.5);
      } finally {
        stream.shutdown();
      }
    }
  }

  @Test
  void nodesWithDifferentRatesUseTheLowerAndReportTheConflict(MeshCluster mesh) {
    var unused = mesh.node(0).throttle("disputed", Rate.perSecond(10));
    UniqueKillSwitch stream = runEndlessStream(mesh.node(1), "disputed", Rate.perSecond(50));
    try {
      for (MeshNode node : mesh.nodes()) {
        await().atMost(TIMEOUT).until(() -> metric(node, "disputed", "conflict") == 1);
        assertThat(metric(node, "disputed", "rate")).isEqualTo(10);
      }
    } finally {
      stream.shutdown();
    }
  }

  @Test
  void rejectsABlankNameAndASecondRateOnOneNode(MeshCluster mesh) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> mesh.throttle(" ", Rate.perSecond(1)))
        .withMessageContaining("name");
    var unused = mesh.throttle("fixed", Rate.perSecond(1));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> mesh.throttle("fixed", Rate.perSecond(2)))
        .withMessageContaining("'fixed'");
  }
}
