package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.check.IngressCounts;
import io.actormesh.runtime.check.MeshCheck;
import io.actormesh.runtime.check.MeshSnapshot;
import io.actormesh.runtime.check.NodeSnapshot;
import io.actormesh.runtime.check.ServiceSnapshot;
import io.actormesh.runtime.telemetry.FailedCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how the input of a mesh check is derived from two consecutive samples of the statistics.
 */
class MeshSnapshotsTest {

  private static final FakeMesh MESH = new FakeMesh();

  @Test
  void countsOnlyFailuresBetweenSamples() {
    Map<String, Long> before = Map.of("MESH-OVERLOADED", 900L, "MESH-NO-CREDIT", 4L);
    Map<String, Long> after =
        Map.of("MESH-OVERLOADED", 920L, "MESH-NO-CREDIT", 4L, "MESH-DEADLINE", 50L);

    ServiceSnapshot stock =
        stock(calls(edge("cart", 1000), before), calls(edge("cart", 1100), after));

    assertThat(stock.calls().total()).isEqualTo(170);
    assertThat(stock.calls().rejected()).isEqualTo(Map.of("MESH-OVERLOADED", 20L));
    assertThat(stock.calls().failed()).isEqualTo(Map.of("MESH-DEADLINE", 50L));
  }

  @Test
  void ignoresCallerErrors() {
    Map<String, Long> callerErrors = Map.of("MESH-REJECTED", 9L, "MESH-CANCELLED", 9L);

    ServiceSnapshot stock =
        stock(calls(edge("cart", 0), Map.of()), calls(edge("cart", 100), callerErrors));

    assertThat(stock.calls().failed()).isEmpty();
    assertThat(stock.calls().rejected()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "cart, MESH-FORBIDDEN, true",
    "n2, MESH-FORBIDDEN, true",
    "ingress@n1, MESH-FORBIDDEN, false",
    "cart, MESH-BAD-REQUEST, true",
    "n2, MESH-BAD-REQUEST, false",
    "ingress@n1, MESH-STATE-UNAVAILABLE, true",
    "cart, MESH-OF-A-LATER-RELEASE, true"
  })
  void errorOfARequestCountsOnlyIfAServiceHasSentIt(String caller, String code, boolean counts) {
    ServiceSnapshot stock =
        stock(failures(), failures(new FailedCalls.Count(caller, "stock", code, 9, 0)));

    assertThat(MeshCheck.isFailing(stock)).isEqualTo(counts);
  }

  @Test
  void rareFailuresCountWhileTheyRecur() {
    MeshStats recurring =
        failures(new FailedCalls.Count("cart", "stock", "MESH-DEADLINE", 9, 40_000));
    MeshStats ended = failures(new FailedCalls.Count("cart", "stock", "MESH-DEADLINE", 9, 0));

    assertThat(MeshCheck.isFailing(stock(recurring, recurring))).isTrue();
    assertThat(MeshCheck.isFailing(stock(ended, ended))).isFalse();
  }

  @Test
  void ignoresMirroredCalls() {
    String mirror = MeshCaller.mirror("n1");

    assertThat(
            stock(calls(edge(mirror, 0), Map.of()), calls(edge(mirror, 9), Map.of()))
                .calls()
                .total())
        .isZero();
  }

  @Test
  void ignoresNodeMissingFromFirstSample() {
    MeshStats withFailures = calls(edge("cart", 1000), Map.of("MESH-DEADLINE", 900L));
    MeshStats noResponses = new MeshStats(List.of(), List.of("n1", "n2"));

    assertThat(stock(noResponses, withFailures).calls().total()).isZero();
    assertThat(stock(noResponses, withFailures).calls().failed()).isEmpty();
  }

  @Test
  void countsIngressRejectionsOnlyForNodesInBothSamples() {
    MeshStats before = stats(ingress(100, Map.of("MESH-INGRESS-LIMIT", 7L)));
    MeshStats after =
        stats(ingress(180, Map.of("MESH-INGRESS-LIMIT", 10L, "MESH-STREAM-LIMIT", 2L)));
    MeshStats noResponses = new MeshStats(List.of(), List.of("n1", "n2"));

    assertThat(snapshot(before, after, MESH.now()).ingresses())
        .containsExactly(
            new IngressCounts("n1", 80, Map.of("MESH-INGRESS-LIMIT", 3L, "MESH-STREAM-LIMIT", 2L)));
    assertThat(snapshot(noResponses, after, MESH.now()).ingresses())
        .containsExactly(new IngressCounts("n1", 0, Map.of()));
  }

  @Test
  void clockOffsetExcludesRoundTripTime() {
    Instant requestedAt = MESH.now().minusSeconds(2);

    assertThat(clockOffset(requestedAt.minusSeconds(5), requestedAt))
        .isEqualTo(Duration.ofSeconds(-5));
    assertThat(clockOffset(requestedAt.plusSeconds(1), requestedAt)).isZero();
    assertThat(clockOffset(MESH.now().plusSeconds(7), requestedAt))
        .isEqualTo(Duration.ofSeconds(7));
  }

