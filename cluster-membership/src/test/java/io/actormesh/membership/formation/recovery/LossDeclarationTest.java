package io.actormesh.membership.formation.recovery;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.quorum.Majority;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LossDeclarationTest {

  private static final KnownMesh MESH =
      new KnownMesh(1, Map.of("h:1", "a", "h:2", "b", "h:3", "c"));
  private static final Map<String, ProbeResult> ONLY_C =
      Map.of("h:3", new ProbeResult(NodeStatus.MEMBER, "c", MESH, false));

  @Test
  void declarationThatRestoresNoMajorityNamesTheMissingNodes() {
    assertThatThrownBy(() -> declare("h:1")).hasMessageContaining("lacks the votes of b (h:2).");
  }

  @Test
  void declarationThatRestoresAMajorityIsAccepted() {
    assertThatCode(() -> declare("h:1", "h:2")).doesNotThrowAnyException();
  }

  private static void declare(String... addresses) {
    LossDeclaration.requireSufficient(
        Set.of(addresses),
        ONLY_C,
        Majority.of(ConfigFactory.parseString("active-strategy = keep-majority")));
  }
}
