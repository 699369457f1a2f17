package io.actormesh.runtime.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.telemetry.StuckHandlerCount;
import io.actormesh.runtime.telemetry.StuckHandlerWarning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** Verifies that each kind of finding is reported when it applies, and not for a healthy mesh. */
class MeshCheckTest {

  private static final Instant NOW = Instant.parse("2030-01-01T12:00:00Z");
  private static final Instant LONG_AGO = NOW.minus(Duration.ofDays(2));
  private static final NodeSnapshot.Report HEALTHY =
      report(Duration.ZERO, Map.of(), Map.of("greeter", 3L));
  private static final NodeSnapshot A = node("a", HEALTHY);
  private static final ServiceSnapshot GREETER =
      service("greeter", 2, 2, false, Map.of(), 1000, Map.of(), Map.of());

  sealed interface First {}

  record Greet(String name, ActorRef<String> replyTo) implements First {}

  sealed interface Longer {}

  interface Another {
    record Greet(String name, int times, ActorRef<String> replyTo) implements Longer {}
  }

  sealed interface Clashing {}

  interface Third {
    record Greet(int name, ActorRef<String> replyTo) implements Clashing {}
  }

  private static final String SCHEMA = ServiceContract.of("greeter", First.class).schema();

  @Test
  void healthyMeshHasNoFindings() {
    assertThat(check(List.of(A, node("b", HEALTHY)), List.of(GREETER))).isEmpty();
  }

  @Test
  void unreachableNodeIsErrorAndUnresponsiveNodeIsWarning() {
    NodeSnapshot unreachable =
        new NodeSnapshot("b", "1", false, List.of(), false, LONG_AGO, NodeSnapshot.Report.NONE);
    NodeSnapshot linkLost =
        new NodeSnapshot("c", "1", true, List.of("a"), false, LONG_AGO, HEALTHY);
    NodeSnapshot unresponsive = node("d", NodeSnapshot.Report.NONE);

    List<MeshFinding> found = check(List.of(A, unresponsive, unreachable, linkLost), List.of());

    assertThat(found).extracting(MeshFinding::code).containsOnly(FindingCode.UNREACHABLE);
    assertThat(found).extracting(MeshFinding::about).containsExactly("node b", "node c", "node d");
    assertThat(found.get(1).explanation()).contains("cannot reach it: a");
    assertThat(found.get(2).severity()).isEqualTo(Severity.WARNING);
  }

  @Test
  void reportsNodeThatIsMuchSlowerThanOthers() {
    MeshFinding found =
        singleFinding(
            List.of(A), List.of(withMedianLatencies(Map.of("a", 2e3, "b", 90e3, "c", 3e3))));
    assertThat(found.code()).isEqualTo(FindingCode.SLOW);
    assertThat(found.about()).isEqualTo("node b");
    assertThat(found.explanation())
        .contains("greeter", "90 ms on this node", "3.0 ms on the other");

    assertThat(check(List.of(A), List.of(withMedianLatencies(Map.of("a", 2e3, "b", 9e3)))))
        .isEmpty();
    assertThat(check(List.of(A), List.of(withMedianLatencies(Map.of("a", 50., "b", 1_000.)))))
        .isEmpty();
    assertThat(check(List.of(A), List.of(withMedianLatencies(Map.of("a", 90e3))))).isEmpty();
  }

  private static ServiceSnapshot withMedianLatencies(Map<String, Double> medians) {
    return new ServiceSnapshot(
        "greeter",
        3,
        3,
        false,
        Map.of(),
        new CallOutcomes(1000, Map.of(), Map.of(), Set.of()),
        medians,
        false,
        false,
        List.of());
  }

  @Test
  void serviceWithoutAvailableInstanceIsError() {
    ServiceSnapshot none = service("stock", 2, 0, false, Map.of(), 0, Map.of(), Map.of());

    MeshFinding found = singleFinding(List.of(A), List.of(none));

    assertThat(found.code()).isEqualTo(FindingCode.NO_ENDPOINT);
    assertThat(found.explanation()).contains("2 instances");
  }

  @Test
  void differentContractsAreErrorOnlyIfIncompatible() {
    String extendedSchema = ServiceContract.of("greeter", Longer.class).schema();
    String incompatibleSchema = ServiceContract.of("greeter", Clashing.class).schema();

    MeshFinding compatible =
        singleFinding(List.of(A), List.of(withSchemas(Map.of("a", SCHEMA, "b", extendedSchema))));
    MeshFinding incompatible =
        singleFinding(
            List.of(A), List.of(withSchemas(Map.of("a", SCHEMA, "b", incompatibleSchema))));

    assertThat(compatible.code()).isEqualTo(FindingCode.CONTRACTS);
    assertThat(compatible.severity()).isEqualTo(Severity.INFO);
    assertThat(incompatible.severity()).isEqualTo(Severity.ERROR);
    assertThat(incompatible.explanation()).contains("greet").contains("name");
  }

