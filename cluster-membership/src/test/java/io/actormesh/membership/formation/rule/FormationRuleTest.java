package io.actormesh.membership.formation.rule;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormationRuleTest {

  private static final Duration REMOVAL_TIME = Duration.ofSeconds(15);
  private static final Duration LONG_TIME = Duration.ofMinutes(10);

  private static FormationRule rule(boolean formsNew, String... lost) {
    Majority majority =
        Majority.of(ConfigFactory.parseString("active-strategy = " + Majority.KEEP_MAJORITY));
    return new FormationRule(majority, formsNew, Set.of(lost), REMOVAL_TIME);
  }

  /** Returns the candidates for a space-separated list of seed ports, in order of precedence. */
  private static FormationCandidates seeds(String ports) {
    return new FormationCandidates(addresses(ports), List.of(), true, "", Duration.ofSeconds(5));
  }

  private static List<String> addresses(String ports) {
    return Stream.of(ports.split(" ", -1)).map(FormationRuleTest::address).toList();
  }

  private static String address(String port) {
    return "10.0.0.1:" + port.replaceAll("\\D", "");
  }

  /**
   * Returns probe results by node address.
   *
   * @param nodes the node ports, each followed by a status: {@code +} = unjoined, {@code -} =
   *     absent, {@code ?} = unreachable, {@code ~} = unresponsive, {@code m} = member
   * @param known the ports in the member list that the unjoined nodes have saved of the previous
   *     mesh, or an empty string if they have none
   */
  private static Map<String, ProbeResult> nodes(String nodes, String known) {
    KnownMesh mesh = known.isEmpty() ? KnownMesh.NONE : mesh(1_000, known);
    Map<String, ProbeResult> results = new HashMap<>();
    for (String node : nodes.split(" ", -1)) {
      NodeStatus status = parseStatus(node.charAt(node.length() - 1));
      results.put(
          address(node),
          status == NodeStatus.UNJOINED
              ? new ProbeResult(status, "n" + node.replaceAll("\\D", ""), mesh, true)
              : ProbeResult.of(status));
    }
    return results;
  }

  private static KnownMesh mesh(long changedAt, String ports) {
    return new KnownMesh(
        changedAt,
        addresses(ports).stream()
            .collect(
                Collectors.toMap(
                    address -> address, address -> "n" + address.replaceAll(".*:", ""))));
  }

  private static NodeStatus parseStatus(char symbol) {
    return switch (symbol) {
      case '+' -> NodeStatus.UNJOINED;
      case '-' -> NodeStatus.ABSENT;
      case '?' -> NodeStatus.UNREACHABLE;
      case '~' -> NodeStatus.UNRESPONSIVE;
      default -> NodeStatus.MEMBER;
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "none",
      value = {
        // On the first start, the first seed forms the mesh immediately, whether or not the other
        // seeds are running.
        "1 | 1 2 3 | 1+ 2+ 3+    | none      | 0   | Form",
        "1 | 1 2 3 | 1+ 2- 3-    | none      | 0   | Form",
        "1 | 1     | 1+          | none      | 0   | Form",
        "2 | 1 2 3 | 1+ 2+ 3+    | none      | 600 | Wait",
        // If the first seed is absent, the next seed forms the mesh after the seed timeout.
        "2 | 1 2 3 | 1- 2+ 3+    | none      | 1   | Wait",
        "2 | 1 2 3 | 1- 2+ 3+    | none      | 6   | Form",
        "4 | 1 2 3 | 1- 2- 3- 4+ | none      | 600 | Wait",
        // An unreachable or unresponsive seed may belong to an existing mesh.
        "1 | 1 2 3 | 1+ 2+ 3?    | none      | 600 | Wait",
        "1 | 1 2 3 | 1+ 2+ 3~    | none      | 600 | Wait",
        "1 | 1 2 3 | 1+ 2m 3?    | none      | 0   | Join",
        // The minority side of a partition waits indefinitely, because the majority keeps running.
        "1 | 1 2 3 | 1+ 2+ 3? 4? 5? | 1 2 3 4 5 | 600 | Wait",
        "1 | 1     | 1+ 2? 3?       | 1 2 3     | 600 | Wait",
        // After a power outage, only some machines restart, but they are a majority.
        "1 | 1 2 3 | 1+ 2+ 3? 4+ 5+ | 1 2 3 4 5 | 600 | Form",
        "1 | 1 2 3 | 1+ 2+ 3? 4+ 5+ | 1 2 3 4 5 | 14  | Wait",
        "2 | 1 2 3 | 1? 2+ 3+ 4+ 5- | 1 2 3 4 5 | 16  | Form",
        "4 | 1     | 1? 4+ 5+       | 1 4 5     | 16  | Form",
        "5 | 1     | 1? 4+ 5+       | 1 4 5     | 600 | Wait",
        // In a mesh of two nodes, the node with the lower address wins the tie.
        "1 | 1 2   | 1+ 2?          | 1 2       | 16  | Form",
        "2 | 1 2   | 1? 2+          | 1 2       | 600 | Wait",
        // Members of the previous mesh that have not started count as unreachable, because they may
        // start on the other side of a partition.
        "1 | 1 2 3 | 1+ 2- 3-       | 1 2 3     | 600 | Wait",
        "1 | 1 2 3 | 1+ 2+ 3-       | 1 2 3     | 0   | Form",
        // This node left gracefully, and the other node is either still a member or has stopped
        // since.
        "1 | 1 2   | 1+ 2?          | 2         | 600 | Wait",
        "1 | 1 2   | 1+ 2-          | 2         | 0   | Form",
      })
  void formsNewMeshOnlyIfNoOtherMeshCanExist(
      String self, String seeds, String nodes, String known, int stableSeconds, String verdict) {
    Verdict actual =
        rule(true)
            .evaluate(
                address(self),
                seeds(seeds),
                nodes(nodes, known == null ? "" : known),
                Duration.ofSeconds(stableSeconds));
    assertThat(actual.getClass().getSimpleName()).as(actual.toString()).isEqualTo(verdict);
  }

  @Test
  void joinOnlyNodeWaitsAndReportsFormsNewSetting() {
    assertThat(rule(false).evaluate(address("1"), seeds("1"), nodes("1+", ""), LONG_TIME))
        .isInstanceOfSatisfying(
            Verdict.Wait.class, wait -> assertThat(wait.reason()).contains("discovery.forms-new"));
  }

  @Test
  void waitsIndefinitelyForNodesThatMayStillRunThePreviousMesh() {
    assertThat(
            rule(true).evaluate(address("1"), seeds("1 2"), nodes("1+ 2? 3?", "1 2 3"), LONG_TIME))
        .isInstanceOfSatisfying(
            Verdict.Wait.class,
            wait -> {
              assertThat(wait.reason()).contains("n2 (10.0.0.1:2)", "n3 (10.0.0.1:3)");
              assertThat(wait.meshMayExist()).isTrue();
            });
  }

  @Test
  void doesNotWaitForLostNodes() {
    FormationRule rule = rule(true, "n2", address("3"));
    assertThat(rule.evaluate(address("1"), seeds("1 2"), nodes("1+ 2? 3?", "1 2 3"), LONG_TIME))
        .isInstanceOf(Verdict.Form.class);
    assertThat(rule.evaluate(address("1"), seeds("1 3"), nodes("1+ 3?", ""), LONG_TIME))
        .isInstanceOf(Verdict.Form.class);
  }

  @Test
  void ignoresOutdatedMeshRememberedByLongAbsentNode() {
    Map<String, ProbeResult> nodes = nodes("1+ 2+ 7? 8?", "1 2");
    KnownMesh old = mesh(1_000, "6 7 8");
    KnownMesh now = mesh(Duration.ofDays(30).toMillis(), "1 2");
    nodes.put(address("1"), new ProbeResult(NodeStatus.UNJOINED, "n1", now, true));
    nodes.put(address("6"), new ProbeResult(NodeStatus.UNJOINED, "n6", old, true));
    assertThat(rule(true).evaluate(address("1"), seeds("1 2"), nodes, LONG_TIME))
        .isInstanceOf(Verdict.Form.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1+ 2+ 3- | 1 2 3 | 1     | Wait",
        "1+ 2+ 3+ | 1 2 3 | 1 2 3 | Wait",
        "1+ 2+ 3+ | 1 2 3 | 1     | Form",
        // The first mesh forms even on a read-only disk.
        "1+ 2- 3- | ''    | 1     | Form",
      })
  void nodeWithOutdatedListDoesNotCountForQuorum(
      String states, String known, String outdated, String verdict) {
    Map<String, ProbeResult> nodes = nodes(states, known);
    KnownMesh list =
        new KnownMesh(1_000, known.isEmpty() ? Map.of() : mesh(0, known).members()).asOutdated();
    for (String port : outdated.split(" ", -1)) {
      nodes.put(address(port), new ProbeResult(NodeStatus.UNJOINED, "n" + port, list, true));
    }
    Verdict actual = rule(true).evaluate(address("1"), seeds("1 2 3"), nodes, LONG_TIME);
    assertThat(actual.getClass().getSimpleName()).isEqualTo(verdict);
    if (actual instanceof Verdict.Wait wait) {
      assertThat(wait.reason()).contains("members.outdated");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // Nodes 3, 4 and 5 are a majority if the joins were completed.
        "1+ 2+ 3? 4? 5? | 1 2 3     | 4 5 | JOINING | Wait",
        "1+ 2+ 3? 4? 5? | 1 2 3     | 4 5 | UP      | Wait",
        "1+ 2+ 3+ 4? 5? | 1 2 3     | 4 5 | JOINING | Form",
        "1+ 2+ 3? 4+ 5+ | 1 2 3     | 4 5 | JOINING | Form",
        // Nodes 2 and 3 are a majority if the joins were not completed, or if the removals were.
        "1+ 2? 3? 4+ 5+ | 1 2 3     | 4 5 | JOINING | Wait",
        "1+ 2? 3? 4+ 5+ | 1 2 3 4 5 | 4 5 | DOWN    | Wait",
        "1+ 2? 3? 4+ 5+ | 1 2 3 4 5 | 4 5 | LEAVING | Wait",
        "1+ 2? 3? 4+ 5+ | 1 2 3 4 5 | 4 5 | UP      | Form",
        "1+ 2+ 3+ 4? 5? | 1 2 3 4 5 | 4 5 | DOWN    | Form",
      })
  void needsQuorumWithAndWithoutTheChangesThatWereUnderWayAtTheCrash(
      String states, String known, String changing, MemberStatus status, String verdict) {
    Map<String, ProbeResult> nodes = nodes(states, known);
    MembershipView view = MembershipView.empty(new NodeId(address("1"), 1));
    for (String address : addresses(changing)) {
      view =
          view.with(new Member(new NodeId(address, 1), status, true, Instant.EPOCH, "1", Set.of()));
    }
    KnownMesh list = mesh(1_000, known).withChangesOf(view, any -> true);
    nodes.put(address("1"), new ProbeResult(NodeStatus.UNJOINED, "n1", list, true));

    Verdict actual = rule(true).evaluate(address("1"), seeds("1 2 3"), nodes, LONG_TIME);

    assertThat(actual.getClass().getSimpleName()).isEqualTo(verdict);
  }

  @Test
  void promiseLastsWhileItsCandidateIsSilent() {
    FormationPromise promise = new FormationPromise();
    assertThat(promise.promise(address("1"), 0)).isTrue();

    for (long now = 4_000; now <= 60_000; now += 4_000) {
      assertThat(promise.renewIfSilent(nodes("1? 2+", ""), now)).contains(address("1"));
      assertThat(promise.promise(address("2"), now)).isFalse();
    }

    assertThat(promise.renewIfSilent(nodes("1- 2+", ""), 64_000)).isEmpty();
    assertThat(promise.renewIfSilent(nodes("1? 2+", ""), 70_000)).isEmpty();
    assertThat(promise.promise(address("2"), 70_000)).isTrue();
  }

  @Test
  void recognizesNodeWithNewAddressByName() {
    Map<String, ProbeResult> nodes = nodes("1+ 2? 3?", "1 2 3");
    nodes.put(address("9"), new ProbeResult(NodeStatus.UNJOINED, "n2", KnownMesh.NONE, true));
    assertThat(rule(true).evaluate(address("1"), seeds("1"), nodes, LONG_TIME))
        .isInstanceOf(Verdict.Form.class);
  }

  @Test
  void newNodeAtTheAddressOfAMemberDoesNotCountAsThatMember() {
    Map<String, ProbeResult> nodes = nodes("1+ 3?", "1 2 3");
    nodes.put(address("2"), new ProbeResult(NodeStatus.UNJOINED, "new", KnownMesh.NONE, true));
    assertThat(rule(true).evaluate(address("1"), seeds("1 2"), nodes, LONG_TIME))
        .isInstanceOfSatisfying(
            Verdict.Wait.class, wait -> assertThat(wait.reason()).contains("n2 (10.0.0.1:2)"));
    assertThat(rule(true, "n2").evaluate(address("1"), seeds("1 2"), nodes, LONG_TIME))
        .isInstanceOf(Verdict.Form.class);
  }

  @Test
  void requiresPromisesFromAllReachableNodes() {
    Map<String, ProbeResult> nodes = nodes("1+ 2+", "");
    nodes.put(address("2"), new ProbeResult(NodeStatus.UNJOINED, "n2", KnownMesh.NONE, false));
    assertThat(rule(true).evaluate(address("1"), seeds("1 2"), nodes, LONG_TIME))
        .isInstanceOf(Verdict.RequestPromises.class);
  }

  @Test
  void nodePromisesToOneCandidateAtATime() {
    FormationPromise promise = new FormationPromise();
    assertThat(promise.promise("a", 0)).isTrue();
    assertThat(promise.promise("b", 9_999)).isFalse();
    assertThat(promise.promise("a", 9_999)).isTrue();
    assertThat(promise.promise("b", 19_998)).isFalse();
    assertThat(promise.promise("b", 19_999)).isTrue();
  }

  @Test
  void waitsUntilEnoughNodesAreDiscoveredAndAllRespond() {
    FormationCandidates few =
        new FormationCandidates(addresses("1"), List.of(), false, "1 of 3", Duration.ZERO);
    FormationCandidates unresponsive =
        new FormationCandidates(addresses("1 2 3"), List.of("x:7627"), true, "", Duration.ZERO);
    assertThat(List.of(few, unresponsive))
        .extracting(
            found -> rule(true).evaluate(address("1"), found, nodes("1+ 2+ 3+", ""), LONG_TIME))
        .satisfiesExactly(
            wait -> assertThat(wait.toString()).contains("1 of 3"),
            wait -> assertThat(wait.toString()).contains("x:7627"));
    // Members of the previous mesh ignore the required-nodes setting, because their saved member
    // list gives them the size of the mesh.
    assertThat(rule(true).evaluate(address("1"), few, nodes("1+ 2+ 3?", "1 2 3"), LONG_TIME))
        .isInstanceOf(Verdict.Form.class);
  }
}
