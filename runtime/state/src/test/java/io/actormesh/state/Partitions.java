package io.actormesh.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.testkit.MeshCluster;

/** A helper for tests whose assertions would be disturbed by a partition move. */
final class Partitions {

  private Partitions() {}

  /**
   * Waits until the partitions of a service have stopped moving, which is when all of its hosts
   * hold equally many.
   */
  static void awaitBalanced(MeshCluster mesh, String service, int hosts) {
    await().atMost(90, SECONDS).until(() -> isBalanced(mesh, service, hosts));
  }

  private static boolean isBalanced(MeshCluster mesh, String service, int hosts) {
    var held =
        mesh.node(0).services().lookup(service).stream()
            .flatMap(
                endpoint ->
                    HeldPartitions.parse(endpoint.labels().getOrDefault(HeldPartitions.LABEL, ""))
                        .stream())
            .toList();
    return held.size() == hosts
        && held.stream().allMatch(each -> each.held().cardinality() == each.partitions() / hosts);
  }
}