  @Test
  void reportsNodesWithOutdatedOrRejectedPolicy() {
    NodeSnapshot outdated = node("b", report(Duration.ZERO, Map.of(), Map.of("greeter", 2L)));
    NodeSnapshot rejecting =
        node(
            "c",
            new NodeSnapshot.Report(
                true,
                Duration.ZERO,
                Map.of(),
                Map.of("greeter", 3L),
                Map.of("greeter", List.of("balance.algorithm: unknown algorithm 'new'")),
                List.of()));

    List<MeshFinding> found = check(List.of(A, outdated, rejecting), List.of());

    assertThat(found).extracting(MeshFinding::code).containsOnly(FindingCode.POLICIES);
    assertThat(found.get(0).explanation()).contains("Node c rejected", "'new'");
    assertThat(found.get(1).explanation()).contains("Node b", "uses revision 2", "use revision 3");
  }

  @Test
  void reportsLimitThatRejectsMoreThanOnePercent() {
    ServiceSnapshot atThreshold = withRejections(10);
    ServiceSnapshot aboveThreshold = withRejections(120);

    assertThat(check(List.of(A), List.of(atThreshold))).isEmpty();
    MeshFinding found = singleFinding(List.of(A), List.of(aboveThreshold));

    assertThat(found.code()).isEqualTo(FindingCode.LIMITS);
    assertThat(found.explanation()).startsWith("12% of the calls").contains("MESH-OVERLOADED");
    assertThat(found.fix()).isNotBlank();
  }

  @Test
  void reportsFailingServiceWithFix() {
    Map<String, Long> failures = Map.of("MESH-DEADLINE", 200L, "MESH-SERVICE-FAILED", 10L);
    ServiceSnapshot slow = service("greeter", 2, 2, false, Map.of(), 1000, Map.of(), failures);

    MeshFinding found = singleFinding(List.of(A), List.of(slow));

    assertThat(found.code()).isEqualTo(FindingCode.FAILURES);
    assertThat(found.explanation())
        .startsWith("21% of the calls")
        .contains("failing", "210 of 1000", "MESH-DEADLINE, MESH-SERVICE-FAILED");
    assertThat(found.fix()).contains("phase");
  }

  @Test
  void ignoresIsolatedFailures() {
    ServiceSnapshot quiet =
        service("greeter", 2, 2, false, Map.of(), 4, Map.of(), Map.of("MESH-DEADLINE", 2L));

    assertThat(check(List.of(A), List.of(quiet))).isEmpty();
  }

  @Test
  void reportsIngressThatRejectsMoreThanOnePercent() {
    assertThat(MeshCheck.of(withRejections("a", 10), true)).isEmpty();

    assertThat(MeshCheck.of(withRejections("b", 50), true))
        .singleElement()
        .satisfies(
            found -> {
              assertThat(found.code()).isEqualTo(FindingCode.LIMITS);
              assertThat(found.about()).isEqualTo("node b");
              assertThat(found.explanation())
                  .startsWith("5% of the requests")
                  .contains("MESH-INGRESS-LIMIT");
              assertThat(found.fix()).contains("actormesh.ingress.max-in-flight");
            });
  }

  private static MeshSnapshot withRejections(String node, long requests) {
    IngressCounts ingress = new IngressCounts(node, 1000, Map.of("MESH-INGRESS-LIMIT", requests));
    return new MeshSnapshot("a", NOW, List.of(A), List.of(GREETER), List.of(ingress));
  }

  @Test
  void reportsCertificateThatHasExpiredOrThatItsNodeWarnsAbout() {
    NodeSnapshot later = withCertificate(NOW.plus(Duration.ofDays(15)));
    Instant expiry = NOW.plus(Duration.ofDays(3));
    NodeSnapshot soon = withCertificate(expiry, expiryWarning(expiry));
    NodeSnapshot expired = withCertificate(NOW.minusSeconds(1));

    assertThat(check(List.of(later), List.of())).isEmpty();
    assertThat(singleFinding(List.of(soon), List.of()).explanation())
        .contains("ingress", "in 3 days");
    assertThat(singleFinding(List.of(expired), List.of()).severity()).isEqualTo(Severity.ERROR);
  }

  @Test
  void reportsNodeWarningsWithoutDuplicatingCertificates() {
    Instant expiry = NOW.plus(Duration.ofDays(3));
    NodeSnapshot warning =
        node(
            "a",
            new NodeSnapshot.Report(
                true,
                Duration.ZERO,
                Map.of("ingress", expiry),
                Map.of(),
                Map.of(),
                List.of(
                    expiryWarning(expiry),
                    new ReportedWarning("node", NodeWarning.of("JVM paused for 10 s.")))));

    assertThat(check(List.of(warning), List.of()))
        .extracting(MeshFinding::code)
        .containsExactly(FindingCode.CERTIFICATES, FindingCode.WARNING);
  }

