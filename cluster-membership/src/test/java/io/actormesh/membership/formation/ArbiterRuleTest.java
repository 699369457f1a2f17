package io.actormesh.membership.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.formation.FormationRule.Verdict;
import io.actormesh.membership.formation.ProbeResult.NodeStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ArbiterRuleTest {

  private static final NodeId ANN = new NodeId("ann:1", 1);
  private static final NodeId BOB = new NodeId("bob:1", 2);

  private final Set<String> lost = new HashSet<>();
  private int claims;

  /** Returns the verdict of a new node that finds the idle rows of two voters. */
  private Verdict.Wait evaluate(boolean replacesSilentNodes, NodeStatus ann, NodeStatus bob) {
    List<ArbiterRow> voters =
        List.of(
            new ArbiterRow(ANN, ArbiterRow.State.VOTER, 1, 0),
            new ArbiterRow(BOB, ArbiterRow.State.VOTER, 1, 0));
    ArbiterRule rule =
        new ArbiterRule(
            true,
            true,
            replacesSilentNodes,
            new UnreachedVoters(5_000),
            lost,
            Optional::empty,
            vacant -> claims++);
    return (Verdict.Wait)
        rule.evaluate(
            new Verdict.Form(),
            Map.of(ANN.address(), ProbeResult.of(ann), BOB.address(), ProbeResult.of(bob)),
            Optional.of(
                new ArbiterStatus(
                    ArbiterRow.State.STARTING, voters, List.of(), Map.of(), List.of())),
            Optional.empty());
  }

  @Test
  void nodeThatRestartsACrashedMeshWaitsForItsClaimInsteadOfStartingWithoutAMajority() {
    assertThat(evaluate(false, NodeStatus.ABSENT, NodeStatus.UNJOINED).meshMayExist()).isFalse();
    assertThat(claims).isOne();
  }

  @Test
  void nodeServesWithoutAMajorityWhileItClaimsAgainstOneSilentNode() {
    assertThat(evaluate(false, NodeStatus.ABSENT, NodeStatus.UNREACHABLE).meshMayExist()).isTrue();
    assertThat(claims).isOne();
  }

  @Test
  void severalSilentNodesAreReplacedOnlyAfterADeclarationOrBySetting() {
    assertThat(evaluate(false, NodeStatus.UNREACHABLE, NodeStatus.UNREACHABLE).reason())
        .contains("ann:1", "bob:1", "meshctl lost");
    assertThat(claims).isZero();

    var unused = evaluate(true, NodeStatus.UNREACHABLE, NodeStatus.UNREACHABLE);
    assertThat(claims).isOne();

    lost.addAll(List.of("ann:1", "bob:1"));
    unused = evaluate(false, NodeStatus.UNREACHABLE, NodeStatus.UNREACHABLE);
    assertThat(claims).isEqualTo(2);
  }
}
