package io.actormesh.membership.formation.arbiter;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.arbiter.ClaimWait;
import io.actormesh.membership.arbiter.ProbedAddresses;
import io.actormesh.membership.arbiter.ProbedAddresses.Finding;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.formation.rule.SimulatedFormation;
import io.actormesh.membership.formation.settings.OutsiderMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ArbiterRuleTest {

  private static final NodeId ANN = new NodeId("ann:1", 1);
  private static final NodeId BOB = new NodeId("bob:1", 2);

  private final Set<String> lost = new HashSet<>();
  private static final Instant END = Instant.parse("2027-01-04T12:02:00Z");

  private final UnreachedVoters unreached = new UnreachedVoters(5_000);
  private final List<ProbedAddresses> claims = new ArrayList<>();

  private ArbiterRule rule(OutsiderMode outsider) {
    return new ArbiterRule(
        SimulatedFormation.settings(true, outsider), unreached, lost, Optional::empty, claims::add);
  }

  private static ArbiterStatus status(
      List<NodeId> voters, Map<NodeId, Long> renewing, @Nullable ClaimWait wait) {
    return new ArbiterStatus(
        ArbiterRow.State.STARTING,
        voters.stream()
            .map(id -> new ArbiterRow(id, ArbiterRow.State.VOTER, 1, 0, 120_000))
            .toList(),
        List.of(),
        renewing,
        List.of(),
        wait);
  }

  /** Returns the verdict of a new node that finds the idle rows of two voters. */
  private Verdict.Wait evaluate(
      OutsiderMode outsider, NodeStatus ann, @Nullable Instant until, boolean silent) {
    ClaimWait wait = new ClaimWait(List.of(ANN.address(), BOB.address()), until, silent);
    return (Verdict.Wait)
        rule(outsider)
            .evaluate(
                new Verdict.Form(),
                Map.of(
                    ANN.address(),
                    ProbeResult.of(ann),
                    BOB.address(),
                    ProbeResult.of(NodeStatus.UNREACHABLE)),
                Optional.of(status(List.of(ANN, BOB), Map.of(), wait)),
                Optional.empty());
  }

  /** Shows this node a running member that does not answer it, and then that member's departure. */
  private ArbiterStatus watchDeparture() {
    unreached.onProbe(ANN.address(), 0);
    ArbiterStatus running = status(List.of(ANN), Map.of(ANN, 0L), null);
    unreached.onStatus(running, 6_000);
    for (OutsiderMode mode : OutsiderMode.values()) {
      assertThat(rule(mode).excludedBy(running, true)).containsExactly(ANN.address());
    }
    ArbiterStatus left = status(List.of(), Map.of(), null);
    unreached.onStatus(left, 7_000);
    return left;
  }

  @Test
  void nodeWaitsForAnImminentClaimInsteadOfStartingWithoutAMajority() {
    assertThat(evaluate(OutsiderMode.WAIT, NodeStatus.ABSENT, END, false).meshMayExist()).isFalse();
    assertThat(claims.get(0).findings())
        .isEqualTo(Map.of("ann:1", Finding.VACANT, "bob:1", Finding.UNKNOWN));
  }

  @Test
  void nodeServesWithoutAMajorityAndSaysUntilWhenItWaitsForSilentNodes() {
    Verdict.Wait wait = evaluate(OutsiderMode.WAIT, NodeStatus.UNREACHABLE, END, true);

    assertThat(wait.meshMayExist()).isTrue();
    assertThat(wait.reason()).contains("ann:1", "bob:1", "until " + END);
  }

  @Test
  void silentNodesWithoutABoundNeedADeclaration() {
    lost.add("ann:1");

    assertThat(evaluate(OutsiderMode.WAIT, NodeStatus.UNREACHABLE, null, true).reason())
        .contains("ann:1", "bob:1", "meshctl lost");
    assertThat(claims.get(0).findings())
        .isEqualTo(Map.of("ann:1", Finding.LOST, "bob:1", Finding.UNKNOWN));
  }

  @Test
  void onlyASuccessorClaimsAfterItHasSeenTheMembersAlive() {
    var unused = watchDeparture();

    assertThat(evaluate(OutsiderMode.WAIT, NodeStatus.UNREACHABLE, END, true).reason())
        .contains("never takes over", "outsider = successor");
    assertThat(claims).isEmpty();
    assertThat(evaluate(OutsiderMode.SUCCESSOR, NodeStatus.UNREACHABLE, END, true).reason())
        .contains("until " + END);
    assertThat(claims).hasSize(1);
  }

  @Test
  void outsiderStaysUnreadyAfterADeparture() {
    ArbiterStatus left = watchDeparture();

    assertThat(rule(OutsiderMode.WAIT).excludedBy(left, true)).containsExactly("ann:1");
    assertThat(rule(OutsiderMode.SUCCESSOR).excludedBy(left, true)).containsExactly("ann:1");
  }
}