  @Test
  void versionSkewIsInfoDuringRollingUpdate() {
    NodeSnapshot other = new NodeSnapshot("b", "2", true, List.of(), false, LONG_AGO, HEALTHY);
    NodeSnapshot latest =
        new NodeSnapshot("c", "2", true, List.of(), false, NOW.minusSeconds(60), HEALTHY);

    MeshFinding stalled = singleFinding(List.of(A, other), List.of());
    MeshFinding updating = singleFinding(List.of(A, other, latest), List.of());

    assertThat(stalled.code()).isEqualTo(FindingCode.VERSIONS);
    assertThat(stalled.severity()).isEqualTo(Severity.WARNING);
    assertThat(stalled.explanation()).contains("1 on a; 2 on b");
    assertThat(updating.severity()).isEqualTo(Severity.INFO);
  }

  @Test
  void reportsClockSkewWithOffset() {
    NodeSnapshot behind = node("b", report(Duration.ofMillis(-3200), Map.of(), Map.of()));
    NodeSnapshot withinTolerance = node("c", report(Duration.ofMillis(900), Map.of(), Map.of()));

    MeshFinding found = singleFinding(List.of(behind, withinTolerance), List.of());

    assertThat(found.code()).isEqualTo(FindingCode.CLOCKS);
    assertThat(found.explanation()).contains("3.2 s behind", "node a");
  }

  @Test
  void drainIsInfoAtFirstAndWarningIfSlow() {
    NodeSnapshot recent =
        new NodeSnapshot("b", "1", true, List.of(), true, NOW.minusSeconds(5), HEALTHY);
    NodeSnapshot stuck =
        new NodeSnapshot("b", "1", true, List.of(), true, NOW.minusSeconds(900), HEALTHY);

    assertThat(singleFinding(List.of(recent), List.of()).severity()).isEqualTo(Severity.INFO);
    assertThat(singleFinding(List.of(stuck), List.of()).severity()).isEqualTo(Severity.WARNING);
  }

  @Test
  void cycleOfFailingServicesIsOneFinding() {
    MeshFinding found =
        singleFinding(
            List.of(A),
            List.of(
                failing("b", "MESH-DEADLINE", "a"),
                failing("a", "MESH-DEADLINE", "b", "front"),
                failing("front", "MESH-DEADLINE")));

    assertThat(found.about()).isEqualTo("service a");
    assertThat(found.explanation()).contains("Affected callers: b, front.");
  }

  @Test
  void independentFailuresAreSeparateFindings() {
    List<ServiceSnapshot> services =
        List.of(
            failing("a", "MESH-UNHANDLED", "front"),
            failing("b", "MESH-DEADLINE", "front"),
            failing("front", "MESH-DEADLINE"));

    assertThat(check(List.of(A), services))
        .extracting(MeshFinding::about)
        .containsExactly("service a", "service b");
  }

  @Test
  void stuckHandlerIsTheCauseOfItsServicesTimeouts() {
    NodeWarning stuck =
        StuckHandlerWarning.of(
            new StuckHandlerCount("stock", "reserve", 1), true, Duration.ofSeconds(20), "key 'k'");

    MeshFinding found =
        singleFinding(
            List.of(warning("a", "stuck", stuck)),
            List.of(failing("stock", "MESH-DEADLINE", "cart")));

    assertThat(found.code()).isEqualTo(FindingCode.STUCK);
    assertThat(found.explanation())
        .contains("calls to stock are failing", "Affected callers: cart.", "Cause: A handler");
  }

  @Test
  void equalWarningsOfSeveralNodesAreOneFinding() {
    MeshFinding found =
        singleFinding(
            List.of(
                warning("a", "consul", NodeWarning.of("No response.")),
                warning("b", "consul", NodeWarning.of("No response."))),
            List.of());

    assertThat(found.about()).isEqualTo("node a, node b");
  }

  @Test
  void lostNodeIsWarningUntilItRestartsOrFiveMinutesPass() {
    MeshSnapshot snapshot =
        new MeshSnapshot("a", NOW, List.of(A), List.of(), List.of())
            .withLost(Map.of("a", lost(20), "b", lost(299), "c", lost(301)));

    assertThat(MeshCheck.of(snapshot, true))
        .extracting(each -> each.about() + " " + each.severity())
        .containsExactly("node b WARNING", "node a INFO");
  }

