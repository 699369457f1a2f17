package io.actormesh.runtime.node.feature;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.durable.NodeDeduplication;
import io.actormesh.runtime.durable.NodePersistence;
import io.actormesh.runtime.durable.NodeReminders;
import io.actormesh.runtime.durable.partition.KeyedServices;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.FeatureHooks.Phase;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.process.StartedParts.StopPhase;

/** The keyed services and their database. */
record KeyedFeature(NodePersistence persistence, KeyedServices keyed) implements Feature {

  static void validate(NodePlan plan, Findings findings) {
    for (Hosting<?> hosting : plan.hostings()) {
      if (hosting.keyed().isPresent()
          && hosting.contract().operations().stream().anyMatch(Operation::forwardsIdempotencyKey)) {
        findings.add(
            Finding.error(
                hosting.contract().name(),
                "forwardIdempotencyKey",
                "the calls of an entity cannot inherit an idempotency key",
                "Remove forwardIdempotencyKey(). An event-sourced service can use deduplicated(retention)"));
      }
    }
    plan.state().checkRoundTrips(findings);
    for (Hosting<?> hosting : plan.declared()) {
      KeyFindings.checkKeyed(hosting, findings);
      NodeDeduplication.check(
          hosting.contract(), !hosting.stored().isEmpty(), plan.state(), findings);
    }
  }

  @Override
  public void install(FeatureHooks hooks) {
    hooks.started.add(
        "reminder store", StopPhase.DEFAULT, persistence.reminders(), NodeReminders::whenClosed);
    keyed.startReplicators();
    hooks.readiness("state", persistence.health()::notReadyReason);
    hooks.readiness("stored data", persistence.dataChecks()::notReadyReason);
    hooks.onStart(
        Phase.CALLABLE, "record the stored schemas", persistence.dataChecks()::onNodeStarted);
    hooks.warnings("state", persistence.health()::warnings);
    hooks.databaseProblem = persistence.health()::outage;
    hooks.detailedWarnings("handoff", keyed::warnings);
    hooks.warnings("partitions", keyed::unownedPartitions);
    hooks.warnings("entities", keyed.memory()::warnings);
    hooks.detailedWarnings("snapshots", persistence.verification()::warnings);
    hooks.metrics(persistence.verification()::writeMetrics);
    hooks.metrics(keyed.memory()::writeMetrics);
    hooks.metrics(persistence.health()::writeMetrics);
    hooks.onLeave(keyed::handOff, keyed::stopImmediately);
  }
}
