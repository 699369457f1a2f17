package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.EarlierRelease;
import io.actormesh.test.OpenSsl;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UnusedPorts;
import io.actormesh.test.UsesRelease;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a policy that names a remote cluster, while one node runs the first release. */
@Tag("full")
@JvmMeshTest(value = TallyNode.class, seeds = 2)
@StartsJvms
class RemoteClusterPolicyReleaseTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String POLICY = "/mesh/v1/policies/ledger";

  @TempDir private Path folder;

  @Test
  @UsesRelease("d3ca69f")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void earlierReleaseIgnoresExistingRemoteTargetsAndRejectsNewOnes(
      JvmMesh mesh, EarlierRelease release) throws Exception {
    String[] earlierRelease = release.jvmOptions("TallyNode", "Ledger");
    OpenSsl certificates = OpenSsl.in(folder);
    certificates.authority("ca");
    certificates.signed("ca", "east", "/CN=east", "extendedKeyUsage=clientAuth");
    Path config =
        Files.writeString(
            folder.resolve("east.conf"),
            """
            actormesh.remote-clusters.west {
              addresses = ["127.0.0.1:PORT"], authority-file = "FOLDER/ca.pem"
              certificate-file = "FOLDER/east.pem", key-file = "FOLDER/east.key"
            }
            """
                .replace("PORT", Integer.toString(UnusedPorts.next()))
                .replace("FOLDER", folder.toString()));
    JvmNode current = node(mesh, 0).jvm("-Dconfig.file=" + config).launch();
    current.awaitReady(TIMEOUT);
    String targets =
        "failover.clusters = [west], routes = [{ split { cluster/local = 1, cluster/west = 1 } }]";
    Http.Response accepted = Http.put(current.adminUri(POLICY), targets);
    assertThat(accepted.status()).as(accepted.body()).isEqualTo(200);

    JvmNode earlier = node(mesh, 1).jvm(earlierRelease).launch();
    earlier.awaitReady(TIMEOUT);
    Http.Response rejected = Http.put(current.adminUri(POLICY), targets + ", deadline = 21 s");

    assertThat(rejected.status()).as(rejected.body()).isEqualTo(422);
    assertThat(rejected.body()).contains("node-1", "failover", "cluster/west");
    assertThat(earlier.log()).contains("failover");
    for (JvmNode node : List.of(earlier, current)) {
      assertThat(Http.json(node.adminUri(POLICY)).path("revision").asInt()).isEqualTo(1);
      for (int id = 0; id < 20; id++) {
        Http.Response response = Http.post(node.uri("/ledger/enter"), "{\"id\":" + id + "}");
        assertThat(response.status()).as(response.body()).isEqualTo(200);
      }
    }
  }

  private JvmNodeBuilder node(JvmMesh mesh, int number) {
    String address = mesh.seeds().split(",", -1)[number];
    return mesh.node("node-" + number)
        .env("MESH_PORT", address.substring(address.indexOf(':') + 1))
        .env("MESH_POLICIES_DIR", folder.resolve("node-" + number).toString())
        .jvm("-Dactormesh.cluster.failure-detector.acceptable-pause=15s");
  }
}
