package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.EarlierRelease;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UsesRelease;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a policy that enables hedging, while one node runs Preview 1. */
@Tag("full")
@JvmMeshTest(value = TallyNode.class, seeds = 2)
@StartsJvms
class HedgingPolicyReleaseTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String POLICY = "/mesh/v1/policies/ledger";
  private static final String HEDGING = "idempotent = on, hedge-after = p50";

  @TempDir private Path folder;

  @Test
  @UsesRelease("d3ca69f")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void earlierReleaseIgnoresAnExistingHedgingPolicyAndRejectsANewOne(
      JvmMesh mesh, EarlierRelease release) throws Exception {
    String[] earlierRelease = release.jvmOptions("TallyNode", "Ledger");
    JvmNode current = node(mesh, 0).launch();
    current.awaitReady(TIMEOUT);
    Http.Response accepted = Http.put(current.adminUri(POLICY), HEDGING);
    assertThat(accepted.status()).as(accepted.body()).isEqualTo(200);

    JvmNode earlier = node(mesh, 1).jvm(earlierRelease).launch();
    earlier.awaitReady(TIMEOUT);
    Http.Response rejected = Http.put(current.adminUri(POLICY), HEDGING + ", deadline = 21 s");

    assertThat(rejected.status()).as(rejected.body()).isEqualTo(422);
    assertThat(rejected.body()).contains("node-1", "hedge-after");
    assertThat(earlier.log()).contains("hedge-after");
    for (JvmNode node : List.of(earlier, current)) {
      for (int id = 0; id < 100; id++) {
        Http.Response response = Http.post(node.uri("/ledger/enter"), "{\"id\":" + id + "}");
        assertThat(response.status()).as(response.body()).isEqualTo(200);
      }
    }
    assertStatisticsAreExchanged(earlier, current);
  }

  /**
   * Asserts that each release reads the other's statistics, although they have different fields.
   */
  private static void assertStatisticsAreExchanged(JvmNode earlier, JvmNode current) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> {
              for (JvmNode node : List.of(earlier, current)) {
                assertThat(Http.json(node.adminUri("/mesh/v1/graph")).required("missing"))
                    .isEmpty();
              }
              assertThat(Http.get(current.adminUri("/mesh/v1/check")))
                  .contains("findings")
                  .doesNotContain("CHECK-UNREACHABLE", "CHECK-CONFIGURATION");
            });
  }

  private JvmNodeBuilder node(JvmMesh mesh, int number) {
    String address = mesh.seeds().split(",", -1)[number];
    return mesh.node("node-" + number)
        .env("MESH_PORT", address.substring(address.indexOf(':') + 1))
        .env("MESH_POLICIES_DIR", folder.resolve("node-" + number).toString())
        .jvm("-Dactormesh.cluster.failure-detector.acceptable-pause=15s");
  }
}
