package io.actormesh.runtime.node.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.admin.NodeCondition;
import io.actormesh.runtime.admin.NodeDiagnostics;
import io.actormesh.runtime.controller.PolicyRevision;
import io.actormesh.runtime.controller.PolicyState;
import io.actormesh.runtime.controller.StoredPolicy;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.FailedCalls;
import io.actormesh.runtime.telemetry.TelemetrySettings;
import io.actormesh.test.VirtualTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the data that a node contributes to the mesh-wide diagnostic checks. */
class NodeConditionsTest {

  private static final Instant NOW = Instant.parse("2030-01-01T12:00:00Z");
  private static final Instant EXPIRY = NOW.plusSeconds(60);

  private final CallMetrics metrics =
      new CallMetrics(new VirtualTime(), TelemetrySettings.DEFAULTS);

  @Test
  void reportsCertificatesThatExpireAtTheSameTime() {
    metrics.certificates().add("cluster CA", () -> Optional.of(EXPIRY));
    metrics.certificates().add("admin port", () -> Optional.of(EXPIRY));

    assertThat(condition().certificates())
        .isEqualTo(
            Map.of("cluster CA", EXPIRY.toEpochMilli(), "admin port", EXPIRY.toEpochMilli()));
  }

  @Test
  void reportsClockPoliciesIngressRejectionsAndFailures() {
    metrics.ingress("(refused)").recordStart();
    metrics.ingress("GET /orders").recordStart();
    metrics.ingressLimited("MESH-INGRESS-LIMIT");
    metrics.failedCalls().record("cart", "stock", "MESH-DEADLINE");

    assertThat(condition())
        .isEqualTo(
            new NodeCondition(
                NOW.toEpochMilli(),
                Map.of(),
                Map.of("greeter", 4L),
                Map.of("greeter", List.of("no")),
                2,
                Map.of("MESH-INGRESS-LIMIT", 1L),
                new NodeDiagnostics(
                    List.of(new FailedCalls.Count("cart", "stock", "MESH-DEADLINE", 1, 0)),
                    "",
                    Map.of())));
  }

  private NodeCondition condition() {
    StoredPolicy policy =
        new StoredPolicy("greeter", List.of(new PolicyRevision(4, "{}", "ann", 1)));
    PolicyState state =
        new PolicyState(Map.of("greeter", policy), Map.of("greeter", List.of("no")));
    return new NodeConditions(
            metrics, () -> state, Optional::empty, Map::of, InstantSource.fixed(NOW))
        .snapshot();
  }
}
