package io.actormesh.runtime.node.port;

import io.actormesh.runtime.admin.NodeCondition;
import io.actormesh.runtime.admin.NodeDiagnostics;
import io.actormesh.runtime.check.ConfiguredValue;
import io.actormesh.runtime.controller.PolicyState;
import io.actormesh.runtime.telemetry.CallMetrics;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Collects the data that this node contributes to the mesh-wide diagnostic checks, such as
 * certificate expiry times, policy revisions and failure counts.
 */
final class NodeConditions {

  private final CallMetrics metrics;
  private final Supplier<PolicyState> policies;
  private final InstantSource clock;
  private final Supplier<Optional<String>> databaseProblem;
  private final Supplier<Map<String, Map<String, ConfiguredValue>>> settings;

  NodeConditions(
      CallMetrics metrics,
      Supplier<PolicyState> policies,
      Supplier<Optional<String>> databaseProblem,
      Supplier<Map<String, Map<String, ConfiguredValue>>> settings,
      InstantSource clock) {
    this.databaseProblem = databaseProblem;
    this.settings = settings;

    this.metrics = metrics;

    this.policies = policies;
    this.clock = clock;
  }

  NodeCondition snapshot() {
    Map<String, Long> certificates = new HashMap<>();
    metrics
        .certificates()
        .expiries()
        .forEach((purpose, expiry) -> certificates.put(purpose, expiry.toEpochMilli()));
    PolicyState state = policies.get();
    Map<String, Long> revisions = new HashMap<>();
    state.policies().forEach((name, policy) -> revisions.put(name, policy.current().revision()));
    NodeDiagnostics diagnostics =
        new NodeDiagnostics(
            metrics.failedCalls().counts(), databaseProblem.get().orElse(""), settings.get());
    return new NodeCondition(
        clock.millis(),
        certificates,
        revisions,
        state.refused(),
        metrics.ingressRequests(),
        metrics.ingressLimited(),
        diagnostics);
  }
}