  @Test
  void busyDependencyBelowTheThresholdIsTheCauseOfItsCallersFailures() {
    ServiceSnapshot stock =
        new ServiceSnapshot(
            "stock",
            1,
            1,
            false,
            Map.of(),
            new CallOutcomes(90_000, Map.of(), Map.of("MESH-SERVICE-FAILED", 39L), Set.of("shop")),
            Map.of(),
            false,
            false,
            List.of());

    assertThat(
            singleFinding(List.of(A), List.of(failing("shop", "MESH-SERVICE-FAILED"), stock))
                .about())
        .isEqualTo("service stock");
    assertThat(check(List.of(A), List.of(stock))).isEmpty();
  }

  @Test
  void lostNodeIsTheCauseOfMovingEntities() {
    MeshSnapshot snapshot =
        new MeshSnapshot("a", NOW, List.of(A), List.of(failing("stock", "MESH-MOVING")), List.of());

    assertThat(MeshCheck.of(snapshot.withLost(Map.of("b", lost(0))), true))
        .extracting(MeshFinding::code)
        .containsExactly(FindingCode.LOST);
  }

  @Test
  void nodeThatHasJustStartedMayBeSlow() {
    NodeSnapshot cold =
        new NodeSnapshot("b", "1", true, List.of(), false, NOW.minusSeconds(90), HEALTHY);

    assertThat(check(List.of(A, cold), List.of(withMedianLatencies(Map.of("a", 2e3, "b", 90e3)))))
        .isEmpty();
  }

  @Test
  void panicModeIsInfoOnceTheCallsSucceed() {
    ServiceSnapshot recovered = service("stock", 2, 2, true, Map.of(), 50, Map.of(), Map.of());

    assertThat(singleFinding(List.of(A), List.of(recovered)).severity()).isEqualTo(Severity.INFO);
  }

  private static NodeSnapshot warning(String node, String check, NodeWarning warning) {
    return node(
        node,
        new NodeSnapshot.Report(
            true,
            Duration.ZERO,
            Map.of(),
            Map.of(),
            Map.of(),
            List.of(new ReportedWarning(check, warning))));
  }

  private static ServiceSnapshot failing(String name, String code, String... callers) {
    return new ServiceSnapshot(
        name,
        1,
        1,
        false,
        Map.of("a", SCHEMA),
        new CallOutcomes(100, Map.of(), Map.of(code, 40L), Set.of(callers)),
        Map.of(),
        false,
        false,
        List.of());
  }

  private static ServiceSnapshot service(
      String name,
      int instances,
      int ready,
      boolean panic,
      Map<String, String> schemas,
      long calls,
      Map<String, Long> rejected,
      Map<String, Long> failed) {
    return new ServiceSnapshot(
        name,
        instances,
        ready,
        panic,
        schemas,
        new CallOutcomes(calls, rejected, failed, Set.of()),
        Map.of(),
        false,
        false,
        List.of());
  }

  private static List<MeshFinding> check(List<NodeSnapshot> nodes, List<ServiceSnapshot> services) {
    return MeshCheck.of(new MeshSnapshot("a", NOW, nodes, services, List.of()), true);
  }

  private static MeshFinding singleFinding(
      List<NodeSnapshot> nodes, List<ServiceSnapshot> services) {
    List<MeshFinding> found = check(nodes, services);
    assertThat(found).hasSize(1);
    return found.iterator().next();
  }

  private static NodeSnapshot node(String name, NodeSnapshot.Report report) {
    return new NodeSnapshot(name, "1", true, List.of(), false, LONG_AGO, report);
  }

  private static NodeSnapshot withCertificate(Instant expiry, ReportedWarning... warnings) {
    return node(
        "a",
        new NodeSnapshot.Report(
            true, Duration.ZERO, Map.of("ingress", expiry), Map.of(), Map.of(), List.of(warnings)));
  }

  private static ReportedWarning expiryWarning(Instant expiry) {
    String text = "The certificate c.pem expires at " + expiry + ".";
    return new ReportedWarning(
        "front-door",
        new NodeWarning(NodeWarning.Kind.EXPIRING_CERTIFICATE, "", text, text, expiry));
  }

  private static NodeSnapshot.Report report(
      Duration ahead, Map<String, Instant> certificates, Map<String, Long> policies) {
    return new NodeSnapshot.Report(true, ahead, certificates, policies, Map.of(), List.of());
  }

  private static ServiceSnapshot withSchemas(Map<String, String> schemas) {
    return service("greeter", 2, 2, false, schemas, 0, Map.of(), Map.of());
  }

  private static ServiceSnapshot withRejections(long calls) {
    return service(
        "greeter", 2, 2, false, Map.of(), 1000, Map.of("MESH-OVERLOADED", calls), Map.of());
  }

  private static LostNode lost(int secondsAgo) {
    return new LostNode(NOW.minusSeconds(secondsAgo), Set.of());
  }
}
