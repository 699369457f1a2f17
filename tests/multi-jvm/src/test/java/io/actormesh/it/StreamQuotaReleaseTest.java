package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.telemetry.MetricSample;
import io.actormesh.test.EarlierRelease;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UsesRelease;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.throttle.Rate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests stream quotas in a mesh with a node whose release does not have them. */
@Tag("full")
@JvmMeshTest(value = TallyNode.class, seeds = 1)
@StartsJvms
class StreamQuotaReleaseTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** The number of quotas, of which each node coordinates about half. */
  private static final int QUOTAS = 20;

  @Test
  @UsesRelease("de42a1c3")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void earlierReleaseLeasesTheWholeRateToAStream(JvmMesh mesh, EarlierRelease release)
      throws Exception {
    JvmNode earlier = mesh.node("earlier").jvm(release.jvmOptions("TallyNode", "Ledger")).launch();
    earlier.awaitReady(TIMEOUT);
    try (MeshNode node = Driver.start(mesh, MeshNode.builder(), "none", ConfigFactory.load())) {
      for (int i = 0; i < QUOTAS; i++) {
        var unused =
            Source.repeat(i)
                .via(node.throttle("quota-" + i, Rate.perSecond(10)))
                .run(node.system());
      }

      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> {
                assertThat(values(node, "mesh_stream_quota_share"))
                    .hasSize(QUOTAS)
                    .allMatch(share -> share > 9.5);
                assertThat(values(node, "mesh_stream_quota_permits"))
                    .allMatch(permits -> permits > 20);
              });
      assertThat(earlier.log()).doesNotContain("declarations", "deserialize");
    }
  }

  private static List<Double> values(MeshNode node, String metric) {
    return node.metrics().samples().stream()
        .filter(sample -> sample.name().equals(metric))
        .map(MetricSample::value)
        .toList();
  }
}
