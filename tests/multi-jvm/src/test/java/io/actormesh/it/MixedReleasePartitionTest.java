package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.it.Beacon.Identity;
import io.actormesh.test.EarlierRelease;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UsesRelease;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Isolates the host of a singleton from two nodes of another release, with the default settings.
 * The only seed node forms the mesh, so it is the oldest member and runs the singleton.
 */
@JvmMeshTest(value = Beacon.class, seeds = 1)
@Tag("full")
@StartsJvms
class MixedReleasePartitionTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String[] THIS_BUILD = {};

  @Test
  @UsesRelease
  void majorityOfPreviousReleaseReplacesIsolatedHostWithoutOverlap(
      JvmMesh mesh, EarlierRelease release) {
    isolateHost(mesh, THIS_BUILD, release.jvmOptionsFor(Beacon.class));
  }

  @Test
  @UsesRelease
  void isolatedHostOfPreviousReleaseIsReplacedWithoutOverlap(JvmMesh mesh, EarlierRelease release) {
    isolateHost(mesh, release.jvmOptionsFor(Beacon.class), THIS_BUILD);
  }

  private static void isolateHost(JvmMesh mesh, String[] hostOptions, String[] majorityOptions) {
    List<JvmNode> nodes =
        mesh.start(
            List.of(
                mesh.node("host").jvm(hostOptions),
                mesh.node("second").jvm(majorityOptions),
                mesh.node("third").jvm(majorityOptions)));
    JvmNode host = nodes.get(0);
    List<JvmNode> majority = nodes.subList(1, 3);
    List<Identity> before = majority.stream().map(Beacons::awaitSingleton).toList();
    assertThat(before).extracting(Identity::node).containsOnly("host");

    mesh.network().isolate(host);

    await().atMost(TIMEOUT).until(() -> host.log().contains("has no majority"));
    assertThat(host.ready()).isTrue();
    majority.forEach(node -> Beacons.awaitSuccessor(node, before.get(0)));
    Beacons.assertNoOverlap(mesh);
  }
}
