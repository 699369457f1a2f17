package io.actormesh.membership.formation.rule;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ForeignNodesTest {

  private static final KnownMesh LOCAL_MESH = new KnownMesh(1, Map.of("a:1", "a", "b:1", "b"));

  private static ProbeResult node(NodeStatus status, String name, KnownMesh known, String id) {
    return new ProbeResult(status, name, known, false, List.of(), List.of(), id, null);
  }

  private static NodeStatus statusOfB(String localId, ProbeResult b, String... listed) {
    Set<String> trusted = new HashSet<>(List.of(listed));
    trusted.add("a:1");
    Map<String, ProbeResult> results =
        Map.of("a:1", node(NodeStatus.UNJOINED, "a", LOCAL_MESH, localId), "b:1", b);
    return requireNonNull(ForeignNodes.hide(results, trusted).get("b:1")).status();
  }

  @ParameterizedTest
  @EnumSource(names = {"UNJOINED", "MEMBER"})
  void rememberedAddressIsTrustedOnlyIfClusterIdMatches(NodeStatus status) {
    assertThat(statusOfB("1", node(status, "b", LOCAL_MESH, "1"))).isEqualTo(status);
    assertThat(statusOfB("1", node(status, "b", LOCAL_MESH, "2"))).isEqualTo(NodeStatus.ABSENT);
  }

  @Test
  void listedNodeIsTrustedRegardlessOfClusterId() {
    assertThat(statusOfB("1", node(NodeStatus.MEMBER, "x", KnownMesh.NONE, "2"), "b:1"))
        .isEqualTo(NodeStatus.MEMBER);
  }

  @ParameterizedTest
  @CsvSource({"'', ''", "1, ''", "'', 2"})
  void comparesNodeNamesIfEitherClusterIdIsMissing(String localId, String remoteId) {
    KnownMesh remoteMesh = new KnownMesh(1, Map.of("b:1", "x", "y:1", "y"));

    assertThat(statusOfB(localId, node(NodeStatus.MEMBER, "b", KnownMesh.NONE, remoteId)))
        .isEqualTo(NodeStatus.MEMBER);
    assertThat(statusOfB(localId, node(NodeStatus.MEMBER, "x", remoteMesh, remoteId)))
        .isEqualTo(NodeStatus.ABSENT);
  }

  @Test
  void memberAtAnotherMembersAddressCountsOnce() {
    KnownMesh three = new KnownMesh(1, Map.of("a:1", "a", "b:1", "b", "c:1", "c"));

    KnownMeshes known =
        new KnownMeshes(
            Map.of("a:1", node(NodeStatus.UNJOINED, "b", three, "1")), Set.of(), any -> true);

    assertThat(known.missing()).containsExactly("a (a:1)", "c (c:1)");
  }
}
