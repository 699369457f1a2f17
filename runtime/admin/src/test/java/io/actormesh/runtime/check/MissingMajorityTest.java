package io.actormesh.runtime.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.telemetry.NodeWarning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MissingMajorityTest {

  private static final Instant NOW = Instant.parse("2030-01-01T12:00:00Z");
  private static final NodeSnapshot DEAD =
      new NodeSnapshot("c", "1", false, List.of(), false, NOW, NodeSnapshot.Report.NONE);

  @Test
  void oneFindingCoversAllNodesAndStatefulServices() {
    List<MeshFinding> found =
        check(
            failing("carts", true, 2, 1, "MESH-MOVING"),
            failing("leader", false, 0, 0, "MESH-NO-ROUTE"));

    assertThat(found)
        .extracting(MeshFinding::code)
        .containsExactly(FindingCode.NO_MAJORITY, FindingCode.UNREACHABLE);
    assertThat(found.get(0).severity()).isEqualTo(Severity.ERROR);
    assertThat(found.get(0).explanation())
        .startsWith("Nodes without a majority: b, a.")
        .contains(
            "keep working", "unavailable", "a misses c.", "calls to carts", "calls to leader");
    assertThat(found.get(0).fix()).contains("restart", "meshctl lost");
    assertThat(found.get(1).fix()).contains("cannot remove it");
  }

  @Test
  void failuresOfStatelessServiceFollowSeparately() {
    assertThat(check(failing("catalog", false, 2, 1, "MESH-SERVICE-FAILED")))
        .extracting(MeshFinding::code)
        .containsExactly(FindingCode.NO_MAJORITY, FindingCode.FAILURES, FindingCode.UNREACHABLE);
  }

  private static List<MeshFinding> check(ServiceSnapshot... services) {
    return MeshCheck.of(
        new MeshSnapshot(
            "a", NOW, List.of(DEAD, survivor("b"), survivor("a")), List.of(services), List.of()),
        true);
  }

  private static NodeSnapshot survivor(String name) {
    List<ReportedWarning> warnings =
        List.of(new ReportedWarning("majority", NodeWarning.of(name + " misses c.")));
    var report =
        new NodeSnapshot.Report(true, Duration.ZERO, Map.of(), Map.of(), Map.of(), warnings);
    return new NodeSnapshot(name, "1", true, List.of(), false, NOW, report);
  }

  private static ServiceSnapshot failing(
      String name, boolean keyed, int instances, int ready, String code) {
    CallOutcomes calls = new CallOutcomes(10, Map.of(), Map.of(code, 10L), Set.of());
    return new ServiceSnapshot(
        name,
        instances,
        ready,
        false,
        Map.of("a", "", "c", ""),
        calls,
        Map.of(),
        false,
        keyed,
        List.of());
  }
}
