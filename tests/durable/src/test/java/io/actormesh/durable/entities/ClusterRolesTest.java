package io.actormesh.durable.entities;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Diary;
import io.actormesh.testkit.MeshCluster;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the cluster roles that peers require. Their names are part of the wire format. */
@Tag("extended")
class ClusterRolesTest {

  @Test
  void hostOfEntitiesAnnouncesTheStoreVerification() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .each(
                (node, index) ->
                    node.host(
                        Diary.CONTRACT,
                        Diary.placement(),
                        key -> new Diary(PersistenceId.of("diary", key))))
            .start()) {
      assertThat(Cluster.get(mesh.node(0).system()).selfMember().getRoles())
          .contains("actormesh-store-1");
    }
  }
}
