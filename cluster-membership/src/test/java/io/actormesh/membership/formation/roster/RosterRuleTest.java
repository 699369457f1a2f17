package io.actormesh.membership.formation.roster;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.recovery.LossDeclaration;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.membership.formation.rule.Presence;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.roster.Roster.Entry;
import io.actormesh.membership.roster.Roster.Snapshot;
import io.actormesh.membership.roster.Roster.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RosterRuleTest {

  private static final NodeId SELF = new NodeId("10.0.0.9:7355", 9);
  private static final NodeId ANN = new NodeId("10.0.0.1:7355", 1);

  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, ProbeResult> nodes = new HashMap<>();
  private final Set<String> lost = new HashSet<>();
  private @Nullable NodeId founder;

  private RosterRule rule() {
    Snapshot roster = new Snapshot("id", entries, founder, change -> new CompletableFuture<>());
    return new RosterRule(SELF, roster, nodes, lost);
  }

  private Verdict evaluate() {
    return rule().obstacle().orElse(new Verdict.Form());
  }

  private void record(Status status, NodeStatus probed) {
    entries.add(new Entry(ANN, "ann", status));
    nodes.put(ANN.address(), ProbeResult.of(probed));
  }

  private void respond(NodeId process, String name) {
    Presence presence = new Presence(process, false, false, false, List.of(), Set.of());
    nodes.put(
        process.address(),
        new ProbeResult(
            NodeStatus.UNJOINED, name, KnownMesh.NONE, false, List.of(), List.of(), "", presence));
  }

  @ParameterizedTest
  @CsvSource({
    "STOPPED, UNREACHABLE, true",
    "REPLACED, UNREACHABLE, true",
    "UNKNOWN, ABSENT, true",
    "UNKNOWN, UNREACHABLE, false",
    "UNKNOWN, UNRESPONSIVE, false",
    "RUNNING, UNREACHABLE, false",
    "RUNNING, ABSENT, false"
  })
  void meshIsFormedOnlyWithEvidenceThatEachProcessHasEnded(
      Status status, NodeStatus probed, boolean forms) {
    record(status, probed);

    assertThat(evaluate() instanceof Verdict.Form).isEqualTo(forms);
  }

  @Test
  void forceDeletedPodNeedsTheCommandThatTheReasonNames() {
    record(Status.UNKNOWN, NodeStatus.UNREACHABLE);
    Verdict.Wait wait = (Verdict.Wait) evaluate();
    assertThat(wait.reason()).endsWith("meshctl lost ann --yes");
    assertThat(wait.meshMayExist()).isTrue();

    lost.addAll(LossDeclaration.resolve(Set.of("ann"), nodes, entries).keySet());

    assertThat(evaluate()).isEqualTo(new Verdict.Form());
    assertThat(rule().responding()).isEmpty();
  }

  @Test
  void nameThatAStatefulSetReusesProvesNothing() {
    record(Status.UNKNOWN, NodeStatus.UNREACHABLE);
    respond(SELF, "ann");
    assertThat(((Verdict.Wait) evaluate()).reason()).endsWith("meshctl lost 10.0.0.1:7355 --yes");

    lost.addAll(LossDeclaration.resolve(Set.of(ANN.address()), nodes, entries).keySet());

    assertThat(evaluate()).isEqualTo(new Verdict.Form());
  }

  @Test
  void newProcessInTheSamePodProvesTheEndOfTheRecordedOne() {
    record(Status.RUNNING, NodeStatus.UNREACHABLE);
    respond(new NodeId("10.0.0.2:7355", 2), "ann");

    assertThat(evaluate()).isEqualTo(new Verdict.Form());
  }

  @Test
  void recordedProcessThatHasNotJoinedDelaysOthersOnlyAsTheFounder() {
    record(Status.RUNNING, NodeStatus.UNJOINED);
    respond(ANN, "ann");
    assertThat(evaluate()).isEqualTo(new Verdict.Form());
    assertThat(rule().responding()).containsExactly(ANN);

    founder = ANN;

    assertThat(evaluate())
        .isEqualTo(new Verdict.Wait("[ann] may be about to form the mesh", false));
  }

  @Test
  void restartedNodeHasAVoteOnlyWhileItsFormerProcessIsRecorded() {
    record(Status.UNKNOWN, NodeStatus.UNREACHABLE);
    assertThat(rule().hasVote()).isFalse();

    entries.add(new Entry(new NodeId(SELF.address(), 8), "self", Status.REPLACED));

    assertThat(rule().hasVote()).isTrue();
  }
}
