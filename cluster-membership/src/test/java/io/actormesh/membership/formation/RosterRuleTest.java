package io.actormesh.membership.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.FormationRule.Verdict;
import io.actormesh.membership.formation.ProbeResult.NodeStatus;
import io.actormesh.membership.roster.Roster.Entry;
import io.actormesh.membership.roster.Roster.Snapshot;
import io.actormesh.membership.roster.Roster.Status;
import java.time.Duration;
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
  private static final Verdict USUAL = new Verdict.RequestPromises();

  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, ProbeResult> nodes = new HashMap<>();
  private final Set<String> lost = new HashSet<>();
  private final List<String> unresolved = new ArrayList<>();
  private @Nullable NodeId founder;

  private RosterRule rule() {
    Snapshot roster = new Snapshot("id", entries, founder, change -> new CompletableFuture<>());
    return new RosterRule(SELF, roster, nodes, lost);
  }

  private Verdict evaluate(boolean restartedQuorum) {
    return rule()
        .evaluate(
            USUAL,
            restartedQuorum,
            new FormationCandidates(List.of(SELF.address()), unresolved, true, "", Duration.ZERO));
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

    assertThat(evaluate(false) instanceof Verdict.Form).isEqualTo(forms);
  }

  @Test
  void forceDeletedPodNeedsTheCommandThatTheReasonNames() {
    record(Status.UNKNOWN, NodeStatus.UNREACHABLE);
    Verdict.Wait wait = (Verdict.Wait) evaluate(false);
    assertThat(wait.reason()).endsWith("meshctl lost ann --yes");
    assertThat(wait.meshMayExist()).isTrue();

    lost.addAll(LossDeclaration.resolve(Set.of("ann"), nodes, entries).keySet());

    assertThat(evaluate(false)).isEqualTo(new Verdict.Form());
    assertThat(rule().responding()).isEmpty();
  }

  @Test
  void nameThatAStatefulSetReusesProvesNothing() {
    record(Status.UNKNOWN, NodeStatus.UNREACHABLE);
    respond(SELF, "ann");
    assertThat(((Verdict.Wait) evaluate(false)).reason())
        .endsWith("meshctl lost 10.0.0.1:7355 --yes");

    lost.addAll(LossDeclaration.resolve(Set.of(ANN.address()), nodes, entries).keySet());

    assertThat(evaluate(false)).isEqualTo(new Verdict.Form());
  }

  @Test
  void newProcessInTheSamePodProvesTheEndOfTheRecordedOne() {
    record(Status.RUNNING, NodeStatus.UNREACHABLE);
    respond(new NodeId("10.0.0.2:7355", 2), "ann");

    assertThat(evaluate(false)).isEqualTo(new Verdict.Form());
  }

  @Test
  void recordedProcessThatHasNotJoinedDelaysOthersOnlyAsTheFounder() {
    record(Status.RUNNING, NodeStatus.UNJOINED);
    respond(ANN, "ann");
    assertThat(evaluate(false)).isEqualTo(new Verdict.Form());
    assertThat(rule().responding()).containsExactly(ANN);

    founder = ANN;

    assertThat(evaluate(false))
        .isEqualTo(new Verdict.Wait("[ann] may be about to form the mesh", false));
  }

  @Test
  void restartedMajorityProceedsOnlyWhileItsFormerProcessIsRecorded() {
    record(Status.UNKNOWN, NodeStatus.UNREACHABLE);
    assertThat(evaluate(true)).isInstanceOf(Verdict.Wait.class);

    entries.add(new Entry(new NodeId(SELF.address(), 8), "self", Status.REPLACED));

    assertThat(evaluate(true)).isEqualTo(USUAL);
    assertThat(evaluate(false)).isInstanceOf(Verdict.Wait.class);
  }

  @Test
  void runningPodThatIsNotRecordedMustRespondFirst() {
    unresolved.add("10.0.0.1:7627");

    assertThat(((Verdict.Wait) evaluate(false)).reason()).contains("10.0.0.1:7627");
  }
}
