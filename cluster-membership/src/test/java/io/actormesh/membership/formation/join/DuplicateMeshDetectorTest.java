package io.actormesh.membership.formation.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DuplicateMeshDetectorTest {

  private static Set<String> mesh(String... nodes) {
    return new TreeSet<>(List.of(nodes));
  }

  @Test
  void bothMeshesReportTheSameNodesToStop() {
    assertThat(DuplicateMeshDetector.describe(mesh("a:1", "b:1"), mesh("c:1", "d:1", "e:1")))
        .isEqualTo(DuplicateMeshDetector.describe(mesh("c:1", "d:1", "e:1"), mesh("a:1", "b:1")))
        .contains("Stop all of the nodes [a:1, b:1]");
    assertThat(DuplicateMeshDetector.describe(mesh("a:1"), mesh("b:1")))
        .isEqualTo(DuplicateMeshDetector.describe(mesh("b:1"), mesh("a:1")))
        .contains("Stop all of the nodes [b:1]");
  }
}
