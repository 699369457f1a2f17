package io.actormesh.membership.formation.rule;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedMajorityTest {

  /** Each seed is followed by {@code +} if it responds, and by {@code -} if it refuses. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a:1 | a:1+                | '' | true",
        // The first seed decides a tie, so only one side of a firewall forms a mesh.
        "a:1 | a:1+ b:1-           | '' | true",
        "b:1 | a:1- b:1+           | '' | false",
        "a:1 | a:1+ b:1- c:1- d:1+ | '' | true",
        "b:1 | a:1- b:1+ c:1+ d:1- | '' | false",
        "a:1 | a:1+ b:1- c:1-      | '' | false",
        "b:1 | a:1- b:1+ c:1+      | '' | true",
        // A refusal by the node's own host counts.
        "a:3 | a:1- a:2- a:3+      | '' | true",
        "a:1 | a:1+ a:2- b:1-      | '' | true",
        "b:1 | a:1- a:2- b:1+      | '' | false",
        "b:1 | a:1- b:1+           | a:1 | true",
        "c:1 | a:1- b:1- c:1+      | a:1 | false",
      })
  void newMeshNeedsAMajorityOfTheSeeds(String self, String seeds, String lost, boolean forms) {
    Map<String, ProbeResult> nodes = new LinkedHashMap<>();
    for (String seed : seeds.split(" ", -1)) {
      nodes.put(
          seed.substring(0, seed.length() - 1),
          seed.endsWith("+")
              ? new ProbeResult(NodeStatus.UNJOINED, seed, KnownMesh.NONE, true)
              : ProbeResult.of(NodeStatus.ABSENT));
    }
    Majority majority =
        Majority.of(ConfigFactory.parseString("active-strategy = " + Majority.KEEP_MAJORITY));
    var candidates =
        new FormationCandidates(List.copyOf(nodes.keySet()), List.of(), true, "", Duration.ZERO);

    Verdict verdict =
        new FormationRule(majority, true, Set.of(lost), Duration.ZERO)
            .evaluate(self, candidates, nodes, Duration.ofHours(1));

    if (forms) {
      assertThat(verdict).isEqualTo(new Verdict.Form());
    } else {
      assertThat(((Verdict.Wait) verdict).reason()).contains("needs a majority", "MESH_SEEDS");
    }
  }
}