  @Test
  void unresponsiveNodeHasEmptyReport() {
    MeshSnapshot snapshot = snapshot(stats(0), stats(0), MESH.now());

    assertThat(snapshot.observer()).isEqualTo("n1");
    assertThat(snapshot.nodes().get(1).reported()).isEqualTo(NodeSnapshot.Report.NONE);
    assertThat(snapshot.nodes().get(1).reachable()).isFalse();
  }

  private static Duration clockOffset(Instant clock, Instant requestedAt) {
    MeshStats stats = stats(clock.toEpochMilli());
    return snapshot(stats, stats, requestedAt).nodes().get(0).reported().clockAhead();
  }

  private static MeshSnapshot snapshot(MeshStats before, MeshStats after, Instant requestedAt) {
    return MeshSnapshots.of(MESH, before, after, requestedAt);
  }

  private static ServiceSnapshot stock(MeshStats before, MeshStats after) {
    return snapshot(before, after, MESH.now()).services().stream()
        .filter(service -> service.name().equals("stock"))
        .findFirst()
        .orElseThrow();
  }

  private static MeshStats stats(long clockMillis) {
    return stats(
        node(
            List.of(),
            condition(clockMillis, Map.of(), Map.of(), Map.of(), 0, Map.of(), Map.of())));
  }

  private static MeshStats calls(EdgeReport edge, Map<String, Long> failed) {
    Map<String, Map<String, Long>> calls = Map.of("stock", failed);
    return stats(
        node(List.of(edge), condition(0, Map.of(), Map.of(), Map.of(), 0, Map.of(), calls)));
  }

  private static NodeStats node(List<EdgeReport> edges, NodeCondition condition) {
    return new NodeStats("n1", edges, List.of(), List.of(), List.of()).withCondition(condition);
  }

  private static MeshStats stats(NodeStats node) {
    return new MeshStats(List.of(node), List.of("n2"));
  }

  private static NodeStats ingress(long requests, Map<String, Long> rejected) {
    return node(
        List.of(), condition(0, Map.of(), Map.of(), Map.of(), requests, rejected, Map.of()));
  }

  /** Returns a condition whose failed calls name no callers. */
  private static NodeCondition condition(
      long clockMillis,
      Map<String, Long> certificates,
      Map<String, Long> policies,
      Map<String, List<String>> refused,
      long requests,
      Map<String, Long> rejected,
      Map<String, Map<String, Long>> failed) {
    List<FailedCalls.Count> counts = new ArrayList<>();
    failed.forEach(
        (service, codes) ->
            codes.forEach(
                (code, count) -> counts.add(new FailedCalls.Count("", service, code, count, 0))));
    return new NodeCondition(
        clockMillis,
        certificates,
        policies,
        refused,
        requests,
        rejected,
        new NodeDiagnostics(counts, "", Map.of()));
  }

  private static MeshStats failures(FailedCalls.Count... counts) {
    return stats(
        node(
            List.of(),
            new NodeCondition(
                0,
                Map.of(),
                Map.of(),
                Map.of(),
                0,
                Map.of(),
                new NodeDiagnostics(List.of(counts), "", Map.of()))));
  }

  private static EdgeReport edge(String caller, long calls) {
    return new EdgeReport(
        caller, "stock", "reserve", "n2/0", calls, Map.of(), 0, 0, 0, 0, 0, 0, 0, List.of());
  }

  @Test
  void externalFailuresShowOnlyRecentEndpointsAndStatuses() {
    List<FailureReport> failures =
        List.of(
            failure("declared", 0, "MESH-NO-ROUTE", "The request could not be sent: secret"),
            failure("declared", 180_000, "MESH-DEADLINE", "No response."),
            failure(
                "elsewhere",
                0,
                "MESH-SERVICE-FAILED",
                "The service responded with gRPC status DATA_LOSS."),
            failure("actor", 0, "MESH-SERVICE-FAILED", "The handler threw an exception."));

    assertThat(
            ExternalEndpointFailures.of(
                List.of("declared", "elsewhere", "actor"), "declared"::equals, failures))
        .isEqualTo(
            Map.of(
                "declared",
                List.of("b:80 failed with MESH-NO-ROUTE"),
                "elsewhere",
                List.of("b:80 responded with gRPC status DATA_LOSS")));
  }

  private static FailureReport failure(
      String service, long millisAgo, String code, String message) {
    List<String> attempts =
        List.of("a:80/0: MESH-NO-ROUTE after 1 ms", "b:80/0: " + code + " after 1 ms");
    return new FailureReport(
        "n1", millisAgo, "web", service, "GET", code, message, "", "NO", "", 0, "", attempts, "",
        List.of(), 0);
  }
}
