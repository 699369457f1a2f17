package io.actormesh.membership.formation.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.recovery.RecoveryRule.Verdict;
import io.actormesh.membership.formation.rule.Presence;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.lease.Quorum;
import io.actormesh.membership.quorum.Majority;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryRuleTest {

  private static final NodeId DEAD = new NodeId("h:1", 1);
  private static final NodeId RESTARTED = new NodeId("h:1", 2);
  private static final NodeId SURVIVOR = new NodeId("h:2", 3);
  private static final ProbeResult OWN =
      member("old", new Presence(SURVIVOR, false, true, true, List.of(DEAD, SURVIVOR), Set.of()));

  private final RecoveryRule rule =
      new RecoveryRule(
          Majority.of(ConfigFactory.parseString("active-strategy = keep-majority")),
          new LeaseTerms(5_000, 7_000, 10_000, true));

  @Test
  void survivorKeepsServingWhileTheNewMeshIsStarting() {
    assertThat(meetNewMesh(false)).isEqualTo(new Verdict.Wait());
  }

  @Test
  void survivorThatYieldsToANewMeshNamesTheFix() {
    assertThat(meetNewMesh(true))
        .isInstanceOfSatisfying(
            Verdict.Exit.class,
            exit -> assertThat(exit.reason()).contains("h:1 has started a new mesh", "MESH_SEEDS"));
  }

  @ParameterizedTest
  @CsvSource({"h:1, Remove", "stranger, Wait"})
  void onlyANodeWithTheNameOfAMemberRestoresItsVote(String name, String verdict) {
    Presence starting = new Presence(RESTARTED, false, true, true, List.of(), Set.of());
    ProbeResult other =
        new ProbeResult(
            NodeStatus.UNJOINED, name, KnownMesh.NONE, true, List.of(), List.of(), "", starting);
    Map<String, ProbeResult> nodes = Map.of("h:1", other, "h:2", OWN);

    for (long now : new long[] {0, 600_000}) {
      assertThat(rule.evaluate(OWN, nodes, Quorum.MAJORITY, now).getClass().getSimpleName())
          .isEqualTo(verdict);
    }
  }

  private Verdict meetNewMesh(boolean ready) {
    ProbeResult other =
        member("new", new Presence(RESTARTED, true, false, ready, List.of(RESTARTED), Set.of()));
    return rule.evaluate(OWN, Map.of("h:1", other, "h:2", OWN), Quorum.MAJORITY, 0);
  }

  private static ProbeResult member(String clusterId, Presence presence) {
    Map<String, String> names =
        presence.members().stream().collect(Collectors.toMap(NodeId::address, NodeId::address));
    return new ProbeResult(
        NodeStatus.MEMBER,
        presence.id().address(),
        new KnownMesh(1, names),
        false,
        List.of(),
        List.of(),
        clusterId,
        presence);
  }
}
