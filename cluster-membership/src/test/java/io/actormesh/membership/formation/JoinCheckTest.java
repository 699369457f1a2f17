package io.actormesh.membership.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.rule.JoinDiagnosis;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JoinCheckTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final VirtualTime time = new VirtualTime();
  private final JoinCheck check = new JoinCheck("self", this::probe, time);
  private final Map<String, NodeStatus> statuses = new HashMap<>();
  private final List<String> paddedProbes = new ArrayList<>();
  private List<String> members = List.of("a", "b", "c");
  private List<String> unavailable = List.of();
  private Duration latency = Duration.ofMillis(1);
  private List<String> withoutLink = List.of();
  private boolean losesLargePackets;
  private int smallProbes;
  private List<String> contacts = List.of();

  private CompletionStage<ProbeResult> probe(String node, boolean padded) {
    if (padded) {
      paddedProbes.add(node);
    } else {
      smallProbes++;
    }
    ProbeResult result =
        padded && losesLargePackets ? ProbeResult.of(NodeStatus.UNRESPONSIVE) : result(node);
    return time.completeOnTimeout(
        new CompletableFuture<>(),
        result,
        result.status() == NodeStatus.UNRESPONSIVE ? MINUTE : latency);
  }

  private ProbeResult result(String node) {
    NodeStatus status = statuses.getOrDefault(node, NodeStatus.MEMBER);
    KnownMesh known = new KnownMesh(1, Map.of("c", "carol"));
    return status == NodeStatus.MEMBER
        ? new ProbeResult(
            status,
            "",
            known,
            false,
            members,
            unavailable,
            "",
            null,
            null,
            withoutLink.contains(node))
        : ProbeResult.of(status);
  }

  /** Finds the mesh through member {@code a}, and polls until the node may join. */
  private void start() {
    check.onResult("a", result("a"));
    poll();
  }

  private void poll() {
    var unused =
        check
            .poll()
            .thenAccept(
                result -> {
                  contacts = result;
                  if (result.isEmpty()) {
                    time.schedule(Duration.ofMillis(250), this::poll);
                  }
                });
  }

  @Test
  void joinsAfterOneRoundTripWithoutProbingItsOwnFormerIncarnation() {
    members = List.of("a", "b", "c", "self");
    start();
    time.advance(latency);
    assertThat(contacts).containsExactly("a", "b", "c");
    assertThat(paddedProbes).containsExactly("a", "b", "c");
  }

  @ParameterizedTest
  @EnumSource(names = {"ABSENT", "UNREACHABLE", "UNRESPONSIVE"})
  void waitsForUnreachedMemberAndJoinsWhenItResponds(NodeStatus status) {
    statuses.put("c", status);
    start();
    time.advance(MINUTE);
    assertThat(contacts).isEmpty();
    assertThat(check.unreachedNames()).containsExactly("carol (c)");

    statuses.clear();
    time.advance(Duration.ofSeconds(status == NodeStatus.UNRESPONSIVE ? 11 : 2));
    assertThat(contacts).contains("c");
  }

  @Test
  void waitsUntilOneMemberReachesTheLinkPort() {
    check.requireLinkPort("self:7356");
    withoutLink = members;
    start();
    time.advance(MINUTE);
    assertThat(contacts).isEmpty();
    assertThat(check.closedLinkPort().orElseThrow().describe()).contains("self:7356", "carol (c)");

    withoutLink = List.of("a", "b");
    time.advance(Duration.ofSeconds(2));
    assertThat(contacts).contains("c");
    assertThat(check.closedLinkPort()).isEmpty();
  }

  @Test
  void stopsWaitingForMemberThatMeshConsidersUnavailable() {
    statuses.put("c", NodeStatus.ABSENT);
    start();
    time.advance(MINUTE);
    unavailable = List.of("c");
    time.advance(Duration.ofSeconds(2));
    assertThat(contacts).containsExactly("a", "b");
  }

  @Test
  void stopsWaitingForRemovedMember() {
    statuses.put("c", NodeStatus.UNREACHABLE);
    start();
    time.advance(MINUTE);
    members = List.of("a", "b");
    time.advance(Duration.ofSeconds(2));
    assertThat(contacts).containsExactly("a", "b");
  }

  @Test
  void restartedNodeAtMemberAddressCountsAsReached() {
    statuses.put("c", NodeStatus.UNJOINED);
    start();
    time.advance(latency);
    assertThat(contacts).containsExactly("a", "b");
  }

  @Test
  void nodeThatLosesLargePacketsStaysOut() {
    losesLargePackets = true;
    start();
    time.advance(MINUTE.multipliedBy(5));
    assertThat(contacts).isEmpty();
    assertThat(JoinDiagnosis.unreachedMembersMessage(check.unreachedNames()))
        .contains("(a)", "(b)", "carol (c)", "MTU");
  }

  @Test
  void lateRepliesCountAndRestartTheJoinTimeout() {
    latency = Duration.ofSeconds(20);
    start();
    time.advance(Duration.ofSeconds(21));
    assertThat(contacts).isNotEmpty();
    assertThat(check.sinceProgress()).isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void probesEachOf200MembersOnceWhileItWaitsForAnother() {
    members = new ArrayList<>(members);
    IntStream.range(3, 200).forEach(index -> members.add("n" + index));
    statuses.put("c", NodeStatus.UNREACHABLE);
    start();
    time.advance(MINUTE);
    assertThat(paddedProbes).filteredOn(node -> !node.equals("c")).hasSize(199);
    assertThat(smallProbes).isLessThanOrEqualTo(60);
  }

  @Test
  void forgetsMeshWhoseMembersHaveStopped() {
    statuses.put("c", NodeStatus.ABSENT);
    start();
    time.advance(Duration.ofSeconds(5));
    members.forEach(member -> statuses.put(member, NodeStatus.UNJOINED));
    time.advance(Duration.ofSeconds(3));
    assertThat(check.hasFoundMesh()).isFalse();
  }
}
